package dev.troupe.storage.copies.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeCopy.Purpose;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.storage.plan.VolumeContent;
import java.util.Optional;

/** Decides on the source node whether a volume may be read for a VolumeCopy. */
public final class CopyRefusal {
    /** Why a standby copy is not updated. The control plane finds this text in the copy's message, and keeps the copy as an orphan. */
    public static final String REPLACED_BY_HAND = "the volume's files were replaced after this copy was made";

    private CopyRefusal() {}

    /**
     * Returns why the volume must not be copied; empty if it may be.
     *
     * @param volume the PersistentVolume that the copy reads
     * @param hostname the name of the source node in node affinities
     * @param isUsed whether a pod on the source node has the volume mounted
     */
    public static Optional<String> of(VolumeCopy copy, JsonNode volume, String hostname, boolean isUsed) {
        // What a volume has left behind on this node must not pass for its present content.
        String holder = ObjectMetaView.of(volume).annotation(VolumeHome.HOLDER);
        if (!holder.isEmpty() && !holder.equals(copy.sourceNode())) {
            return Optional.of("the volume has moved to the node " + holder);
        }
        boolean isClosed = VolumeHome.isClosed(volume);
        if (isClosed && !VolumeHome.hostnames(volume).contains(hostname)) {
            return Optional.of("the volume has moved to another node");
        }

        // The snapshot that saves the content must have the last writes, also those of a pod that the API no longer
        // has.
        if (isClosed && isUsed && copy.purpose() == Purpose.SNAPSHOT) {
            return Optional.of("the volume is being moved or replaced, and a pod still has it mounted");
        }

        // Content that is being replaced must not overwrite a standby copy, or become the latest backup.
        boolean isBeingReplaced = isClosed || VolumeContent.of(volume).equals(VolumeContent.NEW);
        boolean isScheduled = copy.hasInterval() || copy.isExpendable();
        if (isBeingReplaced && isScheduled) {
            return Optional.of("the volume is being moved or replaced");
        }
        return Optional.empty();
    }
}
