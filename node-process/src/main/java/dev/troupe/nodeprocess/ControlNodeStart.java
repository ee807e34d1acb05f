package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.addons.AddOns;
import dev.troupe.api.Authority;
import dev.troupe.api.Kinds;
import dev.troupe.apiserver.ApiServer;
import dev.troupe.apiserver.ApiServerPorts;
import dev.troupe.apiserver.ApiServerSettings;
import dev.troupe.authentication.Tokens;
import dev.troupe.backup.BackupKey;
import dev.troupe.backup.BackupSettings;
import dev.troupe.backup.Backups;
import dev.troupe.backup.VolumeArchives;
import dev.troupe.certificates.rotation.BackupKeyCheck;
import dev.troupe.certificates.rotation.CaRotationAgent;
import dev.troupe.certificates.rotation.ControlCaRotation;
import dev.troupe.certificates.rotation.SecretKeyRenewal;
import dev.troupe.cluster.bootstrap.ExpectedJournal;
import dev.troupe.cluster.failover.Failover;
import dev.troupe.cluster.join.JoiningSettings;
import dev.troupe.cluster.join.MoveAnnouncement;
import dev.troupe.cluster.membership.ApiVirtualIp;
import dev.troupe.cluster.membership.ClusterFormation;
import dev.troupe.cluster.membership.MemberVersions;
import dev.troupe.cluster.succession.FormerControlNodes;
import dev.troupe.cluster.succession.Succession;
import dev.troupe.cluster.succession.SuccessorCheck;
import dev.troupe.controllermanager.ClusterSingletons;
import dev.troupe.history.HistoryRoutes;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.nodeprocess.jvm.MailboxMetrics;
import dev.troupe.nodeprocess.settings.EndpointSettings;
import dev.troupe.nodeprocess.settings.FollowedNetwork;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.pki.Pki;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.JournalIdentity;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.adapter.LinkAnnouncer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of a control node, in stages. Their order matters:
 *
 * <ol>
 *   <li>The constructor reads the settings, and removes what an earlier run has left.
 *   <li>A new database, certificates and the container runtime start in the background, each awaited where it is first needed.
 *   <li>The actor system starts, and then the {@link ObjectLayer}.
 *   <li>{@link #joinCluster}: with valid certificates, because the others refuse an expired one.
 *   <li>{@link #startLocalNode}: the agent writes as a node, which needs the default roles.
 *   <li>{@link #serveApi}: last, so that clients meet a complete node.
 *   <li>{@link #keepRunning}: the shared address comes only to a node that serves.
 * </ol>
 */
final class ControlNodeStart {
    private static final Logger LOG = LoggerFactory.getLogger(ControlNodeStart.class);

    private final Config config;
    private final InstantSource clock = InstantSource.system();
    private final Tokens users;
    private final ExpectedJournal journal;
    private final NodeConfig node;

    /** The address of the API that the control nodes share; empty for none. */
    private final String sharedAddress;

    private final FollowedNetwork network;
    private final NodeJoinSetup joining;
    private final BackupSettings backups;
    private final ControlCertificates certificates;
    private final SimulatedMachines workers;

    /** The actor system once it exists, so that a failed start can wait for its shutdown. */
    private @Nullable ActorSystem<?> createdSystem;

    /**
     * This node as a member of the cluster.
     *
     * @param leave for a node that ends without leaving
     */
    private record Member(
            ControlCertificates.Shown certificates,
            Failover failover,
            Runnable leave,
            NodeLeaseSetup leases,
            ClusterSingletons singletons) {}

    /** The parts that run this node's pods. */
    private record LocalNode(NodeRuntime runtime, KubeletServer endpoint, NodeAgentHandle agent) {}

    ControlNodeStart(Config config, SharedCertificate database) throws IOException {
        this.config = config;
        this.users = AccessControl.users(config, clock);
        this.sharedAddress = config.getString("troupe.cluster.shared-address");
        LinkAnnouncer.withdraw(sharedAddress); // a JVM that was killed has left it
        this.journal = ExpectedJournal.open(config);
        this.node = NodeDirectories.close(config);
        this.network = FollowedNetwork.open(config);
        this.joining = NodeJoinSetup.of(config, node);
        this.backups = BackupSettings.from(config);
        this.certificates = ControlCertificates.of(config, node, joining, database, clock);
        this.workers = new SimulatedMachines(config);
    }

    /** Returns when the API serves. */
    NodeServer run() throws Exception {
        NewDatabase database = NewDatabase.begin(PersistenceSettings.from(config));
        try {
            return runStages(database);
        } catch (Exception | Error failure) {
            database.abandon();
            if (createdSystem != null) {
                ControlNodeStop.awaitShutdown(createdSystem);
            }
            throw failure;
        }
    }

    private NodeServer runStages(NewDatabase database) throws Exception {
        CompletableFuture<ControlCertificates.Shown> shown = CompletableFuture.supplyAsync(certificates::open);
        Future<Long> atEndpoint = shown.thenApplyAsync(
                own -> SuccessorCheck.revisionAt(joining.settings().endpoint(), own.pki(), clock),
                Thread::startVirtualThread);
        Future<NodeRuntime> runtime =
                CompletableFuture.supplyAsync(() -> NodeRuntime.startOnControlNode(node, config, network));
        if (!Files.exists(node.pki().resolve("ca.key"))) {
            StartStep.await(shown); // Secrets are encrypted with the CA's key
        }
        ActorSystem<Void> system = startActorSystem();
        Kinds.builtIn(); // is loaded while the database is not ready
        database.await();
        ObjectLayer layer = ObjectLayer.start(system, config, node, journal, network, users, clock);
        Succession succession = new Succession(
                node.successorFile(), layer.feed()::head, () -> ControlNodeStop.stepDown(system, sharedAddress));
        succession.requireNone(StartStep.await(atEndpoint));
        FormerControlNodes formerNodes = new FormerControlNodes(
                node.address(),
                layer.feed(),
                layer.objects(),
                tls(StartStep.await(shown).link()),
                clock);
        Member member = joinCluster(system, layer, StartStep.await(shown));
        LocalNode local = startLocalNode(system, layer, member, StartStep.await(runtime));
        ApiServer api = serveApi(system, layer, ports(system, layer, member, local));
        member.leases().workers().open();
        ControlNodeStop.install(system, api, local.endpoint(), node.downFile(), member.leave());
        local.endpoint().whenSuccessorCalls(succession::saw);
        keepRunning(system, layer, member, api, succession);
        keepEndpoint(system, member, succession, formerNodes);
        member.singletons()
                .founded()
                .thenCompose(_ -> member.failover().settled())
                .thenRun(() -> {
                    reportReady(layer.feed(), local.agent());
                    followEndpoint(system, layer);
                });
        workers.start();
        return new NodeServer(system, api.port());
    }

    private ActorSystem<Void> startActorSystem() {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "troupe", Failover.configure(withRoles()));
        createdSystem = system;
        MailboxMetrics.follow(system);
        return system;
    }

    /** By these roles other members know the version of this one, and whether it ships backups. */
    private Config withRoles() {
        List<String> roles = new ArrayList<>(config.getStringList("pekko.cluster.roles"));
        roles.addAll(ClusterVersion.MEMBER_ROLES);
        backups.place().ifPresent(_ -> roles.add(Backups.ROLE));
        return config.withValue("pekko.cluster.roles", ConfigValueFactory.fromIterable(roles));
    }

    /** Other nodes are admitted only when the default objects exist. */
    private Member joinCluster(ActorSystem<Void> system, ObjectLayer layer, ControlCertificates.Shown shown)
            throws Exception {
        Failover failover = new Failover(system, layer.persistence(), layer.entityLease());
        JournalGroup group = layer.persistence().group().orElse(null);
        ClusterFormation formation = null;
        if (group == null) {
            formation = ClusterFormation.join(system, node.name(), layer.persistence());
        } else {
            failover.join(group);
        }
        MemberVersions.refuseRetired(Cluster.get(system));
        NodeLeaseSetup leases =
                NodeLeaseSetup.start(system, config, node.name(), layer.lease(), layer.controllers(), failover);
        if (group != null) {
            group.serving();
        }
        ClusterSingletons singletons = layer.startSingletons(system, config, shown.pki());
        ClusterDefaults.create(layer, joining, config, clock);
        JournalIdentity.of(layer.feed()).ifPresent(journal::remember);
        if (formation == null) {
            return new Member(shown, failover, () -> {}, leases, singletons);
        }
        formation.admitOthers();
        if (config.getBoolean(ReplicationSettings.START) && joining.database().isEmbedded()) {
            failover.replicate();
        }
        return new Member(shown, failover, formation::leave, leases, singletons);
    }

    /** What the agent of this node writes passes admission, as what workers' agents write does. */
    private LocalNode startLocalNode(ActorSystem<?> system, ObjectLayer layer, Member member, NodeRuntime runtime)
            throws Exception {
        KubeletServer endpoint = runtime.startEndpoint(
                member.certificates().link(), layer.access().reviews(node), layer.feed(), clock);
        Controller.Context context = layer.controllers();
        ObjectClient objects =
                layer.componentAuthorizer().checkAs(UserInfo.node(node.name()), context.objects(), context.events());
        NodeAgentHandle agent = StartStep.run(() -> runtime.startAgent(
                system,
                endpoint,
                VolumeArchives.of(backups, clock),
                objects,
                context.feed(),
                context.events(),
                layer.lease(),
                context.clock()));
        return new LocalNode(runtime, endpoint, agent);
    }

    private ApiServerPorts ports(ActorSystem<?> system, ObjectLayer layer, Member member, LocalNode local)
            throws IOException {
        AccessControl access = layer.access();
        Pki pki = member.certificates().pki();
        return new ApiServerPorts(
                layer.kinds(),
                pki,
                access.tokens(),
                access.accounts().documents(),
                layer.forClients(),
                layer.feed(),
                access.roles(),
                layer.hooks(),
                layer.persistence().history(),
                local.runtime().access(layer.feed()),
                member.certificates().link(),
                joining.admission(pki, layer, member.failover(), clock),
                member.leases().workers(),
                workers,
                NodeHealthChecks.of(
                        system,
                        layer.persistence(),
                        layer.objects(),
                        layer.lease(),
                        local.runtime(),
                        local.agent(),
                        member.singletons()),
                access.cipher(),
                clock,
                new HistoryRoutes(layer.planner(system, config)));
    }

    private ApiServer serveApi(ActorSystem<?> system, ObjectLayer layer, ApiServerPorts ports)
            throws InterruptedException, TimeoutException {
        ApiServerSettings settings =
                ApiServerSettings.from(config, sharedAddress.isEmpty() ? node.address() : sharedAddress);
        var starting = StartStep.run(() -> RegistrySetup.startApi(system, config, settings, ports));
        ApiServer api = StartStep.await(starting.toCompletableFuture());
        layer.metrics().complete(api.metrics());
        layer.adapters().complete(api.adapters());
        layer.audit().complete(api.audit());
        system.systemActorOf(
                Behaviors.supervise(api.apiServiceChecks()).onFailure(BackOff.DEFAULT.restart()),
                "api-service-checks",
                Props.empty());
        return api;
    }

    /** Renews the certificates, competes for the shared address, applies the add-ons, and makes backups. */
    private void keepRunning(
            ActorSystem<?> system, ObjectLayer layer, Member member, ApiServer api, Succession succession)
            throws IOException {
        certificates.keep(system, layer.feed());
        SecretKeyRenewal rotation = new SecretKeyRenewal(
                new ControlCaRotation(certificates, layer.access().cipher(), layer.objects(), clock),
                node.pki(),
                layer.persistence()::renewSecretKey,
                layer.persistence().secretEncryption());
        rotation.start(system.getWhenTerminated());
        BackupKeyCheck checked = new BackupKeyCheck(
                rotation, node.name(), () -> BackupKey.independentId(node.pki()), layer.feed(), layer.objects(), clock);
        new CaRotationAgent(node.name(), checked, layer.feed(), layer.objects(), clock)
                .start(system.getWhenTerminated());
        ApiVirtualIp.start(
                system,
                sharedAddress,
                new LinkAnnouncer(node.address()),
                () -> !succession.hasSteppedDown() && layer.lease().valid(),
                member.leases().members(),
                () -> api.drain(sharedAddress));
        URI server = Authority.https(node.address(), api.port());
        Supplier<RestClient> clients =
                () -> AddOns.clients(server, member.certificates().pki().authority(), clock)
                        .get();
        Optional<Path> staticPods = Optional.of(config.getString("troupe.node.static-pod-path"))
                .filter(path -> !path.isEmpty())
                .map(Path::of);
        new AddOns(
                        node.manifests(),
                        staticPods,
                        node.name(),
                        clients,
                        layer.controllers().events(),
                        clock)
                .start(system.getWhenTerminated());
        BackupSetup.start(system, backups, layer);
        new MoveAnnouncement(node.moved(), api.port(), tls(member.certificates().link()), layer.feed())
                .start(system.getWhenTerminated());
        String endpoint = joining.settings().endpoint();
        new AdminConf(
                        node.pki(),
                        endpoint.isEmpty() ? server.getAuthority() : endpoint,
                        member.certificates().pki())
                .keep(system.getWhenTerminated());
    }

    /**
     * Makes sure that only control nodes of the newest era serve the endpoint. A node that holds an announced address
     * cannot ask at that address, so its successor calls it instead.
     */
    private void keepEndpoint(
            ActorSystem<?> system, Member member, Succession succession, FormerControlNodes formerNodes) {
        JoiningSettings settings = joining.settings();
        if (settings.announced() && !sharedAddress.isEmpty()) {
            formerNodes.start(new LinkAnnouncer(node.address()), sharedAddress, system.getWhenTerminated());
        } else if (!settings.endpoint().isEmpty()) {
            SuccessorCheck.repeat(
                    () -> SuccessorCheck.revisionAt(
                            settings.endpoint(), member.certificates().pki(), clock),
                    succession,
                    system.getWhenTerminated());
        }
    }

    /** Only a node that serves may give up its turn to restart. */
    private void followEndpoint(ActorSystem<?> system, ObjectLayer layer) {
        new EndpointAgent(
                        new EndpointSettings(config),
                        layer.feed(),
                        layer.objects(),
                        layer.persistence().history()::members,
                        EndpointAgent.bySystemd(node),
                        clock)
                .start(system.getWhenTerminated());
    }

    private Supplier<SSLContext> tls(NodeTrust link) {
        return () -> link.identity().get().tls(link.authorities(), clock);
    }

    private void reportReady(ChangeFeed feed, NodeAgentHandle agent) {
        LOG.info(
                "{} serves after {} ms",
                node.name(),
                ManagementFactory.getRuntimeMXBean().getUptime());
        ReadyFile.writeWhenReady(node, feed, agent);
    }
}
