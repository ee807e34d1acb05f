package dev.troupe.apiserver.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Authority;
import dev.troupe.api.Json;
import dev.troupe.httpserver.DialFailure;
import dev.troupe.kubeletapi.stream.StreamTarget;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.StreamResetException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Flow;

/** Reads from other nodes' endpoints. */
final class EndpointRequests {
    private static final int OK = 200;

    /** An idle connection might lead to a node that has failed meanwhile, so it is kept only for a request that follows at once. */
    private static final int KEEP_ALIVE_SECONDS = 1;

    /** More than the searches that a node accepts at a time, so that none waits for a connection. */
    private static final int POOLED_CONNECTIONS = 128;

    private final Vertx vertx;
    private final HttpClientAgent client;

    EndpointRequests(Vertx vertx, HttpClientOptions options) {
        this.vertx = vertx;
        this.client = vertx.createHttpClient(
                new HttpClientOptions(options).setKeepAliveTimeout(KEEP_ALIVE_SECONDS),
                new PoolOptions().setHttp1MaxSize(POOLED_CONNECTIONS));
    }

    /**
     * Sends a request on a connection of its own, which is closed with the response. Fails with the node's error, or in
     * kube-apiserver's wording if the node cannot be reached.
     *
     * @param timeout how long a node that has accepted the request may take to start its response
     */
    Future<HttpClientResponse> request(HttpMethod method, StreamTarget.Node target, Duration timeout) {
        HttpConnectOptions node = new HttpConnectOptions()
                .setHost(target.host())
                .setPort(target.port())
                .setSsl(true);
        return client.connect(node)
                .compose(connection -> NodePeer.check(connection.sslSession(), target.name())
                        .compose(known -> connection.request(options(method, target)))
                        .compose(prepared -> send(prepared, timeout))
                        .onSuccess(response -> response.end().onComplete(ended -> connection.close()))
                        .onFailure(failure -> connection.close()))
                .recover(failure -> Future.failedFuture(unreachable(target, failure)))
                .compose(EndpointRequests::checked);
    }

    /**
     * Streams the answer to a GET, on a connection that the previous one may have left. A recording sends one for each pod, and the
     * handshakes would take most of its time. Fails as {@link #request}.
     */
    Future<Flow.Publisher<ByteBuffer>> streamPooled(StreamTarget.Node target, Duration timeout) {
        return client.request(options(HttpMethod.GET, target).setSsl(true))
                .recover(failure -> Future.failedFuture(unreachable(target, failure)))
                // All further steps are added on the event loop, before any part of the response can arrive.
                .compose(prepared -> NodePeer.check(prepared.connection().sslSession(), target.name())
                        .onFailure(stranger -> abandon(prepared))
                        .compose(known -> send(prepared, timeout))
                        .recover(failure -> Future.failedFuture(unreachable(target, failure)))
                        .compose(EndpointRequests::checked)
                        .map(RemoteLog::new));
    }

    /** Without a handler, Vert.x would log the end of the connection as an error. */
    private static void abandon(HttpClientRequest unsent) {
        unsent.exceptionHandler(closed -> {}).connection().close();
    }

    private static RequestOptions options(HttpMethod method, StreamTarget.Node target) {
        return new RequestOptions()
                .setMethod(method)
                .setHost(Authority.bracketed(target.host()))
                .setPort(target.port())
                .setURI(target.uri())
                .putHeader(StreamTarget.Node.REVISION_HEADER, Long.toString(target.revision()));
    }

    /** As {@link #request}, with the complete body. */
    Future<Buffer> body(StreamTarget.Node target, Duration timeout) {
        return body(HttpMethod.GET, target, timeout);
    }

    Future<Buffer> body(HttpMethod method, StreamTarget.Node target, Duration timeout) {
        return request(method, target, timeout).compose(HttpClientResponse::body);
    }

    private Future<HttpClientResponse> send(HttpClientRequest request, Duration timeout) {
        long timer = vertx.setTimer(timeout.toMillis(), late -> request.reset());
        return request.send().onComplete(answered -> vertx.cancelTimer(timer));
    }

    private static ApiException unreachable(StreamTarget.Node target, Throwable failure) {
        String why = failure instanceof StreamResetException
                ? "net/http: timeout awaiting response headers"
                : DialFailure.text(target.authority(), failure);
        return DialFailure.refusal("Get \"https://" + target.authority() + target.uri() + "\": " + why);
    }

    private static Future<HttpClientResponse> checked(HttpClientResponse response) {
        if (response.statusCode() == OK) {
            return Future.succeededFuture(response);
        }
        return response.body().compose(body -> Future.failedFuture(refusal(response.statusCode(), body)));
    }

    /** The node's own error, if the response comes from a node. */
    private static ApiException refusal(int code, Buffer body) {
        try {
            JsonNode status = Json.read(body.getBytes());
            if (Json.text(status, "kind").equals("Status")) {
                return ApiException.fromStatus(status);
            }
        } catch (UncheckedIOException e) {
            // Not JSON; the text is included below.
        }
        return DialFailure.refusal("the node answered " + code + ": " + body.toString(StandardCharsets.UTF_8));
    }
}
