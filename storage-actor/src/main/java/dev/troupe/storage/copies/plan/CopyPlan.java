package dev.troupe.storage.copies.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.Words;
import dev.troupe.storage.copies.plan.CopyAction.BackUp;
import dev.troupe.storage.copies.plan.CopyAction.DeleteFiles;
import dev.troupe.storage.copies.plan.CopyAction.DeleteVolume;
import dev.troupe.storage.copies.plan.CopyAction.FindBackups;
import dev.troupe.storage.copies.plan.CopyAction.InstallVolume;
import dev.troupe.storage.copies.plan.CopyAction.MarkAbandoned;
import dev.troupe.storage.copies.plan.CopyAction.MarkExecuted;
import dev.troupe.storage.copies.plan.CopyAction.Refresh;
import dev.troupe.storage.copies.plan.CopyAction.Report;
import dev.troupe.storage.plan.VolumeContent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What a node does for a unit of VolumeCopies. It follows from the orders and the disk alone, so the node can begin again after a
 * failure or a crash at any point.
 *
 * @param due when the unit needs its next plan, unless an order changes
 */
public record CopyPlan(List<CopyAction> actions, Instant due) {

    private static final Duration LOOK = Duration.ofSeconds(5);

    /** Content that is lost may come back with its disk. */
    private static final Duration SLOW_LOOK = Duration.ofMinutes(1);

    /** @param hasVolume whether the node has content of the order's volume */
    public record Member(VolumeCopy copy, CopyOnDisk state, boolean hasVolume) {}

    /**
     * @param orders all of this node
     * @param targetSince since when the node has used its present backup target
     */
    public static CopyPlan of(List<Member> unit, List<VolumeCopy> orders, Instant targetSince, Instant now) {
        CopyPlan plan = done();
        List<Member> wanting = new ArrayList<>();
        for (Member member : unit) {
            Optional<CopyPlan> settled = withoutSource(member, now);
            if (settled.isEmpty()) {
                wanting.add(member);
            }
            plan = plan.and(settled.orElseGet(
                    () -> done(new Report(member.copy(), trueAge(member.copy(), member.state())))));
        }
        if (wanting.isEmpty()) {
            return plan;
        }

        List<VolumeCopy> copies = wanting.stream().map(Member::copy).toList();
        VolumeCopy first = copies.getFirst();
        if (first.install() == Install.NOT_YET && unit.size() < first.unitSize()) {
            return plan.and(incomplete(first, now));
        }
        return plan.and(
                yieldsToMove(copies, orders) ? done().again(now.plus(LOOK)) : fromSource(copies, targetSince, now));
    }

    /**
     * Why the source must not copy its volume for this order. What a volume has left behind must not pass for its present content. And
     * content that is being replaced must not overwrite a standby copy, or become the latest backup. The snapshot that saves
     * it must have the last writes, also those of a pod that the API no longer has.
     *
     * @param hostname the source's name in node affinities
     * @param isUsed whether a pod on the source has the volume
     */
    public static Optional<String> refusal(VolumeCopy copy, JsonNode volume, String hostname, boolean isUsed) {
        String holder = ObjectMetaView.of(volume).annotation(VolumeHome.HOLDER);
        if (!holder.isEmpty() && !holder.equals(copy.sourceNode())) {
            return Optional.of("the volume has moved to the node " + holder);
        }
        if (VolumeHome.isClosed(volume) && !VolumeHome.hostnames(volume).contains(hostname)) {
            return Optional.of("the volume has moved to another node");
        }
        if (isUsed && copy.purpose() == Purpose.SNAPSHOT && VolumeHome.isClosed(volume)) {
            return Optional.of("the volume is being moved or replaced, and a pod still has it mounted");
        }
        boolean isReplaced =
                VolumeHome.isClosed(volume) || VolumeContent.of(volume).equals(VolumeContent.NEW);
        return Optional.of("the volume is being moved or replaced")
                .filter(_ -> isReplaced && (copy.follows() || copy.isExpendable()));
    }

    /** A move continues from the standby copies on its target, so these must not fetch the same data beside it. */
    public static boolean yieldsToMove(List<VolumeCopy> unit, List<VolumeCopy> orders) {
        return orders.stream()
                .filter(move ->
                        move.purpose() == Purpose.MOVE && !move.sourceVolume().isEmpty() && !move.isToBeDiscarded())
                .filter(move -> move.phase() != Phase.READY || move.install() != Install.NOT_YET)
                .anyMatch(move -> unit.stream()
                        .anyMatch(copy -> copy.purpose() == Purpose.STANDBY
                                && follows(copy)
                                && copy.volume().equals(move.volume())));
    }

