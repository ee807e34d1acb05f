package dev.troupe.apiserver.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Authority;
import dev.troupe.api.Json;
import dev.troupe.httpproxy.LostPeerWatch;
import dev.troupe.httpserver.DialFailure;
import dev.troupe.kubeletapi.stream.StreamTarget;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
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

    private final Vertx vertx;
    private final HttpClientAgent client;
    private final IdleConnections idle;

    EndpointRequests(Vertx vertx, HttpClientAgent client) {
        this.vertx = vertx;
        this.client = client;
        this.idle = new IdleConnections(vertx);
    }

    /**
     * Sends a request on a connection of its own, which the caller closes. Fails with the node's error, or in
     * kube-apiserver's wording if the node cannot be reached.
     *
     * @param timeout how long a node that has accepted the request may take to start its response
     */
    Future<HttpClientResponse> request(HttpMethod method, StreamTarget.Node target, Duration timeout) {
        return connect(target).compose(connection -> request(connection, method, target, timeout));
    }

    /**
     * Streams the answer to a GET, on a connection that the previous one may have left. A recording sends one for each pod, and the
     * handshakes would take most of its time. Fails as {@link #request(HttpMethod, StreamTarget.Node, Duration)}.
     */
    Future<Flow.Publisher<ByteBuffer>> streamReusing(StreamTarget.Node target, Duration timeout) {
        Promise<Flow.Publisher<ByteBuffer>> answer = Promise.promise();
        // On the event loop, so that no part of the response can arrive before it has a handler.
        vertx.runOnContext(begin -> idle.take(target)
                .map(Future::succeededFuture)
                .orElseGet(() -> connect(target))
                .compose(connection -> request(connection, HttpMethod.GET, target, timeout)
                        .<Flow.Publisher<ByteBuffer>>map(
                                response -> new RemoteLog(response, () -> idle.keep(target, connection))))
                .onComplete(answer));
        return answer.future();
    }

    private Future<HttpClientConnection> connect(StreamTarget.Node target) {
        HttpConnectOptions node = new HttpConnectOptions()
                .setHost(target.host())
                .setPort(target.port())
                .setSsl(true);
        return client.connect(node)
                .onSuccess(LostPeerWatch::start)
                .recover(failure -> Future.failedFuture(unreachable(target, failure)));
    }

    private Future<HttpClientResponse> request(
            HttpClientConnection connection, HttpMethod method, StreamTarget.Node target, Duration timeout) {
        RequestOptions request = new RequestOptions()
                .setMethod(method)
                .setHost(Authority.bracketed(target.host()))
                .setPort(target.port())
                .setURI(target.uri())
                .putHeader(StreamTarget.Node.REVISION_HEADER, Long.toString(target.revision()));
        return NodePeer.check(connection.sslSession(), target.name())
                .compose(known -> connection.request(request))
                .compose(prepared -> send(prepared, timeout))
                .onFailure(failure -> connection.close())
                .recover(failure -> Future.failedFuture(unreachable(target, failure)))
                .compose(EndpointRequests::checked);
    }

    /** Sends a GET, and returns the complete body. */
    Future<Buffer> body(StreamTarget.Node target, Duration timeout) {
        return body(HttpMethod.GET, target, timeout);
    }

    Future<Buffer> body(HttpMethod method, StreamTarget.Node target, Duration timeout) {
        return request(method, target, timeout)
                .compose(response -> response.body()
                        .eventually(() -> response.request().connection().close()));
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
        return response.body()
                .eventually(() -> response.request().connection().close())
                .compose(body -> Future.failedFuture(refusal(response.statusCode(), body)));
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
