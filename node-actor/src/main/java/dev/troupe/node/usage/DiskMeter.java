package dev.troupe.node.usage;

import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.disk.DiskUsage;
import dev.troupe.node.disk.FileSystems;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.plan.config.SandboxPlan;
import dev.troupe.node.plan.eviction.LocalStorage;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.pod.VolumeMetrics;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerRuntime;
import dev.troupe.node.port.ContainerStats;
import dev.troupe.node.port.ImageFileSystem;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.metrics.NodeStats;
import dev.troupe.protocol.metrics.NodeStats.FileSystem;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the disk space of the node and its pods. That reads whole directories, so it is done only on request, and the result
 * is used for a minute unless pods have come or gone.
 */
final class DiskMeter {
    private static final Logger LOG = LoggerFactory.getLogger(DiskMeter.class);
    private static final Duration REUSE = Duration.ofMinutes(1);

    /** A request that has waited so long gets the previous result. */
    private static final long TIMEOUT_SECONDS = 3;

    private final NodeAgentSettings settings;
    private final ContainerRuntime runtime;
    private CompletableFuture<Void> measuring = CompletableFuture.completedFuture(null);
    private Instant begun = Instant.EPOCH;
    private Set<String> uids = Set.of();
    private volatile NodeStats.@Nullable Disks latest;

    DiskMeter(NodeAgentSettings settings, ContainerRuntime runtime) {
        this.settings = settings;
        this.runtime = runtime;
    }

    /** Adds the disks to a measurement; the stage does not fail. */
    synchronized CompletionStage<NodeStats> complete(NodeStats stats, ChangeFeed feed) {
        boolean current = Duration.between(begun, stats.at()).abs().compareTo(REUSE) < 0
                && uids.equals(stats.pods().keySet());
        if (!current && measuring.isDone()) {
            begun = stats.at();
            uids = stats.pods().keySet();
            measuring = CompletableFuture.runAsync(() -> measure(stats, feed), Thread::startVirtualThread);
        }
        return measuring
                .copy()
                .completeOnTimeout(null, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApply(_ -> Optional.ofNullable(latest).map(stats::with).orElse(stats));
    }

    private void measure(NodeStats stats, ChangeFeed feed) {
        try {
            List<Pod> pods = feed.list(FeedFilter.of(Resources.PODS).onNode(settings.name())).objects().stream()
                    .filter(pod -> stats.pods().containsKey(pod.header().uid()))
                    .flatMap(PodObject::readable)
                    .toList();
            ImageFileSystem images =
                    runtime.imageFileSystem().toCompletableFuture().join();
            List<ContainerStats> layers = runtime.listContainerStats(
                            new ContainerFilter("", SandboxPlan.nodeLabel(settings.name())))
                    .toCompletableFuture()
                    .join();
            List<Path> directories = pods.stream().flatMap(this::directories).toList();
            Sizes sizes = new Sizes(DiskUsage.of(directories), DiskUsage.inodes(directories));
            DiskSpace node = FileSystems.space(settings.paths().state());
            Map<String, NodeStats.PodDisks> byPod = new HashMap<>();
            for (Pod pod : pods) {
                byPod.put(pod.getMetadata().getUid(), of(pod, node, rootfs(pod, layers, images.space()), sizes));
            }
            latest = new NodeStats.Disks(
                    stats.at(), whole(node), part(images.space(), images.usedBytes(), images.inodesUsed()), byPod);
        } catch (IOException | RuntimeException e) {
            LOG.warn("cannot measure the disk usage of this node: {}", Failures.text(e));
        }
    }

    private record Sizes(Map<Path, Long> bytes, Map<Path, Long> inodes) {
        FileSystem of(Path directory, DiskSpace space) {
            return part(space, bytes.getOrDefault(directory, 0L), inodes.getOrDefault(directory, 0L));
        }
    }

    /** Claims are not read: they may be very large. */
    private Stream<Path> directories(Pod pod) {
        return Stream.concat(
                logs(pod).values().stream(),
                VolumeMetrics.of(pod).stream()
                        .filter(volume -> volume.claim().isEmpty())
                        .map(VolumeMetrics.Mounted::path));
    }

    private Map<String, Path> logs(Pod pod) {
        Map<String, Path> logs = new HashMap<>();
        Pods.allContainers(pod)
                .forEach(each ->
                        logs.put(each.getName(), settings.paths().podLogs(pod).resolve(each.getName())));
        return logs;
    }

    private static Map<String, FileSystem> rootfs(Pod pod, List<ContainerStats> layers, DiskSpace space) {
        Map<String, FileSystem> rootfs = new HashMap<>();
        for (ContainerStats layer : layers) {
            if (pod.getMetadata().getUid().equals(layer.labels().get(Labels.POD_UID))) {
                rootfs.put(layer.name(), part(space, layer.writableLayerBytes(), layer.writableLayerInodes()));
            }
        }
        return rootfs;
    }

    private NodeStats.PodDisks of(Pod pod, DiskSpace node, Map<String, FileSystem> rootfs, Sizes sizes)
            throws IOException {
        DiskSpace ofLogs = FileSystems.space(settings.paths().logs());
        Map<String, FileSystem> logs = new HashMap<>();
        logs(pod).forEach((container, directory) -> logs.put(container, sizes.of(directory, ofLogs)));
        List<FileSystem> ephemeral = new ArrayList<>(rootfs.values());
        ephemeral.addAll(logs.values());
        List<NodeStats.Volume> volumes = new ArrayList<>();
        for (VolumeMetrics.Mounted mounted : VolumeMetrics.of(pod)) {
            try {
                DiskSpace space = FileSystems.space(mounted.path());
                FileSystem used = mounted.claim().isEmpty() ? sizes.of(mounted.path(), space) : whole(space);
                volumes.add(new NodeStats.Volume(mounted.volume().getName(), mounted.claim(), used));
                if (LocalStorage.volumes(pod).contains(mounted.volume())) {
                    ephemeral.add(used);
                }
            } catch (NoSuchFileException e) {
                LOG.debug("the volume at {} is gone", mounted.path());
            }
        }
        long bytes = ephemeral.stream().mapToLong(FileSystem::usedBytes).sum();
        long inodes = ephemeral.stream().mapToLong(FileSystem::inodesUsed).sum();
        return new NodeStats.PodDisks(rootfs, logs, volumes, part(node, bytes, inodes));
    }

    private static FileSystem whole(DiskSpace space) {
        return part(space, space.bytes() - space.availableBytes(), space.inodes() - space.freeInodes());
    }

    private static FileSystem part(DiskSpace space, long bytes, long inodes) {
        return new FileSystem(space.availableBytes(), space.bytes(), bytes, space.freeInodes(), space.inodes(), inodes);
    }
}
