package dev.troupe.service.ingress.adapter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.routes.Found;
import dev.troupe.routes.RouteRequest;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.certificate.adapter.ChallengeAnswers;
import dev.troupe.service.ingress.IngressSettings;
import dev.troupe.service.ingress.plan.RoutingTable;
import dev.troupe.service.proxy.RouteEngine;
import dev.troupe.service.proxy.Routes;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.internal.VertxInternal;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Listens on the node's addresses, with and without TLS. */
public final class IngressServer {
    private static final Logger LOG = LoggerFactory.getLogger(IngressServer.class);

    private final IngressSettings settings;
    private final String address;
    private final CertificateStore certificates;
    private final Vertx vertx;
    private final List<IngressLoop> loops;
    private final TakenPorts taken;
    private final Ports first;

    /** By address, with those of {@link #first}; also read on event loops. */
    private final Map<String, Ports> ports = new ConcurrentHashMap<>();

    private record Ports(IngressPort http, IngressPort https) {}

    /** How many renewals of certificates were requested since the current one began, including itself. */
    private final AtomicInteger renewals = new AtomicInteger();

    /**
     * @param address the node's
     * @param taken receives ports that others use
     * @param pods use some of the ports, see {@link #leave}
     */
    public IngressServer(
            RouteEngine engine,
            String address,
            RoutingTable table,
            CertificateStore certificates,
            ChallengeAnswers challenges,
            TakenPorts taken,
            Map<Integer, String> pods) {
        this.settings = engine.settings();
        this.address = address;
        this.certificates = certificates;
        this.vertx = engine.startLoops();
        this.taken = taken;
        Routes routes = new TableRoutes(table);
        this.loops = IngressLoop.all(
                (VertxInternal) vertx,
                settings,
                relay -> challenges.before(request -> engine.handle(request, routes, relay)));
        this.first = portsAt(address);
        ports.put(address, first);
        leave(pods);
    }

    private final class TableRoutes implements Routes {
        private final RoutingTable table;

        TableRoutes(RoutingTable table) {
            this.table = table;
        }

        @Override
        public @Nullable Found find(String host, RouteRequest request) {
            return table.route(host, request);
        }

        @Override
        public String noMatch() {
            return "no Ingress covers this host and path";
        }

        @Override
        public int publicPort(int local) {
            return local;
        }

        @Override
        public boolean hasTls(String host) {
            return table.hasTls(host);
        }

        @Override
        public boolean names(String host) {
            return table.names(host);
        }

        @Override
        public int localPort(boolean tls) {
            return (tls ? first.https() : first.http()).number();
        }
    }

    private Ports portsAt(String host) {
        // Servers share a free port only if they request the same negative one.
        HttpServerOptions plain =
                ServerOptions.options(host).setPort(settings.httpPort() == 0 ? -1 : settings.httpPort());
        HttpServerOptions secure =
                secure(ServerOptions.options(host).setPort(settings.httpsPort() == 0 ? -2 : settings.httpsPort()));
        return new Ports(
                new IngressPort("Ingress", vertx, loops, plain, taken, () -> {}),
                new IngressPort("Ingress", vertx, loops, secure, taken, () -> {}));
    }

    /** Sets the node's addresses besides the first one. Ports at new ones open with the next {@link #leave}. */
    public void alsoAt(Collection<String> addresses) {
        ports.forEach((host, open) -> {
            if (!host.equals(address) && !addresses.contains(host)) {
                ports.remove(host);
                open.http().rest();
                open.https().rest();
            }
        });
        addresses.forEach(host -> ports.computeIfAbsent(host, this::portsAt));
    }

    private Stream<IngressPort> allPorts() {
        return ports.values().stream().flatMap(open -> Stream.of(open.http(), open.https()));
    }

    private HttpServerOptions options() {
        return ServerOptions.options(address);
    }

    private HttpServerOptions secure(HttpServerOptions options) {
        return ServerOptions.secure(options, settings, certificates);
    }

    /**
     * Leaves ports to pods with {@code hostNetwork}, and opens the others.
     *
     * @param wanted the pods' names by port number
     */
    public void leave(Map<Integer, String> wanted) {
        for (Ports open : ports.values()) {
            leave(open.http(), wanted.get(settings.httpPort()));
            leave(open.https(), wanted.get(settings.httpsPort()));
        }
    }

    /** Closes the ports, until {@link #leave} opens them again: there is no Ingress. */
    public void rest() {
        allPorts().forEach(IngressPort::rest);
    }

    private static void leave(IngressPort port, @Nullable String pod) {
        if (pod == null) {
            port.open();
        } else {
            port.leaveTo(pod);
        }
    }

    /** The port for HTTPS, 0 while it is not open. */
    public int httpsPort() {
        return first.https().number();
    }

    /**
     * Adds or updates a Secret with a certificate.
     *
     * @param name {@code namespace/name}
     * @throws GeneralSecurityException with the reason if it is invalid; then nothing has changed
     */
    public void putCertificate(String name, JsonNode secret) throws GeneralSecurityException {
        certificates.put(name, secret);
    }

    /** No Ingress names the Secret any more, or it was deleted. */
    public void removeCertificate(String name) {
        certificates.remove(name);
    }

    /** Makes new connections use the current certificates, after a moment. */
    public void renewCertificates() {
        if (renewals.getAndIncrement() == 0) {
            renew();
        }
    }

    /** One at a time, then once more for all requests since: Vert.x would nest them on its stack. */
    private void renew() {
        int asked = renewals.get();
        Future<?> renewed = Future.join(ports.values().stream()
                .flatMap(open -> Stream.ofNullable(open.https().server()))
                .map(server -> server.updateSSLOptions(secure(options()).getSslOptions(), true))
                .toList());
        renewed.onFailure(failure -> LOG.warn("cannot renew the certificates of Ingresses", failure))
                .onComplete(done -> {
                    if (!renewals.compareAndSet(asked, 0)) {
                        vertx.runOnContext(again -> renew());
                    }
                });
    }

    /** Closes every connection. */
    public CompletionStage<Void> stop() {
        return Future.join(allPorts().map(IngressPort::close).toList())
                .eventually(vertx::close)
                .<Void>mapEmpty()
                .toCompletionStage();
    }
}
