package dev.troupe.simulator.cluster;

import dev.troupe.api.Resources;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Phase;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import dev.troupe.simulator.cluster.Disk.Content;
import dev.troupe.simulator.cluster.Disk.Version;
import dev.troupe.storage.copies.plan.CopyOnDisk;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Knows what each volume should contain, and checks each write, each deletion of a file, and each change of a volume's node. */
final class VolumeInvariants {
    private static final String ONE_WRITER = "a volume has one writer";

    /** What a volume has been since its creation. */
    private static final class History {
        final List<Content> states = new ArrayList<>();

        /** For each contentTime, the index of the state that the volume had then. */
        final Map<Long, Integer> moments = new HashMap<>();

        /** The last write of each second. */
        final NavigableMap<Instant, Content> seconds = new TreeMap<>();

        /** The seconds in which the content was replaced. */
        final Set<Instant> replaced = new HashSet<>();

        final NavigableMap<Long, Version> backups = new TreeMap<>();

        /** The newest copy, from the loss of the volume until its next write. */
        @Nullable
        Content survivor;

        String home = "";

        /** The index of the state with which the last promotion began. */
        int promoted;

        boolean is(@Nullable Content content) {
            return states.isEmpty() || states.getLast().equals(content);
        }
    }

    private final World world;
    private final Journal journal;
    private final Map<String, VolumeMachine> machines;
    private final Map<String, History> histories = new HashMap<>();

    /** The uids of the operations and standby copies whose end has been checked. */
    private final Set<String> ended = new HashSet<>();

    /** When each content was written. A pod writes to all its volumes at once. */
    private final Map<Content, Duration> instants = new HashMap<>();

    /** What users have put back without the pod's other volume. */
    private final Set<Content> revertedAlone = new HashSet<>();

    /** The volumes that a failed operation has left closed on purpose. */
    private final Set<String> leftClosed = new HashSet<>();

    private final Set<Long> moments = new HashSet<>();
    private boolean restored;

    VolumeInvariants(World world, Journal journal, Map<String, VolumeMachine> machines) {
        this.world = world;
        this.journal = journal;
        this.machines = machines;
        journal.read(this::committed);
    }

    /** A restored cluster may name a node that a volume has left. From now on, only deletions and recoveries are checked. */
    void restored() {
        restored = true;
    }

    boolean wasRestored() {
        return restored;
    }

    private History history(String volume) {
        return histories.computeIfAbsent(volume, _ -> new History());
    }

    private void violated(String invariant, String details) {
        if (!restored) {
            world.violated(invariant, details);
        }
    }

    /** What the backup target has of a volume, by the time in milliseconds. */
    NavigableMap<Long, Version> backups(String volume) {
        return history(volume).backups;
    }

    NavigableMap<Instant, Content> writesBySecond(String volume) {
        return history(volume).seconds;
    }

    /** If so, the last write of that second does not tell what the volume held at its start. */
    boolean wasReplacedIn(String volume, Instant second) {
        return history(volume).replaced.contains(second);
    }

    /** The volume's disk is gone. */
    void lost(String volume) {
        Stream<Version> standbys = standbys(volume)
                .flatMap(copy -> Stream.ofNullable(disk(copy.node()).copies().get(copy.name())));
        history(volume).survivor = Stream.concat(standbys, backups(volume).values().stream())
                .max(Comparator.comparingLong(Version::millis))
                .orElseThrow()
                .content();
    }

    /** A container writes. */
    void write(VolumeMachine on, Set<String> volumes) {
        List<Content> found = volumes.stream()
                .flatMap(volume -> Stream.ofNullable(on.disk().volumes().get(volume)))
                .toList();
        volumes.forEach(volume -> write(on, volume));
        if (found.stream()
                                .map(content -> instants.getOrDefault(content, Duration.ZERO))
                                .distinct()
                                .count()
                        > 1
                && Collections.disjoint(revertedAlone, found)) {
            violated("a pod's volumes show one instant", on.name() + " has " + found);
        }
    }

