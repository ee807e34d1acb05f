package dev.troupe.node;

import dev.troupe.api.ResourceKey;
import dev.troupe.host.network.ResolvConf;
import dev.troupe.node.log.LogLinks;
import dev.troupe.node.log.LogRotation;
import dev.troupe.node.plan.NodeContext;
import dev.troupe.node.plan.config.Confinement;
import dev.troupe.node.plan.config.DnsPlan;
import dev.troupe.node.plan.node.NodeFacts;
import dev.troupe.node.plan.node.NodeFeatures;
import dev.troupe.node.plan.node.NodeStatusPlan;
import dev.troupe.node.plan.status.PodStatusPlan;
import dev.troupe.node.pod.ExclusivePodFence;
import dev.troupe.node.pod.ImagePulls;
import dev.troupe.node.pod.PodCgroups;
import dev.troupe.node.pod.PodWorkerDependencies;
import dev.troupe.node.pod.PulledImages;
import dev.troupe.node.pod.StepRunner;
import dev.troupe.node.port.RuntimeStatus;
import dev.troupe.node.port.RuntimeVersion;
import dev.troupe.node.probe.Prober;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The dependencies of an agent that need its machine and runtime.
 *
 * @param node the node's properties that its pods need
 * @param pods the dependencies of the workers
 * @param fence decides whether exclusive pods may run
 * @param qosGroups to be updated when the node's pods have changed
 * @param maintainLogs rotates and links the logs of the listed containers, and returns at once
 * @param unreadable the objects that exist, although the feed lacks them
 */
record NodeAgentDependencies(
        NodeContext node,
        PodWorkerDependencies pods,
        ExclusivePodFence fence,
        QosGroupUpdater qosGroups,
        Consumer<RuntimeListing> maintainLogs,
        Supplier<Set<ResourceKey>> unreadable) {

    static NodeAgentDependencies of(
            NodeAgent.Parts parts, NodeFacts facts, RuntimeVersion runtime, AllocatedPods admitted) {
        NodeAgentSettings settings = parts.settings();
        NodeContext node = context(settings, facts, parts.runtime().simulatesMachine());
        ExclusivePodFence fence =
                new ExclusivePodFence(settings.paths().state().resolve("exclusive"), parts.lease(), parts.feed());
        PublishedAddresses addresses =
                new PublishedAddresses(settings.name(), settings.addresses(), parts.addresses(), parts.feed());
        StepRunner steps = new StepRunner(
                parts.runtime(),
                parts.volumes(),
                parts.assignments(),
                parts.objects(),
                new FeedObjectLookup(parts.feed()),
                () -> node.at(addresses.get()),
                new PodCgroups(
                        settings.cgroupMount(),
                        settings.singleProcessOomKill(),
                        node.confinement().podPidsLimit()),
                fence,
                parts.puller(),
                new PulledImages(settings.paths().state(), settings.imageVerification()),
                new ImagePulls(settings.maxParallelImagePulls(), parts.blocking()),
                parts.rotation(),
                parts.jvms(),
                parts.clock(),
                parts.blocking());
        PodWorkerDependencies pods = new PodWorkerDependencies(
                settings.name(),
                parts.runtime(),
                steps,
                new Prober(parts.runtime(), parts.blocking()),
                parts.objects(),
                parts.events(),
                settings.registration().primaryFamily(),
                () -> new PodStatusPlan.Host(
                        addresses.get(), runtime.name(), node.features().recursiveReadOnly()),
                pod -> admitted.resize(pod, node),
                parts.clock());
        QosGroupUpdater qosGroups =
                new QosGroupUpdater(settings, facts.memoryBytes(), admitted::burstableMilliCpu, parts.blocking());
        return new NodeAgentDependencies(node, pods, fence, qosGroups, logRotation(parts), parts.feed()::unreadable);
    }

    private static NodeContext context(NodeAgentSettings settings, NodeFacts facts, boolean isSimulated) {
        RuntimeStatus.Features ofRuntime = facts.runtime().features();
        boolean appArmor = isSimulated || AppArmorProfile.isSupported();
        NodeFeatures features = new NodeFeatures(appArmor, ofRuntime.recursiveReadOnly(), ofRuntime.strictGroups());
        return new NodeContext(
                settings.name(),
                settings.addresses(),
                settings.clusterDns(),
                settings.clusterDomain(),
                DnsPlan.ofNode(
                        ResolvConf.readForOthers(settings.resolvConf()), settings.defaultDns(), settings.clusterDns()),
                readIfThere(settings.hostsFile()),
                settings.cgroupRoot(),
                facts.memoryBytes(),
                SwapSupport.of(settings, facts.machine().swapBytes()),
                NodeStatusPlan.allocatable(facts),
                isSimulated ? settings.confinement() : confinementOnHost(settings, appArmor),
                features,
                settings.paths());
    }

    /** Loads the AppArmor profile into the kernel, if containers are to get it. */
    private static Confinement confinementOnHost(NodeAgentSettings settings, boolean hasAppArmor) {
        Confinement desired = settings.confinement().masking(ThermalCounters.below(ThermalCounters.CPUS));
        return desired.where(desired.appArmor() && hasAppArmor && AppArmorProfile.load());
    }

    private static Consumer<RuntimeListing> logRotation(NodeAgent.Parts parts) {
        NodeAgentSettings settings = parts.settings();
        new LogLinks(settings.paths()).createDirectory();
        LogRotation rotation = new LogRotation(parts.runtime(), settings.logMaxBytes(), settings.logMaxFiles());
        return listing -> parts.blocking()
                .execute(() -> listing.maintainLogs(
                        rotation, settings.paths(), parts.clock().instant()));
    }

    private static String readIfThere(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return "";
        }
    }
}
