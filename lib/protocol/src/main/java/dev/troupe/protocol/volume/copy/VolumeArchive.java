package dev.troupe.protocol.volume.copy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.node.NodeKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** The volumes in the cluster's backup target, on a control node that has one. Both methods block. */
public interface VolumeArchive {
    /** With the value {@code true}, this annotation of a Node says that it has an archive. */
    String ANNOTATION = "local.troupe.dev/archive";

    /** A worker can write that annotation too, but not the label of control nodes. */
    static boolean isOn(JsonNode node) {
        ObjectMetaView metadata = ObjectMetaView.of(node);
        return metadata.annotation(ANNOTATION).equals("true")
                && metadata.labels().containsKey(NodeKeys.CONTROL_LABEL);
    }

    /**
     * Adds a backup of the copy's volume, and deletes its expired ones.
     *
     * @param file the content, which may be sparse and does not change meanwhile
     * @param time the moment that it shows
     */
    void store(VolumeCopy copy, Path file, Instant time) throws IOException;

    /**
     * Writes the backup that the copy names as its source into a new sparse file.
     *
     * @return the moment that it shows
     */
    Instant fetch(VolumeCopy copy, Path file) throws IOException;
}
