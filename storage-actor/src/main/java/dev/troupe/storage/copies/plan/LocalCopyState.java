package dev.troupe.storage.copies.plan;

import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Install;
import dev.troupe.protocol.volume.copy.VolumeCopy.Phase;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeForm;

/** Where a VolumeCopy stands, as its object and its node's disk tell. {@link CopyPlan} has the actions for each state. */
enum LocalCopyState {
    /** Its files are to be deleted. */
    DISCARDING,
    /** It has no files. It only reports whether the node has the volume itself. */
    PROBING,
    /** It was installed, but the volume stayed on its old node, so the content here is stale. */
    ABANDONED,
    /** The volume on this node is its content. */
    INSTALLED,
    /** The node does not have the content, and must not or cannot fetch it. */
    LOST,
    /** Its file has the final content. */
    COMPLETE,
    /** It has no file, and needs none for now. */
    READY_WITHOUT_FILE,
    /** It needs its first content, or newer content, from its source. */
    NEEDS_SOURCE;

    static LocalCopyState of(VolumeCopy copy, CopyOnDisk disk) {
        if (copy.isToBeDiscarded()) {
            return DISCARDING;
        }
        if (copy.purpose() == Purpose.FORMER) {
            return PROBING;
        }
        boolean adoptsVolumeOfNode = copy.purpose() == Purpose.MOVE && !hasSource(copy);
        return switch (disk) {
            case CopyOnDisk.Abandoned _ -> ABANDONED;
            case CopyOnDisk.Executed _ -> INSTALLED;
            case CopyOnDisk.Absent _ -> adoptsVolumeOfNode ? INSTALLED : withoutFile(copy);
            case CopyOnDisk.Complete _ -> adoptsVolumeOfNode ? INSTALLED : withFile(copy);
        };
    }

    private static LocalCopyState withFile(VolumeCopy copy) {
        boolean needsLastChanges = copy.install() == Install.LATEST;
        if (isPeriodic(copy) || copy.purpose() == Purpose.BACKUP || needsLastChanges) {
            return NEEDS_SOURCE;
        }
        return COMPLETE;
    }

    private static LocalCopyState withoutFile(VolumeCopy copy) {
        boolean standsForBackup =
                copy.purpose() == Purpose.SNAPSHOT && !copy.sourceBackup().isEmpty();
        if (standsForBackup) {
            // A backup is streamed from its target, so the node only has to find it.
            boolean isFound = copy.contentTime().isPresent();
            return isFound ? READY_WITHOUT_FILE : NEEDS_SOURCE;
        }
        if (showsFixedMoment(copy) || !hasSource(copy)) {
            return LOST;
        }
        // A directory is moved only after its pods have stopped, which the request to install it tells.
        boolean movesLiveDirectory = copy.purpose() == Purpose.MOVE
                && copy.form() == VolumeForm.DIRECTORY
                && copy.sourceCopy().isEmpty();
        if (movesLiveDirectory && copy.install() == Install.NOT_YET) {
            return READY_WITHOUT_FILE;
        }
        return NEEDS_SOURCE;
    }

    /** Whether others rely on the moment that the copy shows. If it were taken again, it would show another moment. */
    private static boolean showsFixedMoment(VolumeCopy copy) {
        boolean wasTaken = copy.phase() == Phase.READY || copy.phase() == Phase.LOST;
        return switch (copy.purpose()) {
            case SNAPSHOT -> wasTaken || copy.install() == Install.AS_IT_IS;
            case STANDBY -> copy.install() == Install.AS_IT_IS;
            case BACKUP, MOVE, NEW, REVERT, FORMER, UNKNOWN -> false;
        };
    }

    private static boolean hasSource(VolumeCopy copy) {
        return !copy.sourceNode().isEmpty() || !copy.sourceBackup().isEmpty();
    }

    /** Whether the copy is renewed at intervals. That ends when it is to be installed. */
    static boolean isPeriodic(VolumeCopy copy) {
        return copy.hasInterval() && copy.install() == Install.NOT_YET;
    }
}
