package dev.troupe.proxy.ingress.adapter;

import dev.troupe.httpproxy.ConnectionMeter;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.httpproxy.FlushBatcher;
import dev.troupe.httpproxy.Http2WritabilityWatchdog;
import dev.troupe.httpproxy.IdleConnectionLimiter;
import dev.troupe.httpproxy.ProxySettings;
import dev.troupe.httpproxy.RequestTrailers;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.httpproxy.TcpKeepAlive;
import dev.troupe.httpproxy.VertxInternals;
import dev.troupe.httpproxy.VertxInternals.Scope;
import dev.troupe.proxy.engine.IngressSettings;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop with its share of the clients' connections, and its own connections to pods: a request and its answer
 * never leave the loop.
 *
 * <p>This bypasses Vert.x's public API, which assigns event loops to verticles in turn. Anything else that takes a turn
 * meanwhile, such as a new HTTP client, makes two verticles of one port share a loop, and another loop is idle.
 */
public final class IngressLoop {
    private static final Logger LOG = LoggerFactory.getLogger(IngressLoop.class);
    /** Shorter than servers keep idle connections; some do so for only five seconds. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(4);

    private static final int MAX_CONNECTIONS = 4096;

    private final Vertx vertx;
    private final EventLoop loop;
    private final IdleConnectionLimiter clients;
    private final Handler<HttpServerRequest> handler;

    private IngressLoop(
            Vertx vertx, EventLoop loop, IdleConnectionLimiter clients, Handler<HttpServerRequest> handler) {
        this.vertx = vertx;
        this.loop = loop;
        this.clients = clients;
        this.handler = handler;
        new Scope().context(vertx, loop).runOnContext(begun -> clients.watch(vertx));
    }

    /**
     * One for each event loop.
     *
     * @param handlers creates the handler of a loop's requests
     */
    public static List<IngressLoop> all(
            Vertx vertx, IngressSettings settings, Function<ReverseProxy, Handler<HttpServerRequest>> handlers) {
        IdleConnectionLimiter.ConnectionLimit room =
                new IdleConnectionLimiter.ConnectionLimit(settings.maxConnections());
        ProxySettings timeout =
                new ProxySettings(settings.connectTimeout(), settings.answerTimeout(), KEEP_ALIVE, MAX_CONNECTIONS);
        List<IngressLoop> all = new ArrayList<>();
        VertxInternals.eventLoops(vertx).forEach(loop -> {
            Handler<HttpServerRequest> handler = handlers.apply(ReverseProxy.metered(vertx, timeout));
            IdleConnectionLimiter clients = new IdleConnectionLimiter(room, settings.idleTimeout(), System::nanoTime);
            all.add(new IngressLoop(vertx, (EventLoop) loop, clients, handler));
        });
        return all;
    }

    /**
     * Listens on a port, which the loops share.
     *
     * @param until closes the server
     */
    Future<HttpServer> listen(HttpServerOptions options, Scope until) {
        Promise<HttpServer> listening = Promise.promise();
        until.context(vertx, loop)
                .runOnContext(begun -> vertx.createHttpServer(options)
                        .connectionHandler(connection -> {
                            TcpKeepAlive.notice(connection);
                            ConnectionMeter.notice(connection);
                            RequestTrailers.notice(connection);
                            Http2WritabilityWatchdog.watch(connection);
                            FlushBatcher.install(connection);
                            clients.opened(connection);
                        })
                        .requestHandler(request -> {
                            clients.begun(request);
                            handler.handle(request);
                        })
                        .exceptionHandler(failure -> LOG.debug("connection failed", failure))
                        .listen(EventLoops.address(options))
                        .onComplete(listening::handle));
        return listening.future();
    }
}
