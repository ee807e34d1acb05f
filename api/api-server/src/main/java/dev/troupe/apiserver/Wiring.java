package dev.troupe.apiserver;

import dev.troupe.admission.AdmissionChain;
import dev.troupe.admission.AuditAnnotations;
import dev.troupe.admission.NodeRestriction;
import dev.troupe.admission.dynamic.ConnectAdmission;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.Authority;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.api.openapi.OpenApiDocuments;
import dev.troupe.apiserver.aggregation.AggregatedMetrics;
import dev.troupe.apiserver.aggregation.Aggregator;
import dev.troupe.apiserver.aggregation.ApiServiceChecks;
import dev.troupe.apiserver.aggregation.RemoteGroups;
import dev.troupe.apiserver.audit.Auditor;
import dev.troupe.apiserver.discovery.NonResourceRoutes;
import dev.troupe.apiserver.eviction.EvictionClient;
import dev.troupe.apiserver.flowcontrol.FlowControl;
import dev.troupe.apiserver.health.ComponentStatusVerb;
import dev.troupe.apiserver.health.HealthHandler;
import dev.troupe.apiserver.join.JoinEndpoint;
import dev.troupe.apiserver.limit.Connections;
import dev.troupe.apiserver.monitoring.VolumeCopyMetrics;
import dev.troupe.apiserver.monitoring.VolumePoolMetrics;
import dev.troupe.apiserver.node.LogTails;
import dev.troupe.apiserver.node.NodeClients;
import dev.troupe.apiserver.node.PastUsages;
import dev.troupe.apiserver.proxy.ProxyTargets;
import dev.troupe.apiserver.proxy.ProxyVerb;
import dev.troupe.apiserver.render.Renderers;
import dev.troupe.apiserver.resource.ResourceRegistry;
import dev.troupe.apiserver.resourcemetrics.MetricsVerb;
import dev.troupe.apiserver.review.Review;
import dev.troupe.apiserver.review.ReviewVerb;
import dev.troupe.apiserver.review.Reviews;
import dev.troupe.apiserver.table.TablePrinters;
import dev.troupe.apiserver.verb.BindingVerb;
import dev.troupe.apiserver.verb.ConnectVerb;
import dev.troupe.apiserver.verb.CreateVerb;
import dev.troupe.apiserver.verb.DeleteCollectionVerb;
import dev.troupe.apiserver.verb.DeleteVerb;
import dev.troupe.apiserver.verb.GetVerb;
import dev.troupe.apiserver.verb.ListVerb;
import dev.troupe.apiserver.verb.LogVerb;
import dev.troupe.apiserver.verb.OldRevisions;
import dev.troupe.apiserver.verb.PatchVerb;
import dev.troupe.apiserver.verb.ScaleVerb;
import dev.troupe.apiserver.verb.StreamVerb;
import dev.troupe.apiserver.verb.TokenVerb;
import dev.troupe.apiserver.verb.UpdateVerb;
import dev.troupe.apiserver.verb.Verb;
import dev.troupe.apiserver.verb.VerbDependencies;
import dev.troupe.apiserver.verb.VerbTable;
import dev.troupe.apiserver.watch.WatchSettings;
import dev.troupe.apiserver.watch.WatchVerb;
import dev.troupe.apiserver.worker.WorkerActionRequests;
import dev.troupe.apiserver.worker.WorkerApi;
import dev.troupe.authentication.Authenticator;
import dev.troupe.authentication.RevokedCertificates;
import dev.troupe.authentication.Tokens;
import dev.troupe.authorization.Authorizer;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.kubeletapi.stream.PodStreams;
import dev.troupe.pki.ClientCertificates;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.protocol.metrics.ResourceMetrics;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/** Creates and connects the parts of the server, once for all event loops. */
final class Wiring {
    private final ApiServerSettings settings;
    private final ApiServerPorts ports;
    private final Authorizer authorizer;
    private final ResourceRegistry resources;
    private final VerbDependencies dependencies;
    private final VerbTable verbs = new VerbTable();
    private final NonResourceRoutes paths;
    private final WorkerApi workerApi;
    private final RevokedCertificates revoked;
    private final ResourceMetrics metrics;
    private final Aggregator aggregator;
    private final HistoryApi history;
    private final RegistryApi registry;
    private final Loopback loopback;
    private final ClientCertificates certificates;
    private final RemoteGroups remoteGroups = new RemoteGroups();

