package dev.troupe.ingresscontrollers.gateway;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Requests to a port of the proxy, for any host. */
final class GatewayRequests {
    static final String LOCAL = "127.0.0.1";

    private GatewayRequests() {}

    record Answer(int code, MultiMap headers, String body, String grpcStatus, String certificate) {}

    static <T> T done(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }

    /** @param target the host, then the path */
    static RequestOptions to(int port, String target, String... headers) {
        int slash = target.indexOf('/');
        RequestOptions options = new RequestOptions()
                .setServer(SocketAddress.inetSocketAddress(port, LOCAL))
                .setHost(target.substring(0, slash))
                .setPort(8080)
                .setURI(target.substring(slash));
        for (int i = 0; i < headers.length; i += 2) {
            options.addHeader(headers[i], headers[i + 1]);
        }
        return options;
    }

    static Answer send(HttpClientAgent client, RequestOptions options, String body) throws Exception {
        return done(client.request(options)
                .compose(request -> request.send(body)
                        .compose(response -> response.body()
                                .map(bytes -> new Answer(
                                        response.statusCode(),
                                        response.headers(),
                                        bytes.toString(),
                                        Objects.toString(
                                                response.getTrailer("grpc-status"), response.getHeader("grpc-status")),
                                        subject(request.connection()))))));
    }

    private static String subject(HttpConnection connection) {
        try {
            return connection.isSsl()
                    ? connection.sslSession().getPeerPrincipal().getName()
                    : "";
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
