package dev.troupe.storage.copies.plan;

import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Decides which copies a node may delete when its disk is nearly full. */
public final class CopyEviction {
    private CopyEviction() {}

    /** Returns the oldest group of scheduled snapshots that no revert reads; empty if none is left. */
    public static List<VolumeCopy> oldestScheduledSnapshots(List<VolumeCopy> copiesOfNode) {
        List<String> needed = copiesOfNode.stream()
                .filter(copy -> copy.purpose() == Purpose.REVERT || !copy.isUnderstood())
                .map(VolumeCopy::sourceCopy)
                .toList();
        List<VolumeCopy> scheduled = copiesOfNode.stream()
                .filter(copy -> copy.isExpendable() && copy.phase() == Phase.READY)
                .toList();
        return CopyAgenda.groups(scheduled).stream()
                .filter(group -> group.stream().noneMatch(copy -> needed.contains(copy.name())))
                .min(Comparator.comparing(
                        group -> group.getFirst().contentTime().orElse(Instant.MIN)))
                .orElse(List.of());
    }

    /** Whether these are standby copies that their source could fill again. */
    public static boolean isRenewable(List<VolumeCopy> group) {
        return group.stream()
                .allMatch(copy -> copy.purpose() == Purpose.STANDBY
                        && LocalCopyState.isPeriodic(copy)
                        && copy.phase() == Phase.READY);
    }
}