    Wiring(
            ApiServerSettings settings,
            ApiServerPorts ports,
            AuditAnnotations annotations,
            Executor workers,
            Vertx vertx,
            RegistryApi.Factory images) {
        this.settings = settings;
        this.ports = ports;
        this.revoked = new RevokedCertificates(ports.feed());
        this.certificates = new ClientCertificates(ports.pki().trusted(), ports.clock());
        this.loopback = new Loopback(settings.host(), ports, () -> authenticator(ports.tokens()));
        this.authorizer = new Authorizer(settings.fullAccessGroups(), ports.feed(), ports.roles());
        AdmissionChain admission = AdmissionChain.before(
                new EvictionClient(ports.objects(), ports.feed()),
                ports.feed(),
                ports.kinds(),
                settings.admission(),
                ports.hooks(),
                new TimeLimit(ports.clock(), true),
                annotations);
        this.dependencies = new VerbDependencies(
                new NodeRestriction(admission, ports.feed(), ports.admission(), ports.roles()),
                ports.feed(),
                ports.history(),
                new OldRevisions(ports.feed(), authorizer, ports.clock()),
                new ObjectDecoder(),
                new Renderers(new TablePrinters(), ports.clock(), ports.leases()),
                ports.clock(),
                workers);
        List<Review> reviews = Reviews.all(authorizer, ports.tokens());
        this.resources = resources(reviews);
        String address = Authority.of(
                settings.advertisedHost().isEmpty() ? settings.host() : settings.advertisedHost(), settings.port());
        this.paths = new NonResourceRoutes(
                new HealthHandler(ports.checks()),
                resources,
                OpenApiDocuments.builtIn(),
                address,
                ports.issuer(),
                remoteGroups);
        this.workerApi = new WorkerApi(
                ports.feed(),
                ports.history(),
                ports.leases(),
                ports.admission(),
                settings.port(),
                settings.watchQueueEvents(),
                workers);
        this.aggregator = new Aggregator(vertx, ports.feed(), resources, ports.cipher(), settings.nativeTls());
        addObjects();
        addSubresources();
        NodeClients clients = new NodeClients(vertx, ports.link(), ports.clock());
        this.history = history(clients, address);
        this.registry = images.create(authorizer, dependencies.objects());
        addStreams(vertx, clients, admission.connections());
        this.metrics = clients.metrics(ports.nodes(), ports.feed());
        addUnstored(reviews);
    }

    private void addUnstored(List<Review> reviews) {
        for (KindDefinition kind : List.of(MetricsVerb.ofNodes(), MetricsVerb.ofPods())) {
            verbs.putUnstored(kind.resource(), new MetricsVerb(dependencies, (nodes, _) -> metrics.of(nodes), kind));
        }
        verbs.putUnstored(ComponentStatusVerb.kind().resource(), new ComponentStatusVerb(dependencies, ports.checks()));
        for (Review review : reviews) {
            verbs.putUnstored(review.kind().resource(), new ReviewVerb(review));
        }
    }

    private ResourceRegistry resources(List<Review> reviews) {
        List<KindDefinition> createOnly = new ArrayList<>();
        reviews.forEach(review -> createOnly.add(review.kind()));
        createOnly.add(BindingVerb.bindings());
        List<KindDefinition> readOnly = new ArrayList<>(MetricsVerb.inAllVersions());
        readOnly.add(ComponentStatusVerb.kind());
        return new ResourceRegistry(
                ports.kinds(), createOnly, readOnly, ports.hooks().conversions(), ports.feed());
    }

    private HistoryApi history(NodeClients clients, String address) {
        LogTails logs = clients.logTails(ports.nodes(), ports.feed());
        PastUsages usages = clients.pastUsages(ports.nodes(), ports.feed());
        return ports.historyApi()
                .create(new HistoryApi.ServerParts(
                        ports, authorizer, dependencies, watches(), logs, loopback, usages, address));
    }

    private Authenticator authenticator(Tokens tokens) {
        return new Authenticator(certificates, revoked, tokens, ports.clock());
    }

    private WatchSettings watches() {
        return new WatchSettings(settings.bookmarkSeconds(), settings.minWatchSeconds(), settings.watchQueueEvents());
    }

