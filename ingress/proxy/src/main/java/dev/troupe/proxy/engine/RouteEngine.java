package dev.troupe.proxy.engine;

import dev.troupe.api.ResourceKey;
import dev.troupe.httpproxy.ConnectionMeter;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.proxy.ingress.adapter.BackendChooser;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/** What the requests of one proxy share, on all its event loops. */
public final class RouteEngine {
    /** For all bodies that are being collected for mirrors. */
    private static final int MIRRORED_BYTES =
            (int) Math.min(16 * 1024 * 1024, Runtime.getRuntime().maxMemory() / 64);

    final IngressSettings settings;
    final BackendChooser backends;
    final Passwords passwords;
    final OutsideTrust outsideTrust = new OutsideTrust();
    final RateLimiter limiter = new RateLimiter();
    final Semaphore mirrorRoom = new Semaphore(MIRRORED_BYTES);
    private final RouteMetrics metrics = new RouteMetrics();

    /** @param secrets finds one in memory, for basic authentication */
    public RouteEngine(
            IngressSettings settings, BackendChooser backends, Function<ResourceKey, Optional<StoredObject>> secrets) {
        this.settings = settings;
        this.backends = backends;
        this.passwords = new Passwords(secrets);
    }

    public IngressSettings settings() {
        return settings;
    }

    public RouteMetrics metrics() {
        return metrics;
    }

    /** Starts the event loops of a proxy. The guards receive each connection that a port accepts. */
    public Vertx startLoops(ChannelHandler... guards) {
        return EventLoops.start(settings.eventLoops(), new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel port) {
                port.pipeline().addLast(guards).addLast(ConnectionMeter.acceptor());
                if (settings.proxyProtocol()) {
                    port.pipeline().addLast(new ProxyProtocol(settings.trustedProxies()));
                }
            }
        });
    }

    /** Serves a request, on its event loop. */
    public void handle(HttpServerRequest request, Routes routes, ReverseProxy relay) {
        new RouteExchange(this, request, routes, relay).begin();
    }
}
