package dev.troupe.apiserver.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.kubeletapi.NodeUris;
import dev.troupe.kubeletapi.stream.StreamTarget;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.NodeAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks nodes for the last lines of a pod's containers: this one directly, others through their endpoints. */
public final class LogTails {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final String self;
    private final NodeAccess local;
    private final ChangeFeed feed;
    private final EndpointRequests endpoints;

    LogTails(String self, NodeAccess local, ChangeFeed feed, EndpointRequests endpoints) {
        this.self = self;
        this.local = local;
        this.feed = feed;
        this.endpoints = endpoints;
    }

    /** As {@link NodeAccess#lastLines}; fails after three seconds. */
    public CompletionStage<JsonNode> of(String node, String uid) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(name -> name.equals(self) ? local.lastLines(uid) : remote(name, uid))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.cause(failure) instanceof TimeoutException
                                ? ApiException.timeout("it does not answer", 1)
                                : failure));
    }

    private CompletionStage<JsonNode> remote(String name, String uid) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, name);
        NodeView node =
                feed.find(key).orElseThrow(() -> ApiException.notFound(key)).asNode();
        NodeAddress address = NodeAddress.of(node);
        String uri = '/' + NodeUris.LAST_LINES + "?uid=" + URLEncoder.encode(uid, StandardCharsets.UTF_8);
        return endpoints
                .body(new StreamTarget.Node(name, address.host(), address.port(), uri, 0), TIMEOUT)
                .map(body -> Json.read(body.getBytes()))
                .toCompletionStage();
    }
}
