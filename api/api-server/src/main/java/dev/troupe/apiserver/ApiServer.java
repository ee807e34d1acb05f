package dev.troupe.apiserver;

import dev.troupe.admission.AuditAnnotations;
import dev.troupe.apiserver.audit.AuditedWrites;
import dev.troupe.apiserver.audit.Auditor;
import dev.troupe.apiserver.audit.WriteAudit;
import dev.troupe.apiserver.flowcontrol.FlowControl;
import dev.troupe.apiserver.limit.Connections;
import dev.troupe.apiserver.limit.RequestLimits;
import dev.troupe.apiserver.limit.WorkerAddresses;
import dev.troupe.authentication.AuthorityWatch;
import dev.troupe.authentication.Tls;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.httpproxy.Http2WritabilityWatchdog;
import dev.troupe.httpserver.Http2Flushes;
import dev.troupe.httpserver.UpgradablePosts;
import dev.troupe.kubeletapi.stream.WebSockets;
import dev.troupe.pki.ClientCertificates;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.protocol.metrics.ResourceMetrics;
import io.vertx.core.AbstractVerticle;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.TrustOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Kubernetes API over HTTPS, HTTP/1.1 and HTTP/2. */
public final class ApiServer {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);
    /** Concurrent requests on one HTTP/2 connection, watches included; clients open another connection for more. */
    private static final int MAX_STREAMS = 250;

    /** The interval at which priority levels lend seats to each other. */
    private static final int LEND_MILLIS = 10_000;

    private final Vertx vertx;
    private final ExecutorService workers;
    private final @Nullable Auditor auditor;
    private final Connections connections;
    private final Duration drain;
    private final ResourceMetrics metrics;
    private final MetricAdapters adapters;
    private final Behavior<ReconcileLoop.Message> apiServices;
    private final int port;

    private ApiServer(
            Vertx vertx,
            ExecutorService workers,
            @Nullable Auditor auditor,
            Connections connections,
            Duration drain,
            ResourceMetrics metrics,
            MetricAdapters adapters,
            Behavior<ReconcileLoop.Message> apiServices,
            int port) {
        this.vertx = vertx;
        this.connections = connections;
        this.drain = drain;
        this.auditor = auditor;
        this.workers = workers;
        this.metrics = metrics;
        this.adapters = adapters;
        this.apiServices = apiServices;
        this.port = port;
    }

    /**
     * Starts to listen; the stage fails if the address is not available.
     *
     * @throws IllegalArgumentException if the audit policy is invalid
     */
    public static CompletionStage<ApiServer> start(ApiServerSettings settings, ApiServerPorts ports) {
        return start(settings, ports, (_, _) -> RegistryApi.NONE);
    }

    /** Starts a server that also serves a registry of images. */
    public static CompletionStage<ApiServer> start(
            ApiServerSettings settings, ApiServerPorts ports, RegistryApi.Factory registry) {
        return start(settings, ports, registry, LimitTiming.DEFAULT);
    }

    static CompletionStage<ApiServer> start(
            ApiServerSettings settings, ApiServerPorts ports, RegistryApi.Factory registry, LimitTiming timing) {
        Auditor auditor =
                Auditor.open(settings.audit(), settings.fullAccessGroups(), ports.roles(), ports.feed(), ports.clock());
        Connections connections = new Connections(settings.limits(), new WorkerAddresses(ports.feed()), timing.clock());
        RequestLimits limits = new RequestLimits(settings.limits(), timing.clock());
        FlowControl flows =
                new FlowControl(ports.feed(), limits, settings.limits().requests(), System::nanoTime);
        Vertx vertx = EventLoops.start(settings.eventLoops(), connections);
        vertx.setPeriodic(LEND_MILLIS, timer -> flows.lend());
        vertx.setPeriodic(timing.sweep().toMillis(), timer -> {
            connections.sweep();
            limits.sweep();
        });
        ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
        Wiring wiring = new Wiring(
                settings, ports, auditor == null ? AuditAnnotations.NONE : auditor, workers, vertx, registry);
        ClientCertificates certificates = wiring.certificates();
        HttpServerOptions options = options(settings, ports, certificates);
        AuthorityWatch authorities = new AuthorityWatch(certificates, wiring.revoked());
        AtomicInteger port = new AtomicInteger();
        return vertx.deployVerticle(
                        () -> new Listener(
                                options, wiring.handler(connections, flows, auditor), connections, authorities, port),
                        new DeploymentOptions().setInstances(settings.eventLoops()))
                .map(deployed -> {
                    LOG.info(
                            "API on https://{}:{}, TLS by {}, sockets by {}",
                            settings.host(),
                            port.get(),
                            Tls.isNative(settings.nativeTls()) ? "BoringSSL" : "the JDK",
                            EventLoops.fastest().name());
                    return new ApiServer(
                            vertx,
                            workers,
                            auditor,
                            connections,
                            timing.drain(),
                            wiring.metrics(),
                            wiring.adapters(),
                            wiring.apiServices(workers::isShutdown),
                            port.get());
                })
                .onFailure(failure -> {
                    vertx.close();
                    if (auditor != null) {
                        auditor.close();
                    }
                })
                .toCompletionStage();
    }

    private static HttpServerOptions options(
            ApiServerSettings settings, ApiServerPorts ports, ClientCertificates certificates) {
        HttpServerOptions options = new HttpServerOptions();
        Pki pki = ports.pki();
        Tls.showWithIssuers(options, pki.serverFile(), pki::issuers, settings.nativeTls());
        return WebSockets.allow(options)
                .setHost(settings.host())
                // Verticles share a free port only if they request the same negative number.
                .setPort(settings.port() == 0 ? -1 : settings.port())
                .setUseAlpn(true)
                // The health checks of load balancers often speak HTTP/1.0, and Vert.x refuses versions that are not
                // listed here.
                .setAlpnVersions(List.of(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_0))
                .setTrustOptions(TrustOptions.wrap(certificates.handshake()))
                .setClientAuth(ClientAuth.REQUEST)
                // Vert.x would give a slow client less time for its handshake than the limit of a first request does.
                .setSslHandshakeTimeout(Math.max(
                        options.getSslHandshakeTimeout(),
                        settings.limits().firstRequest().toSeconds()))
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setHandle100ContinueAutomatically(true)
                .setMaxInitialLineLength(settings.maxHeadBytes())
                .setMaxHeaderSize(settings.maxHeadBytes())
                .setInitialSettings(new Http2Settings()
                        .setMaxConcurrentStreams(MAX_STREAMS)
                        .setMaxHeaderListSize(settings.maxHeadBytes()));
    }

    /** The port on which it listens. */
    public int port() {
        return port;
    }

    /** The usage of all nodes, for the controllers of this JVM. */
    public ResourceMetrics metrics() {
        return metrics;
    }

    public WriteAudit audit() {
        return auditor == null ? (request, _, objects) -> objects.write(request) : new AuditedWrites(auditor);
    }

    /** Custom and external metrics, for the controllers of this JVM. */
    public MetricAdapters adapters() {
        return adapters;
    }

    /**
     * The controller that registers this server's groups as APIServices, and checks those of other API servers. Start it
     * when the cluster accepts writes.
     */
    public Behavior<ReconcileLoop.Message> apiServiceChecks() {
        return apiServices;
    }

    /**
     * Closes the connections to an address that this machine is about to lose, after the responses to their requests in
     * progress. Otherwise their clients would wait for responses that cannot be sent.
     */
    public CompletionStage<Void> drain(String localAddress) {
        return connections.drain(localAddress, drain);
    }

    /** Closes every connection, watches included, and writes the last events of the audit log. */
    public CompletionStage<Void> stop() {
        workers.shutdown();
        CompletionStage<Void> closed = vertx.close().toCompletionStage();
        return auditor == null ? closed : closed.whenCompleteAsync((done, failure) -> auditor.close());
    }

    /** The server of one event loop, which handles a part of the connections. */
    private static final class Listener extends AbstractVerticle {
        private final HttpServerOptions options;
        private final ApiHandler handler;
        private final Connections connections;
        private final AuthorityWatch authorities;
        private final AtomicInteger port;

        Listener(
                HttpServerOptions options,
                ApiHandler handler,
                Connections connections,
                AuthorityWatch authorities,
                AtomicInteger port) {
            this.authorities = authorities;
            this.options = options;
            this.handler = handler;
            this.connections = connections;
            this.port = port;
        }

        @Override
        public void start(Promise<Void> started) {
            Future<HttpServer> listening = vertx.createHttpServer(options)
                    .connectionHandler(connection -> {
                        UpgradablePosts.install(connection);
                        Http2Flushes.consolidate(connection);
                        Http2WritabilityWatchdog.watch(connection);
                        connections.follow(connection);
                    })
                    .requestHandler(handler::handle)
                    .exceptionHandler(failure -> LOG.debug("connection failed", failure))
                    .listen(EventLoops.address(options));
            listening
                    .<Void>map(server -> {
                        port.set(server.actualPort());
                        authorities.follow(vertx, server, options);
                        return null;
                    })
                    .onComplete(started);
        }
    }
}