    private void write(VolumeMachine on, String volume) {
        History history = history(volume);
        Content before = on.disk().volumes().get(volume);
        if (!history.home.equals(on.name())) {
            violated(ONE_WRITER, on.name() + " writes to " + volume + ", which is on " + history.home);
        } else if (!history.is(before)) {
            violated("a pod sees all writes", on.name() + " has " + before + " of " + history.states.getLast());
        }
        if (history.survivor != null) {
            world.reached(VolumePath.A_LOST_VOLUME_COMES_BACK);
            if (!history.survivor.equals(before)) {
                world.violated(
                        "a recovery takes the newest copy", volume + " has " + before + " of " + history.survivor);
            }
            history.survivor = null;
        }
        Content after = new Content(before);
        instants.put(after, world.elapsed());
        history.seconds.put(world.instant().truncatedTo(ChronoUnit.SECONDS), after);
        on.disk().volumes().put(volume, after);
        history.states.add(after);
    }

    /** The contentTime of a copy that is made now. Each is new, although the clock jumps. */
    long moment() {
        long millis = world.instant().toEpochMilli();
        while (!moments.add(millis)) {
            millis++;
        }
        for (History history : histories.values()) {
            history.moments.put(millis, Math.max(0, history.states.size() - 1));
        }
        return millis;
    }

    /** Users delete neither claims nor the snapshots that reverts take. So each write must stay somewhere. */
    void deleted(Content content, String how) {
        if (machines.values().stream().noneMatch(machine -> machine.disk().has(content))
                && histories.values().stream()
                        .flatMap(history -> history.backups.values().stream())
                        .noneMatch(backup -> backup.content().includes(content))) {
            world.violated("the last copy of a write stays", how + ", which alone has " + content);
        }
    }

    /** Without an operation that asks for it, the next write finds the wrong content. */
    void reverted(VolumeCopy copy, Content content) {
        owner(copy.volume())
                .filter(owner -> owner.type() == Type.REVERT || owner.type() == Type.RESTORE)
                .ifPresent(owner -> {
                    history(copy.volume()).states.add(content);
                    history(copy.volume()).replaced.add(world.instant().truncatedTo(ChronoUnit.SECONDS));
                    if (owner.type() == Type.REVERT
                            && owner.object()
                                    .metadata()
                                    .annotation(VolumeOperation.REVERT_WITH)
                                    .isEmpty()) {
                        revertedAlone.add(content);
                    }
                });
    }

    /** Whether a failed operation has asked users to open the volume. If so, they accept that it may not match the other one. */
    boolean acceptsOpening(String volume) {
        if (leftClosed.contains(volume)) {
            revertedAlone.add(disk(history(volume).home).volumes().get(volume));
        }
        return leftClosed.contains(volume);
    }

    private Optional<VolumeOperation> owner(String volume) {
        return journal.all(Resources.VOLUME_OPERATIONS).stream()
                .filter(operation -> !operation.metadata().finalizers().isEmpty())
                .map(VolumeOperation::new)
                .filter(operation -> operation.volumes().contains(volume))
                .findFirst();
    }

    private void committed(JournalEntry row) {
        StoredObject object = row.object();
        switch (row.key().resource()) {
            case Resources.PERSISTENT_VOLUMES -> {
                placed(row.key().name(), VolumeHome.hostnames(object.view()).getFirst());
                if (!VolumeHome.isClosed(object.view())) {
                    leftClosed.remove(row.key().name());
                }
            }
            case Resources.VOLUME_OPERATIONS -> {
                VolumeOperation operation = new VolumeOperation(object);
                if (operation.isFinished() && ended.add(object.header().uid())) {
                    finished(operation);
                    if (operation.phase() == VolumeOperation.Phase.FAILED && operation.keepsClosed()) {
                        leftClosed.addAll(operation.volumes());
                    }
                }
            }
            case Resources.VOLUME_COPIES -> {
                VolumeCopy copy = new VolumeCopy(object.view());
                if (copy.purpose() == VolumeCopy.Purpose.STANDBY
                        && copy.isToBeDiscarded()
                        && ended.add(object.header().uid())
                        && isComplete(copy)) {
                    checkSuccessor(copy);
                }
            }
            default -> {}
        }
    }