    /** The oldest unit of scheduled snapshots that no undo needs, for a disk that is nearly full. Empty if none is left. */
    public static List<VolumeCopy> firstToGiveWay(List<VolumeCopy> orders) {
        List<String> read = orders.stream()
                .filter(copy -> copy.purpose() == Purpose.REVERT)
                .map(VolumeCopy::sourceCopy)
                .toList();
        return CopyAgenda.units(orders.stream()
                        .filter(copy -> copy.isExpendable() && copy.phase() == Phase.READY)
                        .toList())
                .stream()
                .filter(unit -> unit.stream().noneMatch(copy -> read.contains(copy.name())))
                .min(Comparator.comparing(unit -> unit.getFirst().contentTime().orElse(Instant.MIN)))
                .orElse(List.of());
    }

    /** Whether these are standby copies that their source could fill again. */
    public static boolean isRenewable(List<VolumeCopy> unit) {
        return unit.stream()
                .allMatch(copy -> copy.purpose() == Purpose.STANDBY && follows(copy) && copy.phase() == Phase.READY);
    }

    public static CopyPlan giveUp(List<VolumeCopy> unit) {
        String message =
                "the node " + unit.getFirst().node() + " has deleted this copy, because its disk is nearly full";
        return each(unit, copy -> done(Report.of(copy, Phase.LOST, message), new DeleteFiles(copy)));
    }

    /** Empty if the order needs content from its source. */
    private static Optional<CopyPlan> withoutSource(Member member, Instant now) {
        VolumeCopy copy = member.copy();
        if (copy.isToBeDiscarded()) {
            return Optional.of(discard(member).and(done(new DeleteFiles(copy), Report.of(copy, Phase.DISCARDED, ""))));
        }
        if (copy.purpose() == Purpose.FORMER) {
            return Optional.of(done(Report.of(copy, member.hasVolume() ? Phase.READY : Phase.LOST, ""))
                    .again(now.plus(LOOK)));
        }
        boolean adopts = copy.purpose() == Purpose.MOVE && isSourceless(copy);
        return switch (member.state()) {
            case CopyOnDisk.Abandoned _ ->
                Optional.of(done(new DeleteFiles(copy)).and(lost(copy, now)));
            case CopyOnDisk.Executed _ -> Optional.of(installed(member, now));
            case CopyOnDisk.Absent _, CopyOnDisk.Complete _ when adopts -> Optional.of(installed(member, now));
            case CopyOnDisk.Absent _ -> absent(copy, now);
            case CopyOnDisk.Complete _
            when follows(copy) || copy.purpose() == Purpose.BACKUP || copy.install() == Install.LATEST ->
                Optional.empty();
            case CopyOnDisk.Complete file -> Optional.of(use(copy, file.describe(Json.object())));
        };
    }

    private static Optional<CopyPlan> absent(VolumeCopy copy, Instant now) {
        if (!copy.sourceBackup().isEmpty() && copy.purpose() == Purpose.SNAPSHOT) {
            return copy.contentTime().map(_ -> use(copy, Json.object()));
        }
        // What is taken again would show another moment.
        boolean isFixed = switch (copy.purpose()) {
            case SNAPSHOT ->
                copy.phase() == Phase.READY || copy.phase() == Phase.LOST || copy.install() == Install.AS_IT_IS;
            case STANDBY -> copy.install() == Install.AS_IT_IS;
            case BACKUP, MOVE, NEW, REVERT, FORMER -> false;
        };
        if (isFixed || isSourceless(copy)) {
            return Optional.of(lost(copy, now));
        }
        boolean needsStoppedPods = copy.purpose() == Purpose.MOVE
                && copy.form() == VolumeForm.DIRECTORY
                && copy.sourceCopy().isEmpty();
        return needsStoppedPods && copy.install() == Install.NOT_YET
                ? Optional.of(use(copy, Json.object()))
                : Optional.empty();
    }

    /**
     * What each attempt reports first, and again with its failure. A restored cluster must learn how new a standby copy is, also if
     * its source is gone, and if the attempt began before the restoration.
     */
    public static ObjectNode trueAge(VolumeCopy copy, CopyOnDisk state) {
        return copy.purpose() == Purpose.STANDBY && state instanceof CopyOnDisk.Complete file
                ? file.describe(Json.object().put("phase", Words.of(Phase.READY)))
                : Json.object();
    }

