package dev.troupe.server;

import com.typesafe.config.Config;
import dev.troupe.admission.AdmissionChain;
import dev.troupe.admission.AuditAnnotations;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.ApiServer;
import dev.troupe.apiserver.ApiServerPorts;
import dev.troupe.apiserver.ApiServerSettings;
import dev.troupe.authentication.Tokens;
import dev.troupe.authentication.oidc.AuthenticationFile;
import dev.troupe.cluster.membership.ApiVirtualIp;
import dev.troupe.cluster.membership.ClusterFormation;
import dev.troupe.controller.CountingClient;
import dev.troupe.host.process.ElasticDeadline;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.persistence.Persistence;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DataDirectory;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.node.NodeLeaseService;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.rbac.ComponentAuthorizer;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.ObjectSharding;
import dev.troupe.resource.custom.CustomKinds;
import dev.troupe.resource.event.ObjectEventRecorder;
import dev.troupe.resource.quota.QuotaCharges;
import dev.troupe.resource.quota.QuotaClient;
import dev.troupe.server.jvm.CollectorPriority;
import dev.troupe.server.jvm.OldGeneration;
import dev.troupe.server.settings.NodeConfig;
import dev.troupe.server.settings.NodeFile;
import dev.troupe.server.settings.ServiceNetworkConfig;
import dev.troupe.serviceaccount.ServiceAccountTokens;
import dev.troupe.serviceaccount.TokenRequests;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.pekko.Done;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One control node of a cluster, completely in this JVM; or a node that only runs pods, see {@link WorkerServer}. */
public final class NodeServer {
    private static final Logger LOG = LoggerFactory.getLogger(NodeServer.class);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);

    private final ActorSystem<Void> system;
    private final int port;

    private NodeServer(ActorSystem<Void> system, int port) {
        this.system = system;
        this.port = port;
    }

    /** The port of the API. */
    public int port() {
        return port;
    }

    /** Stops all parts of the node in order; containers keep running. */
    public void stop() throws InterruptedException, ExecutionException, TimeoutException {
        CompletionStage<Done> stopped = CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());
        ElasticDeadline.after(STOP_TIMEOUT).await(stopped.toCompletableFuture());
    }

    /**
     * Starts a node of either kind; it then runs until the JVM is asked to stop.
     *
     * @param config the whole configuration; its {@code pekko.cluster.roles} determine the kind
     * @throws Exception if a part cannot be started; the JVM should end then
     */
    public static void run(Config config, SharedCertificate database) throws Exception {
        CollectorPriority.raise();
        OldGeneration.keepSmall();
        if (config.getStringList("pekko.cluster.roles").contains(ClusterFormation.CONTROL_ROLE)) {
            start(config, database);
        } else {
            WorkerServer.start(config);
        }
    }

    /**
     * Starts a control node; returns when the API serves. The node then runs until the JVM is asked to stop.
     *
     * @param configured the whole configuration
     * @throws Exception if a part cannot be started; the JVM should end then
     */
    public static NodeServer start(Config configured) throws Exception {
        return start(configured, SharedCertificate.NONE);
    }

    private static NodeServer start(Config configured, SharedCertificate database) throws Exception {
        Config config = NodeFile.withSecretsKey(configured);
        AtomicReference<ActorSystem<?>> created = new AtomicReference<>();
        try {
            return start(config, database, created::set);
        } catch (Exception | Error failure) {
            if (created.get() != null) {
                ControlNodeStop.awaitShutdown(created.get());
            }
            throw failure;
        }
    }

    private static NodeServer start(Config config, SharedCertificate database, Consumer<ActorSystem<?>> created)
            throws Exception {
        InstantSource clock = InstantSource.system();
        Tokens users = users(config, clock);
        NodeConfig node = NodeFolders.close(config);
        String shared = sharedAddress(config);
        NodeJoinSetup joining = NodeJoinSetup.of(config, node);
        ControlCertificates certificates = ControlCertificates.of(config, node, joining, database, clock);
        CompletableFuture<ControlCertificates.Shown> opening = CompletableFuture.supplyAsync(certificates::open);
        CompletableFuture<NodeRuntime> starting = CompletableFuture.supplyAsync(() -> NodeRuntime.start(node, config));
        awaitKey(node, opening);
        ActorSystem<Void> system = actorSystem(config, created);
        Persistence persistence = persistence(system);
        ChangeFeed feed = persistence.feed();
        Kinds kinds = CustomKinds.with(feed);
        LocalNodeLease lease = new LocalNodeLease(System::nanoTime);
        CompletableFuture<Controller.Context> context = new CompletableFuture<>();
        CompletableFuture<ResourceMetrics> metrics = new CompletableFuture<>();
        ServiceNetworkConfig ranges = ServiceNetworkConfig.from(config);
        AccessControl control = AccessControl.of(config, users, feed, clock);
        ObjectSharding entities = shard(system, kinds, ranges, control.roles(), context, metrics, lease, clock);
        QuotaCharges quotas = new QuotaCharges(system, clock);
        ObjectClient objects = objects(entities, control.accounts(), feed, kinds, quotas);
        ComponentAuthorizer access = new ComponentAuthorizer(control.roles(), feed, clock);
        EventRecorder events = new ObjectEventRecorder(access.check(objects, EventRecorder.NONE), clock, node.name());
        HookTable hooks = AdmissionChain.hooks(objects, feed, kinds, control.authorizer());
        context.complete(access.context(admitted(config, kinds, objects, feed, hooks, clock), events));
        ControlCertificates.Shown own = StartStep.await(opening); // others would refuse an expired certificate
        ClusterFormation member = ClusterFormation.join(system, node.name(), persistence);
        NodeLeaseService leases = NodeLeaseSetup.start(system, config, node.name(), lease, context.join());
        ClusterSingletons services =
                ClusterSingletons.start(system, config, entities, context.join(), kinds, quotas, control, own.pki());
        createDefaults(objects, feed, ranges, joining, access, clock);
        member.admitOthers();
        NodeRuntime nodeRuntime = StartStep.await(starting);
        KubeletServer endpoint = nodeRuntime.startEndpoint(own.link(), control.reviews(node), feed, clock);
        NodeAgentHandle agent = startAgent(system, nodeRuntime, access, node, context.join(), lease);
        ApiServerPorts ports = new ApiServerPorts(
                kinds,
                own.pki(),
                control.tokens(),
                control.accounts().documents(),
                objects,
                feed,
                control.roles(),
                hooks,
                persistence.history(),
                nodeRuntime.access(feed),
                own.link(),
                joining.admission(own.pki(), objects, feed, events, clock),
                leases,
                NodeHealthChecks.of(persistence, objects, lease, nodeRuntime, agent, services),
                control.cipher(),
                clock);
        ApiServer api = serve(system, settings(config, node), ports, metrics);
        ControlNodeStop.install(system, api, endpoint, node.downFile(), member::leave);
        certificates.keep(system, feed);
        ApiVirtualIp.start(system, shared, node.address(), lease, () -> api.drain(shared));
        services.founded().thenRun(() -> report(node, feed, agent));
        return new NodeServer(system, api.port());
    }

    /** The address that the control nodes share; removes it from this machine if an earlier run has left it there. */
    private static String sharedAddress(Config config) {
        String shared = config.getString("troupe.cluster.shared-address");
        ApiVirtualIp.clear(shared);
        return shared;
    }

    /** Starts the API server, through which the controllers learn what the nodes have measured. */
    private static ApiServer serve(
            ActorSystem<?> system,
            ApiServerSettings settings,
            ApiServerPorts ports,
            CompletableFuture<ResourceMetrics> metrics)
            throws InterruptedException, TimeoutException {
        ApiServer api = StartStep.await(
                StartStep.run(() -> ApiServer.start(settings, ports)).toCompletableFuture());
        metrics.complete(api.metrics());
        system.systemActorOf(
                Behaviors.supervise(api.apiServiceChecks()).onFailure(BackOff.USUAL.restart()),
                "api-service-checks",
                Props.empty());
        return api;
    }

    /** Meanwhile creates the files of a new embedded database, which a failed start must not leave incomplete. */
    private static ActorSystem<Void> actorSystem(Config config, Consumer<ActorSystem<?>> created)
            throws InterruptedException, TimeoutException {
        PersistenceSettings database = PersistenceSettings.from(config);
        ActorSystem<Void> system;
        Future<Void> files;
        try (ExecutorService beside = Executors.newVirtualThreadPerTaskExecutor()) {
            files = beside.submit(() -> {
                if (database.isEmbedded()) {
                    DataDirectory.prepare(database.embedded());
                }
                return null;
            });
            system = ActorSystem.create(Behaviors.empty(), "troupe", NodeLeaseSetup.withRole(config));
            created.accept(system);
        }
        StartStep.await(files);
        return system;
    }

    private static Persistence persistence(ActorSystem<?> system) {
        Persistence persistence = Persistence.get(system);
        LOG.info("journal loaded up to revision {}", persistence.feed().head());
        return persistence;
    }

    /** Secrets are encrypted with the CA's key. */
    private static void awaitKey(NodeConfig node, CompletableFuture<?> opening)
            throws InterruptedException, TimeoutException {
        if (!Files.exists(node.pki().resolve("ca.key"))) {
            StartStep.await(opening);
        }
    }

    /** Writes missing default objects and the first tokens. From then on, the roles in the database limit Troupe's own components. */
    private static void createDefaults(
            ObjectClient objects,
            ChangeFeed feed,
            ServiceNetworkConfig ranges,
            NodeJoinSetup joining,
            ComponentAuthorizer access,
            InstantSource clock)
            throws IOException, InterruptedException, TimeoutException {
        StartStep.repeat(() -> {
            StartStep.await(DefaultObjects.create(objects, feed, ranges, clock)
                    .thenCompose(created -> feed.catchUp())
                    .toCompletableFuture());
            access.rolesExist();
            joining.keepFirstTokens(objects, clock);
        });
    }

    /** The way to the entities, for clients and for the cluster's own parts. */
    private static ObjectClient objects(
            ObjectSharding entities, ServiceAccountTokens accounts, ChangeFeed feed, Kinds kinds, QuotaCharges quotas) {
        return new QuotaClient(new TokenRequests(entities, accounts.issuer()), feed, kinds, quotas);
    }

    private static ApiServerSettings settings(Config config, NodeConfig node) {
        String shared = config.getString("troupe.cluster.shared-address");
        return ApiServerSettings.from(config, shared.isEmpty() ? node.address() : shared);
    }

    /** The users of the file in the settings, if any. */
    static Tokens users(Config config, InstantSource clock) {
        Config api = config.getConfig("troupe.api");
        return AuthenticationFile.of(
                api.getString("authentication-config"), api.getString("service-account-issuer"), clock);
    }

    private static void report(NodeConfig node, ChangeFeed feed, NodeAgentHandle agent) {
        LOG.info(
                "{} serves after {} ms",
                node.name(),
                ManagementFactory.getRuntimeMXBean().getUptime());
        ReadyFile.writeWhenReady(node, feed, agent);
    }

    /** What the agent of this node writes passes admission, as what workers' agents write does. */
    private static NodeAgentHandle startAgent(
            ActorSystem<?> system,
            NodeRuntime nodeRuntime,
            ComponentAuthorizer access,
            NodeConfig node,
            Controller.Context parts,
            LocalNodeLease lease)
            throws Exception {
        ObjectClient objects = access.checkAs(UserInfo.node(node.name()), parts.objects(), parts.events());
        return StartStep.run(
                () -> nodeRuntime.startAgent(system, objects, parts.feed(), parts.events(), lease, parts.clock()));
    }

    /** What controllers write passes admission, as what clients write does. */
    private static ObjectClient admitted(
            Config config, Kinds kinds, ObjectClient objects, ChangeFeed feed, HookTable hooks, InstantSource clock) {
        return new CountingClient(AdmissionChain.before(
                objects,
                feed,
                kinds,
                ApiServerSettings.from(config).admission(),
                hooks,
                new TimeLimit(clock, false),
                AuditAnnotations.NONE));
    }

    private static ObjectSharding shard(
            ActorSystem<?> system,
            Kinds kinds,
            ServiceNetworkConfig ranges,
            RbacIndex roles,
            CompletableFuture<Controller.Context> context,
            CompletableFuture<ResourceMetrics> metrics,
            LocalNodeLease lease,
            InstantSource clock) {
        return ObjectSharding.start(
                system,
                kinds,
                KindRegistry.rules(() -> ranges.desk(context::join), roles),
                KindRegistry.controllers(
                        kinds,
                        nodes -> metrics.thenCompose(answering -> answering.of(nodes)),
                        NodeLeaseSetup.defaultStopAfter(system)),
                context::join,
                Persistence.get(system).journal(),
                lease,
                clock);
    }
}
