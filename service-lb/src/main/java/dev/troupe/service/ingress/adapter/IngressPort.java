package dev.troupe.service.ingress.adapter;

import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.TakenPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.CloseFuture;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One port of the node on which the proxy listens, while it is wanted and free. */
public final class IngressPort {
    private static final Logger LOG = LoggerFactory.getLogger(IngressPort.class);

    private final String part;
    private final Runnable onOpen;
    private final Vertx vertx;
    private final List<IngressLoop> loops;
    private final HttpServerOptions options;
    private final TakenPorts taken;

    /** Closes the servers that listen or are about to; null while the port is not wanted. */
    private @Nullable CloseFuture attempt;

    private List<HttpServer> servers = List.of();
    private Future<Void> closed = Future.succeededFuture();

    /**
     * @param part names the port's user in messages
     * @param onOpen runs on an event loop whenever the port has been opened
     */
    public IngressPort(
            String part,
            Vertx vertx,
            List<IngressLoop> loops,
            HttpServerOptions options,
            TakenPorts taken,
            Runnable onOpen) {
        this.part = part;
        this.onOpen = onOpen;
        this.vertx = vertx;
        this.loops = loops;
        this.options = options;
        this.taken = taken;
    }

    private Port port() {
        return new Port(Protocol.TCP, options.getHost(), options.getPort());
    }

    /** Starts to listen; retries while the port is in use. */
    public synchronized void open() {
        if (attempt == null) {
            listen();
        }
    }

    private void listen() {
        CloseFuture current = new CloseFuture();
        attempt = current;
        // The port is still in use until the last attempt has closed it.
        closed.onComplete(free -> listen(current));
    }

    private synchronized void listen(CloseFuture current) {
        if (attempt != current) {
            return;
        }
        Future.join(loops.stream().map(loop -> loop.listen(options, current)).toList())
                .onSuccess(all -> listening(current, all.list()))
                .onFailure(failure -> refused(current, failure));
    }

    private synchronized void listening(CloseFuture current, List<HttpServer> opened) {
        if (attempt != current) {
            opened.forEach(HttpServer::close);
            return;
        }
        servers = opened;
        taken.settled(part, port());
        onOpen.run();
        LOG.info("{} listens on {}:{}", part, options.getHost(), number());
    }

    private synchronized void refused(CloseFuture current, Throwable failure) {
        current.close();
        if (attempt == current) {
            taken.missing(part, port(), failure);
            vertx.setTimer(TakenPorts.RETRY.toMillis(), again -> retry(current));
        }
    }

    private synchronized void retry(CloseFuture failed) {
        if (attempt == failed) {
            listen();
        }
    }

    /** Leaves the port to a pod, until it is opened again. */
    synchronized void leaveTo(String pod) {
        close();
        taken.left(part, port(), "the pod " + pod);
    }

    /** Nobody needs the port, until it is opened again. */
    public synchronized void rest() {
        close();
        taken.settled(part, port());
    }

    /** Closes the port with its connections. */
    synchronized Future<Void> close() {
        CloseFuture current = attempt;
        attempt = null;
        servers = List.of();
        if (current != null) {
            closed = current.close();
        }
        return closed;
    }

    /** The port's number, 0 while it is not open. */
    synchronized int number() {
        return servers.isEmpty() ? 0 : servers.getFirst().actualPort();
    }

    /** One of the servers, which share their certificates; null while the port is not open. */
    public synchronized @Nullable HttpServer server() {
        return servers.isEmpty() ? null : servers.getFirst();
    }
}
