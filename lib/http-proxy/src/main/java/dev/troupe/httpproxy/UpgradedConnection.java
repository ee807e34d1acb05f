package dev.troupe.httpproxy;

import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.NetSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects two connections after a protocol upgrade, and forwards bytes in both directions. */
final class UpgradedConnection {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradedConnection.class);

    private final HttpServerRequest front;
    private final HttpClientResponse answer;
    private final ProxyRequest passage;

    UpgradedConnection(HttpServerRequest front, HttpClientResponse answer, ProxyRequest passage) {
        this.front = front;
        this.answer = answer;
        this.passage = passage;
    }

    void begin() {
        NetSocket backend = answer.netSocket();
        backend.pause();
        HttpServerResponse response = front.response();
        response.setStatusCode(answer.statusCode());
        response.headers().addAll(HopByHopHeaders.of(answer.headers()));
        passage.answered().accept(response.headers());
        response.putHeader(HttpHeaders.CONNECTION, "Upgrade");
        String protocol = answer.getHeader("Upgrade");
        if (protocol != null) {
            response.putHeader("Upgrade", protocol);
        }
        TcpKeepAlive.notice(backend);
        front.toNetSocket().onComplete(upgraded -> {
            if (upgraded.failed()) {
                LOG.warn("cannot take over the connection for its new protocol", upgraded.cause());
                front.connection().close();
                backend.close();
            } else {
                join(upgraded.result(), backend);
            }
        });
    }

    private void join(NetSocket client, NetSocket backend) {
        client.exceptionHandler(failure -> LOG.debug("the client of an upgraded connection has failed", failure));
        backend.exceptionHandler(failure -> LOG.debug("the backend of an upgraded connection has failed", failure));
        if (RequestAccount.of(front) instanceof RequestAccount account) {
            account.upgraded = true;
            account.upload.pipe(client, backend);
            account.download.pipe(backend, client);
        } else {
            // A pipe pauses its source while the sink is full, and closes the sink after it has forwarded everything.
            client.pipeTo(backend);
            backend.pipeTo(client);
        }
        client.closeHandler(gone -> backend.close());
        TcpKeepAlive.notice(client);
    }
}
