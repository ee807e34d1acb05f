package dev.troupe.protocol.volume.copy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.node.NodeKeys;
import java.io.IOException;
import java.time.Instant;
import java.util.List;

/** The volumes in the cluster's backup target, on a control node that has one. All methods block. */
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
     * Since when this node has used the present target and key, by its own clock and rounded down to seconds. It is
     * {@link Instant#MAX} until {@link #prepare} has reached that target. This reads only local files.
     */
    Instant since() throws IOException;

    /** Checks restic and the target, creates the repository, and deletes expired backups. Call it before each group. */
    void prepare() throws IOException;

    /**
     * Adds a backup of the copy's volume, which counts only if this returns.
     *
     * @param content is read once, and not closed
     * @param time the moment that it shows, which is the same for all members of a group. It is kept in milliseconds
     */
    void store(VolumeCopy copy, VolumeBlocks content, Instant time) throws IOException;

    /**
     * For each copy, the time of the backup that it names as its source. The latest backup of a volume is the newest whose whole
     * group is stored. If one copy names the id of a backup that has a group, the others get that instant.
     */
    List<Instant> find(List<VolumeCopy> group) throws IOException;

    /** Streams the backup of the copy's volume that {@link #find} has found. Reading fails if it is damaged. */
    VolumeBlocks open(VolumeCopy copy, Instant time) throws IOException;

    /** Deletes what the node can fetch from the target again. A running backup is not disturbed. */
    default void dropCache() throws IOException {}
}
