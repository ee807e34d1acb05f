package dev.troupe.storage.copies.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which units of a node's orders have their turn. No order is in two attempts at once. For one thread. */
public final class CopyAgenda {

    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private static final Duration RECHECK = Duration.ofSeconds(10);

    /** So often an installation is repeated at once, because pods wait for it. */
    private static final int URGENT_ATTEMPTS = 100;

    /** Snapshots and deletions do not wait behind long transfers, and an installation waits for nothing. */
    private enum Lane {
        INSTALLATION(Integer.MAX_VALUE),
        QUICK(8),
        TRANSFER(8),
        BACKUP(1);

        private final int width;

        Lane(int width) {
            this.width = width;
        }

        static Lane of(VolumeCopy copy) {
            if (copy.install() != Install.NOT_YET && copy.purpose() != Purpose.NEW) {
                return INSTALLATION;
            }
            return copy.isToBeDiscarded()
                    ? QUICK
                    : switch (copy.purpose()) {
                        case SNAPSHOT, FORMER, UNKNOWN -> QUICK;
                        case STANDBY, MOVE, NEW, REVERT -> TRANSFER;
                        case BACKUP -> BACKUP;
                    };
        }
    }

    /**
     * @param failures how many attempts in a row have failed
     * @param orders as they were before the last attempt
     */
    private record Known(Instant due, int failures, List<VolumeCopy> orders) {}

    /** By the specs of a unit's members, so that a change makes it due. */
    private final Map<Map<String, JsonNode>, Known> known = new HashMap<>();

    private final Map<Set<String>, Lane> running = new HashMap<>();
    private Instant lastLook = Instant.MIN;

    /**
     * A copy that is discarded or installed leaves its group, which then waits. A group with a member that this version does not
     * understand is left out, so that the node does nothing to it.
     */
    public static List<List<VolumeCopy>> units(List<VolumeCopy> orders) {
        Map<String, List<VolumeCopy>> units = new TreeMap<>();
        for (VolumeCopy copy : orders) {
            boolean isAlone = copy.unit().isEmpty() || copy.isToBeDiscarded() || copy.install() != Install.NOT_YET;
            String key = isAlone ? copy.name() : copy.purpose() + "/" + copy.sourceNode() + "/" + copy.unit();
            units.computeIfAbsent(key, _ -> new ArrayList<>()).add(copy);
        }
        return units.values().stream()
                .filter(group -> group.stream().allMatch(VolumeCopy::isUnderstood))
                .toList();
    }

    /** By the names of the orders. */
    public static Map<String, JsonNode> specs(List<VolumeCopy> unit) {
        return unit.stream()
                .collect(Collectors.toMap(VolumeCopy::name, copy -> copy.tree().path("spec")));
    }

    /** The units for which an attempt begins now. Those that have waited longest come first. */
    public List<List<VolumeCopy>> begin(List<VolumeCopy> orders, Instant now) {
        List<List<VolumeCopy>> units = units(orders);
        known.keySet().retainAll(units.stream().map(CopyAgenda::specs).collect(Collectors.toSet()));
        if (now.isBefore(lastLook)) {
            makeAllDue(); // the clock was set back
        }
        lastLook = now;
        Function<List<VolumeCopy>, Instant> due = unit -> due(unit, now);
        List<List<VolumeCopy>> begun = new ArrayList<>();
        for (List<VolumeCopy> unit : units.stream()
                .filter(each -> !due.apply(each).isAfter(now))
                .sorted(Comparator.comparing(due))
                .toList()) {
            Lane lane = Lane.of(unit.getFirst());
            if (Collections.frequency(running.values(), lane) < lane.width && reserve(unit)) {
                begun.add(unit);
            }
        }
        return begun;
    }

    /**
     * A restoration of the cluster can take a report back, even before the node has seen it. So finished orders are checked until their
     * status says so, and after each change of it.
     */
    private Instant due(List<VolumeCopy> unit, Instant now) {
        Map<String, JsonNode> specs = specs(unit);
        Known last = known.get(specs);
        if (last == null) {
            known.put(specs, new Known(now, 0, unit));
            return now;
        }
        boolean isFinished = last.due().equals(Instant.MAX);
        if (!isFinished) {
            return last.due();
        }
        boolean isConfirmed = last.orders().equals(unit) && unit.stream().allMatch(CopyAgenda::showsItsEnd);
        if (isConfirmed) {
            return Instant.MAX;
        }
        Instant recheck = now.plus(RECHECK);
        known.put(specs, new Known(recheck, 0, unit));
        return recheck;
    }

    private static boolean showsItsEnd(VolumeCopy copy) {
        return switch (copy.phase()) {
            case DISCARDED -> true;
            case INSTALLED -> !copy.isToBeDiscarded();
            case READY -> !copy.isToBeDiscarded() && copy.install() == Install.NOT_YET;
            case PENDING, COPYING, LOST, UNKNOWN -> false;
        };
    }

    public void makeAllDue() {
        known.clear();
    }

    /** Begins an attempt out of turn, unless one of the orders is in another. */
    public boolean reserve(List<VolumeCopy> unit) {
        Set<String> names = specs(unit).keySet();
        return running.keySet().stream().allMatch(other -> Collections.disjoint(other, names))
                && running.put(names, Lane.of(unit.getFirst())) == null;
    }

    public void succeeded(List<VolumeCopy> unit, Instant due) {
        running.remove(specs(unit).keySet());
        known.replace(specs(unit), new Known(due, 0, unit));
    }

    public void failed(List<VolumeCopy> unit, Instant now) {
        running.remove(specs(unit).keySet());
        known.computeIfPresent(specs(unit), (_, last) -> {
            boolean isUrgent = unit.getFirst().install() != Install.NOT_YET
                    && unit.getFirst().purpose() != Purpose.NEW
                    && last.failures() < URGENT_ATTEMPTS;
            long seconds = isUrgent ? 0 : Math.min(1L << Math.min(last.failures(), 6), MAX_PAUSE.toSeconds());
            return new Known(now.plusSeconds(seconds), last.failures() + 1, unit);
        });
    }
}
