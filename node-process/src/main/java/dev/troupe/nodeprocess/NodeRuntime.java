package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.IpNetwork;
import dev.troupe.backup.BackupSettings;
import dev.troupe.chaos.node.ChaosSettings;
import dev.troupe.chaos.node.CrashHold;
import dev.troupe.chaos.node.NodeFaultInjector;
import dev.troupe.chaos.node.OwnMachine;
import dev.troupe.cluster.join.ClusterNetworkSource;
import dev.troupe.containerjvm.ContainerJvms;
import dev.troupe.host.file.DiskBudget;
import dev.troupe.imagesharing.SharingSettings;
import dev.troupe.ingresscontrollers.proxy.ProxyTraffic;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.logarchive.ArchiveSettings;
import dev.troupe.logarchive.LogArchive;
import dev.troupe.node.AgentAccess;
import dev.troupe.node.NodeAgent;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.node.NodeAgentSupervisor;
import dev.troupe.node.PortCondition;
import dev.troupe.node.ShutdownSocket;
import dev.troupe.node.adapter.CriRuntime;
import dev.troupe.node.adapter.CriSettings;
import dev.troupe.node.adapter.TarImage;
import dev.troupe.node.adapter.simulated.SimulatedRuntime;
import dev.troupe.node.dra.DynamicResources;
import dev.troupe.node.plan.eviction.StorageSettings;
import dev.troupe.node.pod.ImagePuller;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.server.KubeletReviews;
import dev.troupe.node.server.KubeletServer;
import dev.troupe.node.staticpod.StaticPods;
import dev.troupe.node.upgrade.NodeUpgrades;
import dev.troupe.node.upgrade.SystemdInstaller;
import dev.troupe.node.usage.UsageMeter;
import dev.troupe.nodeprocess.network.NetworkContext;
import dev.troupe.nodeprocess.network.PodNetworking;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.network.EndpointDrain;
import dev.troupe.protocol.network.NetworkChange;
import dev.troupe.protocol.node.ImageStore;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.volume.ImageMounts;
import dev.troupe.protocol.volume.SizeLimit;
import dev.troupe.protocol.volume.TransferPod;
import dev.troupe.protocol.volume.VolumeManager;
import dev.troupe.protocol.volume.copy.VolumeArchive;
import dev.troupe.service.Omissions;
import dev.troupe.service.Reachability;
import dev.troupe.service.adapter.EndpointProbe;
import dev.troupe.service.adapter.MachineProbe;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.storage.LocalVolumeFiles;
import dev.troupe.storage.adapter.LinuxStorage;
import dev.troupe.usagehistory.UsageRecorder;
import dev.troupe.version.TroupeVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;

/** The part of a node that runs pods: runtime, pod network, volumes, agent. */
final class NodeRuntime {
    private static final String VERSION = "annotations." + ConfigUtil.quoteString(NodeKeys.VERSION_ANNOTATION);

    private static final String SIZE_LIMIT = "annotations." + ConfigUtil.quoteString(SizeLimit.KEY);

    private static final String NETWORK = "annotations." + ConfigUtil.quoteString(NetworkChange.ANNOTATION);
    private static final String ARCHIVE = "troupe.node.annotations." + ConfigUtil.quoteString(VolumeArchive.ANNOTATION);

    private final NodeConfig node;
    private final NodeAgentSettings settings;
    private final ContainerRuntime runtime;
    private final Optional<PodNetworking> network;
    private final ImageStore images;
    private final ImageMounts imageVolumes;
    private final ImageSharingSetup sharing;
    private final UsageMeter meter;
    private final LogArchive logs;
    private final ContainerJvms jvms;
    private final StaticPods statics;
    private final NodeFaultInjector damage;
    private final Config config;
    private final Executor blocking = Executors.newVirtualThreadPerTaskExecutor();

    private NodeRuntime(
            NodeConfig node,
            NodeAgentSettings settings,
            ContainerRuntime runtime,
            Optional<PodNetworking> network,
            Config config,
            ImageStore images,
            ImageMounts imageVolumes,
            ImageSharingSetup sharing,
            Supplier<Optional<Long>> runtimePid) {
        this.node = node;
        this.settings = settings;
        this.runtime = runtime;
        this.network = network;
        this.images = images;
        this.imageVolumes = imageVolumes;
        this.sharing = sharing;
        this.jvms = new ContainerJvms(settings, config.getBoolean("troupe.node.thread-dump-before-kill"));
        this.meter = new UsageMeter(
                settings,
                runtime,
                runtimePid,
                new UsageRecorder(
                        settings.name(), settings.paths(), jvms.newMeter(), ProxyTraffic.of(node.run())::usage));
        this.logs = new LogArchive(
                settings.name(),
                settings.paths(),
                ArchiveSettings.of(
                        config.getConfig("troupe.node"), config.getDuration("troupe.persistence.history.retention")));
        this.statics = new StaticPods(
                settings.name(), settings.staticPodPath(), settings.paths().state());
        this.damage = new NodeFaultInjector(
                ChaosSettings.from(config),
                new OwnMachine(
                        node.address(),
                        new CrashHold(node.run()),
                        id -> runtime.stopContainer(id, Duration.ZERO)
                                .toCompletableFuture()
                                .join(),
                        new LocalVolumeFiles(settings.paths().state())::locate));
        this.config = config;
    }

