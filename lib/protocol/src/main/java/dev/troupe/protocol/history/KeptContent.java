package dev.troupe.protocol.history;

import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Optional;

/**
 * What this control node keeps of deleted objects. Calls block, and may be made by the consumers of {@link ClusterHistory}.
 * They fail with 503 when the database does not answer.
 */
public interface KeptContent {
    /** Nothing is kept. */
    KeptContent NONE = new KeptContent() {};

    default KeepTimes times() {
        return KeepTimes.NONE;
    }

    /**
     * The kept Secrets, from the newest deletion on.
     *
     * @param namespace the namespace of the Secrets; an empty one stands for all
     */
    default List<KeptSecret> secrets(String namespace) {
        return List.of();
    }

    /** The kept Secret of which this is a version; empty if it still exists, or is erased. */
    default Optional<KeptSecret> secret(StoredObject version) {
        return Optional.empty();
    }
}
