package dev.troupe.storage.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import dev.troupe.protocol.volume.operation.VolumeOperation.Type;
import dev.troupe.storage.backup.BackupPlan.Write;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether a volume of a restored cluster is lost, and orders its newest copy. The restored statuses may have any age,
 * so only later reports count. The lost volumes of a pod all decide from the same reports.
 */
record RecoveryPlan(BackupPlan plan, BackupSubject subject) {
    private static final String FENCE = ". If that machine is lost, delete its Node";

    Optional<Write> next() {
        if (subject.replacement().isPresent() || content(subject) == Phase.READY) {
            return Optional.of(BackupPlan.mark(subject, null));
        }
        if (content(subject) != Phase.LOST) {
            BackupNode home = plan.home(subject).orElseThrow();
            if (subject.order(Purpose.FORMER).isEmpty()) {
                return Optional.of(BackupPlan.create(plan.draft("probe", Purpose.FORMER, home, subject)));
            }
            return home.isReady()
                    ? Optional.empty()
                    : Optional.of(new Write.Wait("the node " + home.name() + " may still have the volume" + FENCE));
        }
        return Optional.of(plan.group().stream()
                .flatMap(other -> other.replacement().stream())
                .findFirst()
                .map(begun -> order(begun.type(), begun.spec("nodeName")))
                .orElseGet(this::choose));
    }

    /** Whether the volume's own node has it. */
    private Phase content(BackupSubject of) {
        Phase answer = of.order(Purpose.FORMER).map(VolumeCopy::phase).orElse(Phase.PENDING);
        return answer != Phase.READY && plan.home(of).map(BackupNode::isFenced).orElse(true) ? Phase.LOST : answer;
    }

    private Write choose() {
        List<BackupSubject> lost = plan.group().stream()
                .filter(other -> (!other.doubt().isEmpty() || plan.needsMark(other)) && content(other) != Phase.READY)
                .toList();
        if (lost.stream().anyMatch(other -> content(other) != Phase.LOST)) {
            return await("it is not known yet whether the other volumes of its pods are lost");
        }
        if (plan.home(subject).filter(home -> !home.isFenced()).isPresent()
                && plan.group().stream()
                        .filter(other ->
                                !lost.contains(other) && plan.home(other).equals(plan.home(subject)))
                        .anyMatch(other -> other.local().policy().backup().isPresent())) {
            return await("its node still has another volume of its pods, which would not match a copy of this one");
        }
        for (VolumeCopy copy : lost.stream().flatMap(this::standbys).toList()) {
            // A node reports the true age of its copy before it reports that the source is gone.
            if (copy.message().isEmpty()
                    || plan.node(copy.node()).filter(BackupNode::isReady).isEmpty()) {
                return await("the node " + copy.node() + " has not reported its standby copy yet" + FENCE);
            }
            if (Long.parseLong(ObjectMetaView.of(copy.tree()).resourceVersion()) <= plan.restored()) {
                return new Write.ClearMessage(copy);
            }
        }
        if (lost.stream().flatMap(this::standbys).noneMatch(copy -> copy.phase() == Phase.READY)) {
            return order(Type.RESTORE, "");
        }
        return findBackups(lost).orElseGet(() -> newest(lost));
    }

    /** Empty when the time of each latest backup is known, or the cluster has no backups. */
    private Optional<Write> findBackups(List<BackupSubject> lost) {
        if (plan.nodes().values().stream().noneMatch(BackupNode::hasArchive)) {
            return Optional.empty();
        }
        if (subject.order(Purpose.SNAPSHOT).isEmpty()) {
            return Optional.of(plan.anyArchive(subject.local().volumeName())
                    .map(node -> {
                        ObjectNode probe = plan.draft("probe", Purpose.SNAPSHOT, node, subject);
                        Json.child(probe, "spec").putObject("source").put("backup", "latest");
                        return BackupPlan.create(probe);
                    })
                    .orElseGet(() -> await("no control node with a backup target is ready")));
        }
        return lost.stream()
                .map(other -> other.order(Purpose.SNAPSHOT))
                .filter(probe -> probe.filter(copy -> copy.phase() == Phase.READY || copy.phase() == Phase.LOST)
                        .isEmpty())
                .map(probe -> probe.map(VolumeCopy::message).orElse(""))
                .findFirst()
                .map(cause -> await(
                        "the time of the latest backup is not known yet" + (cause.isEmpty() ? "" : ": " + cause)));
    }

    private Write newest(List<BackupSubject> lost) {
        List<Optional<String>> nodes =
                lost.stream().map(this::newerStandby).distinct().toList();
        if (nodes.size() > 1) {
            return await(
                    "a standby copy is newer than the backup, but no node has such copies of all volumes of its pods");
        }
        return nodes.getFirst().map(node -> order(Type.PROMOTE, node)).orElseGet(() -> order(Type.RESTORE, ""));
    }

    /** The node of the newest standby copy, unless the backup is newer. */
    private Optional<String> newerStandby(BackupSubject of) {
        Instant backup = of.order(Purpose.SNAPSHOT).map(RecoveryPlan::time).orElse(Instant.MIN);
        return standbys(of)
                .filter(copy -> copy.phase() == Phase.READY && !time(copy).isBefore(backup))
                .max(Comparator.comparing(RecoveryPlan::time))
                .map(VolumeCopy::node);
    }

    private static Instant time(VolumeCopy copy) {
        return copy.contentTime().orElse(Instant.MIN);
    }

    private Stream<VolumeCopy> standbys(BackupSubject of) {
        return of.copies().stream()
                .filter(copy -> copy.purpose() == Purpose.STANDBY && copy.follows() && copy.phase() != Phase.INSTALLED)
                .filter(copy ->
                        plan.node(copy.node()).filter(node -> !node.isFenced()).isPresent())
                .filter(copy -> !plan.node(copy.node()).equals(plan.home(of)));
    }

    private Write order(Type type, String node) {
        ResourceKey claim = subject.local().claim().key();
        ResourceKey key = new ResourceKey(Resources.VOLUME_OPERATIONS, claim.namespace(), subject.doubt());
        ObjectNode operation = VolumeOperation.draft(key, type, claim.name());
        if (!node.isEmpty()) {
            Json.child(operation, "spec").put("nodeName", node);
        }
        return new Write.Create(key, operation);
    }

    private static Write await(String cause) {
        return new Write.Wait(
                cause + ". To choose a copy yourself, run troupe volume promote or troupe volume restore");
    }
}
