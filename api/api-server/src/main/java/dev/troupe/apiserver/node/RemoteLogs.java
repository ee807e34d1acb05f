package dev.troupe.apiserver.node;

import dev.troupe.kubeletapi.stream.StreamTarget;
import io.vertx.core.http.HttpMethod;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;

/** Opens logs and dumps at other nodes' endpoints. */
final class RemoteLogs {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EndpointRequests endpoints;

    RemoteLogs(EndpointRequests endpoints) {
        this.endpoints = endpoints;
    }

    /** Streams the log; fails with the node's error. */
    CompletionStage<Flow.Publisher<ByteBuffer>> open(HttpMethod method, StreamTarget.Node target) {
        return endpoints
                .request(method, target, TIMEOUT)
                .<Flow.Publisher<ByteBuffer>>map(
                        response -> new RemoteLog(response, response.request().connection()::close))
                .toCompletionStage();
    }

    /** As {@link #open}, for a search. Many of these may follow each other. */
    CompletionStage<Flow.Publisher<ByteBuffer>> search(StreamTarget.Node target) {
        return endpoints.streamReusing(target, TIMEOUT).toCompletionStage();
    }
}
