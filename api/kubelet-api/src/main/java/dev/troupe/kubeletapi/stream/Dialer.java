package dev.troupe.kubeletapi.stream;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;

/** Opens connections for tunnels. */
@FunctionalInterface
public interface Dialer {
    /** The time limit for connections to a runtime on the same machine. */
    int RUNTIME_CONNECT_MILLIS = 10_000;

    Future<NetSocket> connect(StreamTarget target);

    /** Returns a dialer for the streaming servers of runtimes, which use plain HTTP on the same machine. */
    static Dialer plain(Vertx vertx) {
        NetClient client = vertx.createNetClient(
                new NetClientOptions().setTcpNoDelay(true).setConnectTimeout(RUNTIME_CONNECT_MILLIS));
        return target -> client.connect(target.port(), target.host());
    }
}