    private static CopyPlan fromSource(List<VolumeCopy> unit, Instant targetSince, Instant now) {
        VolumeCopy first = unit.getFirst();
        CopyPlan use = each(unit, copy -> use(copy, Json.object()));
        if (first.purpose() == Purpose.BACKUP) {
            Instant due = first.contentTime()
                    .filter(last -> !last.isBefore(targetSince))
                    .filter(_ ->
                            unit.stream().allMatch(copy -> copy.contentTime().equals(first.contentTime())))
                    .map(last -> follows(first) ? last.plus(first.interval()) : Instant.MAX)
                    .orElse(now);
            return due.isAfter(now)
                    ? use.again(due)
                    : done(new BackUp(unit))
                            .and(each(unit, copy -> done(new DeleteFiles(copy))))
                            .and(use)
                            .again(follows(first) ? now.plus(first.interval()) : Instant.MAX);
        }
        return done(first.sourceBackup().isEmpty() ? new Refresh(unit) : new FindBackups(unit))
                .and(use)
                .again(follows(first) ? now.plus(first.interval()) : Instant.MAX);
    }

    /** For a copy that has its content. */
    private static CopyPlan use(VolumeCopy copy, ObjectNode facts) {
        boolean installs = copy.install() != Install.NOT_YET;
        Report report = Report.of(copy, installs ? Phase.INSTALLED : Phase.READY, "");
        report.status().setAll(facts);
        return installs
                ? done(new InstallVolume(copy), new MarkExecuted(copy), new DeleteFiles(copy), report)
                : done(report);
    }

    private static CopyPlan installed(Member member, Instant now) {
        VolumeCopy copy = member.copy();
        return done(new DeleteFiles(copy))
                .and(member.hasVolume() ? done(Report.of(copy, Phase.INSTALLED, "")) : lost(copy, now));
    }

    private static CopyPlan discard(Member member) {
        VolumeCopy copy = member.copy();
        boolean isExecuted = member.state() instanceof CopyOnDisk.Executed;
        return switch (copy.purpose()) {
            case FORMER -> isExecuted ? done() : done(new DeleteVolume(copy), new MarkExecuted(copy));
            case NEW -> isExecuted ? done(new DeleteVolume(copy)) : done();
            case MOVE -> isExecuted ? done(new MarkAbandoned(copy)) : done();
            case SNAPSHOT, STANDBY, BACKUP, REVERT -> done();
        };
    }

    private static CopyPlan lost(VolumeCopy copy, Instant now) {
        boolean hasCause = copy.phase() == Phase.LOST && !copy.message().isEmpty();
        String cause = hasCause ? copy.message() : "the node " + copy.node() + " does not have this content";
        return done(Report.of(copy, Phase.LOST, cause)).again(now.plus(SLOW_LOOK));
    }

    /** The orders of a new unit arrive one by one, which is no failure. */
    private static CopyPlan incomplete(VolumeCopy copy, Instant now) {
        Instant timeout = ObjectMetaView.of(copy.tree()).creationTimestamp().plus(SLOW_LOOK);
        return now.isBefore(timeout)
                ? done().again(timeout)
                : done(new Report(
                        copy, Json.object().put("message", "waiting for the orders of the pod's other volumes")));
    }

    private static boolean isSourceless(VolumeCopy copy) {
        return copy.sourceNode().isEmpty() && copy.sourceBackup().isEmpty();
    }

    private static boolean follows(VolumeCopy copy) {
        return copy.follows() && copy.install() == Install.NOT_YET;
    }

    private static CopyPlan each(List<VolumeCopy> unit, Function<VolumeCopy, CopyPlan> plan) {
        return unit.stream().map(plan).reduce(done(), CopyPlan::and);
    }

    private static CopyPlan done(CopyAction... actions) {
        return new CopyPlan(List.of(actions), Instant.MAX);
    }

    private CopyPlan again(Instant time) {
        return new CopyPlan(actions, time.isBefore(due) ? time : due);
    }

    private CopyPlan and(CopyPlan next) {
        return new CopyPlan(
                        Stream.concat(actions.stream(), next.actions.stream()).toList(), due)
                .again(next.due);
    }
}