    /** As {@link #start}. The Node also tells the other control nodes how long this one keeps deleted content. */
    static NodeRuntime startOnControlNode(NodeConfig node, Config config, ClusterNetworkSource ranges) {
        Config times = ConfigValueFactory.fromMap(KeepSettings.from(config).annotations())
                .atPath("troupe.node.annotations");
        String hasArchive = Boolean.toString(BackupSettings.from(config).place().isPresent());
        return start(
                node,
                times.withValue(ARCHIVE, ConfigValueFactory.fromAnyRef(hasArchive))
                        .withFallback(config),
                ranges);
    }

    /** The settings of the agent, with what this process adds to its Node. */
    private static Config agentConfig(Config config, ClusterNetworkSource ranges) {
        return config.getConfig("troupe.node")
                .withValue("endpoint-port", config.getValue("troupe.node-access.port"))
                .withValue(NETWORK, ConfigValueFactory.fromAnyRef(NetworkChange.annotation(ranges.current())))
                .withValue(VERSION, ConfigValueFactory.fromAnyRef(TroupeVersion.TEXT));
    }

    static SimulatedRuntime simulatedRuntime(NodeConfig node) {
        return new SimulatedRuntime(IpNetwork.parse(node.podSubnet()));
    }

    /** Adopts a simulated runtime. Its pods get no control groups. */
    static NodeRuntime simulated(
            NodeConfig node, Config config, ClusterNetworkSource ranges, SimulatedRuntime runtime) {
        NoImages none = new NoImages(node.data());
        return new NodeRuntime(
                node,
                NodeAgentSettings.of(
                        agentConfig(config, ranges).withValue("cgroup-root", ConfigValueFactory.fromAnyRef(""))),
                runtime,
                Optional.empty(),
                config,
                none,
                none,
                new ImageSharingSetup(SharingSettings.from(config), Optional.empty()),
                Optional::empty);
    }

    /** Creates the pod network and starts the container runtime, or adopts the running one. Blocks. */
    static NodeRuntime start(NodeConfig node, Config config, ClusterNetworkSource ranges) {
        if (node.runtime().equals("simulated")) {
            return simulated(node, config, ranges, simulatedRuntime(node));
        }
        try {
            NodeContainers containers = NodeContainers.start(node, config, agentConfig(config, ranges), ranges);
            CriRuntime runtime = containers.runtime();
            PodNetworking network = containers.network();
            // Also activates the packet rules, with the ports of pods that kept running.
            runtime.restoreHostPorts().toCompletableFuture().join();
            NodeAgentSettings settings =
                    NodeAgentSettings.of(network.enrol(containers.sharing().announce(containers.agent()))
                            .withValue(
                                    SIZE_LIMIT,
                                    ConfigValueFactory.fromAnyRef(
                                            LinuxStorage.sizeLimit().text())));
            return new NodeRuntime(
                    node,
                    settings,
                    runtime,
                    Optional.of(network),
                    config,
                    containers.images(),
                    containers.imageVolumes(),
                    containers.sharing(),
                    containers.pid());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the container runtime: " + Failures.text(e), e);
        }
    }

    /** Starts the agent, and the overlay to other nodes. */
    NodeAgentHandle startAgent(
            ActorSystem<?> system,
            KubeletServer endpoint,
            Optional<VolumeArchive> archive,
            ObjectClient api,
            ChangeFeed cluster,
            EventRecorder events,
            NodeLease lease,
            InstantSource clock) {
        startNetworkServices(system, api, cluster, events, lease, clock);
        system.systemActorOf(statics.keeper(cluster, api, clock, blocking), "static-pods", Props.empty());
        ChangeFeed feed = statics.feed(cluster);
        followScripts(feed);
        DiskBudget disk = agentDiskBudget();
        logs.start(feed, clock, disk);
        jvms.start(feed, events, disk, clock);
        system.getWhenTerminated().thenRunAsync(logs::close, blocking);
        ObjectClient objects = statics.client(api, blocking);
        DynamicResources claims =
                new DynamicResources(node.name(), settings.paths().state(), objects, feed, clock, blocking);
        Devices devices = new Devices(node, settings, feed, events, clock, blocking);
        Controller.Context context = new Controller.Context(objects, feed, events, clock);
        VolumeManager volumes = runtime.simulatesMachine()
                ? Volumes.simulated(node, settings.paths(), context, blocking)
                : Volumes.start(
                        system,
                        node,
                        settings.paths(),
                        imageVolumes,
                        claims,
                        devices,
                        new VolumeCopySetup(config, runtime, endpoint.volumes(), archive, disk),
                        context,
                        blocking);
        CompletableFuture<Long> ready = new CompletableFuture<>();
        ActorRef<NodeAgentSupervisor.Command> agent = system.systemActorOf(
                NodeAgentSupervisor.create(new NodeAgent.Parts(
                        settings,
                        this::addresses,
                        runtime,
                        withTarImage(sharing.start(settings, runtime, endpoint.sharedImages(), feed, clock)),
                        objects,
                        feed,
                        volumes,
                        devices.start(system, runtime, feed, claims),
                        events,
                        lease,
                        network.map(pods -> pods.proxy().rotation()).orElse(EndpointDrain.NONE),
                        jvms,
                        disk,
                        clock,
                        blocking,
                        ready)),
                "node-agent",
                Props.empty());
        startMeasuring(system, feed, clock);
        listenForShutdown(agent);
        return new NodeAgentHandle(system, agent, ready);
    }

