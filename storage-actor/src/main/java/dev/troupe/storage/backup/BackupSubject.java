package dev.troupe.storage.backup;

import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.protocol.volume.operation.VolumeOperation;
import java.util.List;
import java.util.Optional;

/**
 * A bound volume.
 *
 * @param isPolicyKnown false if its class is missing or its annotation is malformed
 * @param replacements its VolumeOperations of the types Restore and Promote, and unfinished ones of unknown types
 * @param copies all its VolumeCopies
 */
record BackupSubject(
        LocalClaim local, boolean isPolicyKnown, List<VolumeOperation> replacements, List<VolumeCopy> copies) {

    StoredObject volume() {
        return local.volume();
    }

    /** Whether the cluster was restored, and it is not settled yet whether this volume has survived. */
    boolean isInDoubt() {
        return !recoveryName().isEmpty();
    }

    /** The name of the VolumeOperation that would bring the volume back; empty unless the volume is in doubt. */
    String recoveryName() {
        return volume().metadata().annotation(VolumeHome.IN_DOUBT);
    }

    /** The newest VolumeCopy of this purpose that the controller has created and not discarded. */
    Optional<VolumeCopy> activeCopy(Purpose purpose) {
        return BackupPlan.activeCopies(copies, purpose).stream().findFirst();
    }

    /** The Restore or Promote that is under way, or that the recovery has requested. */
    Optional<VolumeOperation> replacement() {
        return replacements.stream()
                .filter(each -> !each.isFinished() || each.object().key().name().equals(recoveryName()))
                .findFirst();
    }

    boolean isBeingRestored() {
        return replacements.stream()
                .anyMatch(each -> each.type() == VolumeOperation.Type.RESTORE && !each.isFinished());
    }
}
