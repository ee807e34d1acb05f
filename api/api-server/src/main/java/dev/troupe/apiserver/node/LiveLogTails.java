package dev.troupe.apiserver.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.kubeletapi.LogSearches;
import dev.troupe.kubeletapi.NodeUris;
import dev.troupe.kubeletapi.stream.StreamTarget;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.NodeAddress;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks nodes for the logs that they keep: this one directly, others through their endpoints. */
final class LiveLogTails implements LogTails {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration ERASE_TIMEOUT = Duration.ofSeconds(30);

    private final String self;
    private final NodeAccess local;
    private final ChangeFeed feed;
    private final EndpointRequests endpoints;

    LiveLogTails(String self, NodeAccess local, ChangeFeed feed, EndpointRequests endpoints) {
        this.self = self;
        this.local = local;
        this.feed = feed;
        this.endpoints = endpoints;
    }

    @Override
    public List<String> nodes() {
        return feed.list(FeedFilter.of(Resources.NODES)).objects().stream()
                .map(node -> node.key().name())
                .toList();
    }

    @Override
    public CompletionStage<JsonNode> of(String node, String uid) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(name -> name.equals(self) ? local.lastLines(uid) : remote(name, uid))
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.cause(failure) instanceof TimeoutException
                                ? ApiException.timeout("it does not answer", 1)
                                : failure));
    }

    @Override
    public CompletionStage<Flow.Publisher<ByteBuffer>> search(String node, LogSearch search) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(name -> name.equals(self)
                        ? local.searchLogs(search)
                        : new RemoteLogs(endpoints).search(target(name, LogSearches.uri(search))));
    }

    @Override
    public CompletionStage<Integer> erase(String node, LogSearch.Scope scope) {
        return CompletableFuture.completedFuture(node)
                .thenCompose(name -> name.equals(self)
                        ? local.eraseLogs(scope)
                        : endpoints
                                .body(HttpMethod.DELETE, target(name, LogSearches.uri(scope)), ERASE_TIMEOUT)
                                .map(body -> Integer.valueOf(body.toString().strip()))
                                .toCompletionStage())
                .orTimeout(ERASE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private StreamTarget.Node target(String name, String uri) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, name);
        NodeView node =
                feed.find(key).orElseThrow(() -> ApiException.notFound(key)).asNode();
        NodeAddress address = NodeAddress.of(node);
        return new StreamTarget.Node(name, address.host(), address.port(), uri, 0);
    }

    private CompletionStage<JsonNode> remote(String name, String uid) {
        String uri = '/' + NodeUris.LAST_LINES + "?uid=" + URLEncoder.encode(uid, StandardCharsets.UTF_8);
        return endpoints
                .body(target(name, uri), TIMEOUT)
                .map(body -> Json.read(body.getBytes()))
                .toCompletionStage();
    }
}