    private void followScripts(ChangeFeed feed) {
        if (runtime instanceof SimulatedRuntime simulated) {
            simulated.followScripts(feed, config.getBoolean("troupe.finish-simulated-jobs"));
        }
    }

    /** A simulated node keeps no reserve, or a full host would take the logs of its pods. */
    private DiskBudget agentDiskBudget() {
        return runtime.simulatesMachine() ? DiskBudget.ofPercent(node.data(), 0) : diskBudget(node, config);
    }

    private ImagePuller withTarImage(ImagePuller others) {
        return pull -> pull.image().equals(TransferPod.IMAGE) ? TarImage.load(images, runtime) : others.pull(pull);
    }

    /**
     * The thresholds for images apply to the disk that has them, and to every disk if the runtime is not Troupe's own. The size tells
     * disks apart, because bind mounts and subvolumes of one disk look like different file systems.
     */
    static DiskBudget diskBudget(NodeConfig node, Config config) {
        StorageSettings storage = StorageSettings.of(config.getConfig("troupe.node"));
        boolean isExternal = CriSettings.from(config).isPresent();
        Path images = node.data().resolve("containerd");
        LongPredicate hasImages = size -> isExternal || size == DiskBudget.diskBytes(images);
        return new DiskBudget(
                node.data(),
                size -> storage.reserveBytes(size, hasImages.test(size)),
                size -> storage.thresholdBytes(size, hasImages.test(size)));
    }

    private void listenForShutdown(ActorRef<NodeAgentSupervisor.Command> agent) {
        ShutdownSocket.listenUnderSystemd(node.run(), () -> {
            CompletableFuture<Void> done = new CompletableFuture<>();
            agent.tell(new NodeAgentSupervisor.ShutDown(done));
            return done;
        });
    }

    private List<String> addresses() {
        return network.map(pods -> pods.overlay().nodeAddresses()).orElse(settings.addresses());
    }

    private void startMeasuring(ActorSystem<?> system, ChangeFeed feed, InstantSource clock) {
        system.scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO,
                        UsageMeter.INTERVAL,
                        () -> blocking.execute(() -> meter.measure(feed, clock.instant())),
                        system.executionContext());
        AddressCheck.repeat(system, node.address(), blocking);
    }

    private void startNetworkServices(
            ActorSystem<?> system,
            ObjectClient objects,
            ChangeFeed feed,
            EventRecorder events,
            NodeLease lease,
            InstantSource clock) {
        network.ifPresent(pods -> {
            Omissions omissions = new Omissions(node.name(), feed, events);
            Reachability reachability = new Reachability(
                    lease, feed::catchUp, new MachineProbe(settings.endpointPort()), new EndpointProbe(feed));
            TakenPorts taken = new TakenPorts();
            NetworkContext context = new NetworkContext(
                    system,
                    node,
                    settings,
                    objects,
                    feed,
                    events,
                    omissions,
                    reachability,
                    lease,
                    taken,
                    clock,
                    blocking);
            pods.start(context, statics.feedWithOwnKeys(feed), runtime);
            PortCondition.keep(system, node.name(), taken::told, objects, feed, clock);
        });
    }

    /** Why the runtime cannot run containers, empty if it can. Asks it, for some seconds at most. */
    Optional<String> runtimeProblem() {
        return NodeHealthChecks.told(
                runtime.status()
                        .thenApply(RuntimeStatus::runtime)
                        .thenApply(condition -> condition.ready() ? "" : condition.message()),
                "the container runtime does not answer");
    }

    NodeAccess access(ChangeFeed feed) {
        return new AgentAccess(settings, runtime, statics.feed(feed), meter, logs, jvms);
    }

    /** Starts to serve a kubelet's API. */
    KubeletServer startEndpoint(NodeTrust link, KubeletReviews reviews, ChangeFeed feed, InstantSource clock)
            throws InterruptedException, TimeoutException {
        NodeUpgrades upgrades = new NodeUpgrades(node.data(), node.readyFile(), new SystemdInstaller());
        return StartStep.await(KubeletServer.start(
                        node.address(),
                        link,
                        access(feed),
                        images,
                        Optional.of(damage),
                        upgrades,
                        reviews,
                        statics.feed(feed),
                        clock)
                .toCompletableFuture());
    }
}
