package dev.troupe.storage.copies.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;

/** What a node's disk has for one VolumeCopy. */
public sealed interface CopyOnDisk {

    /** The version of a file that pods were writing while it was read. */
    long INCONSISTENT = 0;

    /** Nothing, or only a draft. */
    record Absent() implements CopyOnDisk {}

    /** @param version the moment that the file shows, in milliseconds */
    record Complete(long version, long sizeBytes) implements CopyOnDisk {

        /** Adds the file's facts to a status. */
        public ObjectNode describe(ObjectNode status) {
            status.put("sizeBytes", sizeBytes);
            return version == INCONSISTENT
                    ? status
                    : status.put("contentTime", Instant.ofEpochMilli(version).toString());
        }
    }

    /** The VolumeCopy has replaced or deleted the volume. A restoration of the cluster can bring it back, and must not repeat that. */
    record Executed() implements CopyOnDisk {}

    /** The VolumeCopy has installed the volume, which then stayed on its old node. So the content here is stale. */
    record Abandoned() implements CopyOnDisk {}
}
