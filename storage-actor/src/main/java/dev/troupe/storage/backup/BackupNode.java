package dev.troupe.storage.backup;

import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.node.ClusterFeature;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.OrphanedVolume;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.storage.plan.RestoreCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What backups need to know of a Node.
 *
 * @param orphans the names of the volumes of which it has content that no PersistentVolume uses
 * @param report see {@link RestoreCheck#REPORT}; null if no agent of a supported Troupe reports the Node
 * @param outdated the volumes in {@link RestoreCheck#OUTDATED}
 * @param lastChanges see {@link RestoreCheck#LAST_CHANGES}
 * @param awaySince when the controller first saw that it is not ready; null while it is
 */
record BackupNode(
        String name,
        String hostname,
        boolean hasBackupTarget,
        boolean isOutOfService,
        List<String> orphans,
        @Nullable String report,
        Set<String> outdated,
        Map<String, String> lastChanges,
        @Nullable Instant awaySince) {
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

    /** A restart is no reason to give its backups to another node. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    static BackupNode of(StoredObject object, @Nullable BackupNode before, Instant now) {
        NodeView node = object.asNode();
        boolean isReady = node.status().isReady();
        Instant since = before == null || before.awaySince == null ? now : before.awaySince;
        boolean reports = ClusterVersion.of(node).has(ClusterFeature.BASE);
        String outdated = reports ? object.metadata().annotation(RestoreCheck.OUTDATED) : "";
        return new BackupNode(
                object.key().name(),
                VolumeHome.hostname(object.view()),
                VolumeArchive.isOn(object.view()),
                !isReady
                        && node.spec().taints().stream()
                                .anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE)),
                OrphanedVolume.of(object.view()).stream()
                        .map(OrphanedVolume::name)
                        .toList(),
                reports ? object.metadata().annotation(RestoreCheck.REPORT) : null,
                RestoreCheck.times(outdated).keySet(),
                RestoreCheck.times(object.metadata().annotation(RestoreCheck.LAST_CHANGES)),
                isReady ? null : since);
    }

    /** Whether it has listed its volumes since the cluster's last restoration. */
    boolean hasReported(long head) {
        return report == null ? isReady() : RestoreCheck.isCurrent(report, head);
    }

    /** Whether it has content of a volume that belongs to another node, and that is not known to be outdated. */
    boolean lists(String volume) {
        boolean hasContent = orphans.contains(volume)
                || (report != null && RestoreCheck.volumes(report).contains(volume));
        return hasContent && !outdated.contains(volume);
    }

    /** A sentence about the age of its content of a volume. */
    String describeContent(String volume, long head) {
        String time = hasReported(head) ? lastChanges.get(volume) : null;
        if (time == null) {
            return "The last change on " + name + " is not known";
        }
        return time.equals(RestoreCheck.IN_USE)
                ? "A pod still uses the content on " + name
                : "The content on " + name + " was last changed at " + time.replaceFirst("\\.\\d+Z$", "Z");
    }

    boolean isReady() {
        return awaySince == null;
    }

    boolean canBegin() {
        return hasBackupTarget && isReady();
    }

    boolean canGoOn(Instant now) {
        return hasBackupTarget && !isOutOfService && (awaySince == null || now.isBefore(awaySince.plus(TIMEOUT)));
    }
}