    private void addObjects() {
        ListVerb lists = new ListVerb(dependencies);
        verbs.put("", "get", new GetVerb(dependencies))
                .put("", "list", lists)
                .put("", "watch", new WatchVerb(dependencies, watches()))
                .put("", "create", new CreateVerb(dependencies))
                .put("", "update", new UpdateVerb(dependencies, authorizer))
                .put("", "patch", new PatchVerb(dependencies, authorizer))
                .put("", "delete", new DeleteVerb(dependencies, authorizer, ports.objects()))
                .put("", "deletecollection", new DeleteCollectionVerb(dependencies, lists));
    }

    private void addSubresources() {
        for (String part : List.of("status", "approval", "ephemeralcontainers", "resize")) {
            verbs.put(part, "get", new GetVerb(dependencies))
                    .put(part, "update", new UpdateVerb(dependencies, authorizer))
                    .put(part, "patch", new PatchVerb(dependencies, authorizer));
        }
        for (String verb : List.of("get", "update", "patch")) {
            verbs.put("scale", verb, new ScaleVerb(dependencies));
        }
        verbs.put("finalize", "update", new UpdateVerb(dependencies, authorizer));
        verbs.put("token", "create", new TokenVerb(dependencies));
        verbs.put("binding", "create", BindingVerb.binding(dependencies));
        verbs.put("eviction", "create", BindingVerb.eviction(dependencies));
        verbs.putUnstored("bindings", BindingVerb.binding(dependencies));
    }

    private void addStreams(Vertx vertx, NodeClients clients, ConnectAdmission admission) {
        PodStreams streams = clients.streams(ports.nodes(), ports.feed());
        Verb exec = new ConnectVerb(admission, StreamVerb.exec(streams, authorizer));
        Verb attach = new ConnectVerb(admission, StreamVerb.attach(streams, authorizer));
        Verb portForward = new ConnectVerb(admission, StreamVerb.portForward(streams, authorizer));
        for (String verb : List.of("get", "create")) {
            verbs.put("exec", verb, exec).put("attach", verb, attach).put("portforward", verb, portForward);
        }
        verbs.put("log", "get", new LogVerb(streams, ports.clock()));
        Verb proxy = new ConnectVerb(
                admission,
                new ProxyVerb(
                        new ProxyTargets(ports.feed()),
                        authorizer,
                        new ReverseProxy(vertx, ProxyVerb.PROXY_SETTINGS),
                        clients.relay(ProxyVerb.PROXY_SETTINGS)));
        for (String verb : List.of("get", "create", "update", "patch", "delete")) {
            verbs.put(RequestInfo.PROXY, verb, proxy);
        }
    }

    ResourceMetrics metrics() {
        return metrics;
    }

    MetricAdapters adapters() {
        return new AggregatedMetrics(aggregator, authorizer, dependencies.workers());
    }

    /** @param stopped whether this API server has stopped */
    Behavior<ReconcileLoop.Message> apiServices(BooleanSupplier stopped) {
        Controller.Context context =
                new Controller.Context(ports.objects(), ports.feed(), EventRecorder.NONE, ports.clock());
        return ApiServiceChecks.create(aggregator, remoteGroups, resources, context, stopped);
    }

    /** Creates the handler for one event loop. */
    ApiHandler handler(Connections connections, FlowControl flows, @Nullable Auditor auditor) {
        return new ApiHandler(
                authenticator(loopback.or(ports.tokens())),
                authorizer,
                resources,
                verbs,
                paths,
                aggregator,
                remoteGroups,
                history,
                registry,
                new JoinEndpoint(ports.admission(), dependencies.workers()),
                workerApi,
                new WorkerActionRequests(ports.simulatedWorkers(), dependencies.workers()),
                dependencies.workers(),
                settings.maxBodyBytes(),
                connections,
                flows,
                () -> Stream.of(
                                flows.metrics(),
                                VolumePoolMetrics.of(ports.feed()),
                                VolumeCopyMetrics.of(ports.feed(), ports.clock().instant()))
                        .flatMap(List::stream)
                        .toList(),
                auditor);
    }

    RevokedCertificates revoked() {
        return revoked;
    }

    ClientCertificates certificates() {
        return certificates;
    }
}