    private void placed(String volume, String node) {
        History history = history(volume);
        String before = history.home;
        history.home = node;
        if (before.isEmpty() || before.equals(node)) {
            return;
        }
        Content content = disk(node).volumes().get(volume);
        if (content != null
                && owner(volume).filter(owner -> owner.type() == Type.PROMOTE).isPresent()) {
            if (!history.is(content)) {
                world.reached(VolumePath.A_PROMOTION_LOSES_WRITES);
            }
            if (owner(volume).orElseThrow().status("copyName").isEmpty()) {
                revertedAlone.add(content); // the user has asked for content of unknown age
            }
            history.promoted = history.states.size();
            history.states.add(content);
        } else if (content != null
                && owner(volume).filter(owner -> owner.type() == Type.RESTORE).isPresent()) {
            history.states.add(content);
        } else if (!history.is(content)) {
            violated("a move loses no write", node + " has " + content + " of " + history.states.getLast());
        }
    }

    private void finished(VolumeOperation operation) {
        if (operation.phase() == Phase.FAILED) {
            if (operation.volumes().stream()
                    .flatMap(volume -> journal.feed().find(VolumeProcess.volumeKey(volume)).stream())
                    .anyMatch(volume -> VolumeHome.isClosed(volume.view()))) {
                world.reached(VolumePath.AN_OPERATION_FAILS_WITH_A_CLOSED_VOLUME);
            }
        } else if (operation.type() == Type.REVERT) {
            world.reached(
                    operation.volumes().size() > 1
                            ? VolumePath.TWO_VOLUMES_ARE_UNDONE_TOGETHER
                            : VolumePath.A_REVERT_SUCCEEDS);
        } else if (operation.type() == Type.RESTORE) {
            world.reached(VolumePath.A_RESTORE_SUCCEEDS);
        } else if (operation.type() == Type.PROMOTE) {
            checkPromotion(operation);
        } else if (!operation.volumes().isEmpty()) {
            world.reached(operation.isDrain() ? VolumePath.A_DRAIN_MOVES_A_VOLUME : VolumePath.A_MOVE_SUCCEEDS);
            if (operation.volumes().size() > 1) {
                world.reached(VolumePath.TWO_VOLUMES_MOVE_TOGETHER);
            }
        }
    }

    /** The volume must be as it was at the contentTime, or later. A promotion without a copy promises no time. */
    private void checkPromotion(VolumeOperation operation) {
        if (restored || operation.status("copyName").isEmpty()) {
            return;
        }
        String time = operation.status("contentTime");
        History history = history(operation.volumes().getFirst());
        Integer since =
                time.isEmpty() ? null : history.moments.get(Instant.parse(time).toEpochMilli());
        if (since == null
                || history.states.subList(since, history.promoted).stream()
                        .noneMatch(history.states.get(history.promoted)::equals)) {
            violated(
                    "a promotion loses only later writes",
                    operation.object().key() + " lacks writes from before its contentTime " + time);
        }
    }

    /** Users never switch standby copies off. The other one may have become the volume since the controller saw it. */
    private void checkSuccessor(VolumeCopy discarded) {
        world.reached(VolumePath.A_STANDBY_COPY_IS_REPLACED);
        if (standbys(discarded.volume())
                .noneMatch(other -> isComplete(other) || other.install() != VolumeCopy.Install.NOT_YET)) {
            violated("the last standby copy stays", discarded.name() + " is discarded, and no other is complete");
        }
    }

    /** Those that are not discarded. */
    Stream<VolumeCopy> standbys(String volume) {
        return journal.all(Resources.VOLUME_COPIES).stream()
                .map(object -> new VolumeCopy(object.view()))
                .filter(copy -> copy.purpose() == VolumeCopy.Purpose.STANDBY && !copy.isToBeDiscarded())
                .filter(copy -> copy.volume().equals(volume));
    }

    private boolean isComplete(VolumeCopy copy) {
        return copy.phase() != VolumeCopy.Phase.LOST
                && disk(copy.node()).member(copy).onDisk() instanceof CopyOnDisk.Complete;
    }

    Disk disk(String node) {
        return Objects.requireNonNull(machines.get(node)).disk();
    }
}
