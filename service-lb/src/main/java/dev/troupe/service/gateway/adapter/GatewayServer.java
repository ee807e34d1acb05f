package dev.troupe.service.gateway.adapter;

import dev.troupe.protocol.object.StoredObject;
import dev.troupe.routes.Found;
import dev.troupe.routes.RouteName;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.certificate.adapter.ChallengeAnswers;
import dev.troupe.service.gateway.plan.PortRoutes;
import dev.troupe.service.ingress.IngressSettings;
import dev.troupe.service.ingress.adapter.BackendChooser;
import dev.troupe.service.ingress.adapter.ExternalNames;
import dev.troupe.service.ingress.adapter.IngressLoop;
import dev.troupe.service.ingress.adapter.IngressPort;
import dev.troupe.service.ingress.adapter.ServerOptions;
import dev.troupe.service.ingress.plan.BackendTable;
import dev.troupe.service.proxy.RouteEngine;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.KeyCertOptions;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on the ports that Gateways have on this node. One thread calls its methods. */
public final class GatewayServer {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayServer.class);
    private final IngressSettings settings;
    private final GatewayCertificates certificates;
    private final TakenPorts taken;
    private final Runnable opened;
    private final RouteEngine engine;
    private final Vertx vertx;
    private final List<IngressLoop> loops;
    private final Map<Endpoint, IngressPort> ports = new HashMap<>();
    /** The Secrets that Vert.x has for a port; it keeps what it has once selected for a name. */
    private final Map<Endpoint, Map<String, List<StoredObject>>> loaded = new HashMap<>();

    private volatile Map<Integer, PortRoutes> tables = Map.of();

    private record Endpoint(String address, int port, boolean secure, String claim) {}

    /** @param opened runs on any thread when a port has been opened */
    public GatewayServer(
            IngressSettings settings,
            BackendTable backends,
            GatewayCertificates certificates,
            ChallengeAnswers challenges,
            TakenPorts taken,
            Runnable opened) {
        this.settings = settings;
        this.certificates = certificates;
        this.taken = taken;
        this.opened = opened;
        // No route leads to an external name, so none is resolved.
        BackendChooser chooser = new BackendChooser(
                backends,
                new ExternalNames(name -> List.of(), () -> address -> Optional.of("is not served"), Runnable::run));
        this.engine = new RouteEngine(settings, chooser, secret -> Optional.empty());
        FirstRequestGuard guard = new FirstRequestGuard(settings);
        this.vertx = engine.startLoops(guard);
        this.loops = IngressLoop.all((VertxInternal) vertx, settings, relay -> request -> {
            guard.begun(request);
            if (tables.get(request.localAddress().port()) instanceof PortRoutes routes) {
                challenges
                        .before(passed -> engine.handle(passed, routes, relay))
                        .handle(request);
            } else {
                request.connection().close();
            }
        });
    }

    /**
     * Serves these ports on these addresses, and no others. Connections of ports that stay are not disturbed.
     *
     * @return the ports that are open on all addresses by now
     */
    public SortedSet<Integer> serve(Map<Integer, PortRoutes> wanted, Collection<String> addresses) {
        // First, because a port may have passed to another Gateway, which must not get its connections.
        ports.entrySet().removeIf(entry -> {
            Endpoint endpoint = entry.getKey();
            boolean stays = addresses.contains(endpoint.address())
                    && wanted.get(endpoint.port()) instanceof PortRoutes routes
                    && routes.claim().equals(endpoint.claim());
            if (!stays) {
                entry.getValue().rest();
                loaded.remove(endpoint);
            }
            return !stays;
        });
        if (!wanted.equals(tables)) {
            List<Found> rules =
                    wanted.values().stream().flatMap(PortRoutes::rules).toList();
            Set<RouteName> names = rules.stream().map(Found::route).collect(Collectors.toSet());
            engine.metrics().forget(route -> !names.contains(route));
            engine.metrics().serve(rules.stream());
        }
        tables = wanted;
        SortedSet<Integer> open = new TreeSet<>(addresses.isEmpty() ? Set.of() : wanted.keySet());
        wanted.forEach((number, routes) -> {
            for (String address : addresses) {
                Endpoint endpoint = new Endpoint(address, number, routes.secure(), routes.claim());
                HttpServer server = ports.computeIfAbsent(endpoint, this::open).server();
                if (server == null) {
                    open.remove(number);
                } else if (routes.secure()) {
                    renew(endpoint, server, routes.certificates());
                }
            }
        });
        return open;
    }

    private IngressPort open(Endpoint endpoint) {
        IngressPort port = new IngressPort("Gateway", vertx, loops, options(endpoint), taken, opened);
        port.open();
        return port;
    }

    private void renew(Endpoint endpoint, HttpServer server, Map<String, List<StoredObject>> secrets) {
        if (!secrets.equals(loaded.put(endpoint, secrets))) {
            server.updateSSLOptions(options(endpoint).getSslOptions(), true)
                    .onFailure(
                            failure -> LOG.warn("cannot renew the certificates of port {}", endpoint.port(), failure));
        }
    }

    private HttpServerOptions options(Endpoint endpoint) {
        HttpServerOptions options = ServerOptions.options(endpoint.address()).setPort(endpoint.port());
        // Clients of gRPC speak HTTP/2 without TLS. Vert.x ends it here, so that the rules see each request.
        return endpoint.secure()
                ? ServerOptions.secure(options, settings, new Keys(endpoint.port()))
                : options.setHttp2ClearTextEnabled(true);
    }

    /** Closes every connection, and ends the threads. */
    public void stop() {
        ports.values().forEach(IngressPort::rest);
        engine.metrics().forget(_ -> true);
        vertx.close().onFailure(failure -> LOG.warn("cannot stop the proxy for Gateways", failure));
    }

    /** Selects the certificate of a connection. */
    private final class Keys implements KeyCertOptions {
        private final int port;

        Keys(int port) {
            this.port = port;
        }

        @Override
        public KeyCertOptions copy() {
            return this;
        }

        @Override
        public @Nullable KeyManagerFactory getKeyManagerFactory(Vertx unused) {
            return forName("");
        }

        @Override
        public Function<String, @Nullable KeyManagerFactory> keyManagerFactoryMapper(Vertx unused) {
            return name -> forName(name.toLowerCase(Locale.ROOT));
        }

        private @Nullable KeyManagerFactory forName(String name) {
            return tables.get(port) instanceof PortRoutes routes
                    ? certificates.choose(routes.certificates(name), name)
                    : null;
        }
    }
}
