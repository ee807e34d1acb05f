package dev.troupe.protocol.history;

import dev.troupe.api.ResourceKey;
import java.time.Instant;

/**
 * A deleted Secret whose content is still in the history.
 *
 * @param revision the revision of its deletion
 * @param lastVersion the revision of its last version before the deletion began
 * @param deletedBy who has begun the deletion, also if finalizers have delayed it; empty if that is not known any more
 */
public record KeptSecret(
        ResourceKey key,
        String uid,
        long revision,
        long lastVersion,
        String deletedBy,
        Instant deletedAt,
        Instant until) {}
