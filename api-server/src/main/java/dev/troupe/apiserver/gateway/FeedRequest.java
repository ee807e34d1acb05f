package dev.troupe.apiserver.gateway;

import dev.troupe.httpserver.Query;
import dev.troupe.protocol.node.CacheDigest;
import dev.troupe.protocol.node.GatewayPaths;
import org.jspecify.annotations.Nullable;

/**
 * What a worker asks of its feed.
 *
 * @param held the objects that it has; null if it cannot resume
 * @param deltas whether it can apply deltas
 */
record FeedRequest(String node, @Nullable CacheDigest held, boolean deltas) {

    /** Throws 400 for a malformed digest. */
    static FeedRequest of(String node, Query query) {
        CacheDigest held = query.has(GatewayPaths.RESUME) ? CacheDigest.parse(query.text(GatewayPaths.RESUME)) : null;
        return new FeedRequest(node, held, query.flag(GatewayPaths.DELTAS));
    }
}
