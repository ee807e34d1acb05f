package dev.troupe.node;

import dev.troupe.api.Resources;
import dev.troupe.node.disk.DiskUsage;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.plan.config.SandboxPlan;
import dev.troupe.node.plan.eviction.EvictionRanking;
import dev.troupe.node.plan.eviction.EvictionRanking.Candidate;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerStats;
import dev.troupe.node.usage.ControlGroupReader;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Measures what the pods of this node use of a scarce resource. */
final class EvictionCandidates {
    private final NodeAgent.Parts parts;
    private final ControlGroupReader groups;

    EvictionCandidates(NodeAgent.Parts parts) {
        this.parts = parts;
        this.groups = new ControlGroupReader(parts.settings().cgroupMount());
    }

    /** The pods that have not ended. */
    CompletionStage<List<Candidate>> of(String resource) {
        return of(
                resource,
                object -> !object.asPod().status().isFinished()
                        && !object.header().terminating());
    }

    /** The disk usage of all pods. One that is leaving or has ended may still have its files. */
    CompletionStage<List<Candidate>> diskUsageOfAll() {
        return of(EvictionRanking.DISK, _ -> true);
    }

    private CompletionStage<List<Candidate>> of(String resource, Predicate<StoredObject> counts) {
        ContainerFilter ours =
                new ContainerFilter("", SandboxPlan.nodeLabel(parts.settings().name()));
        return parts.runtime()
                .listContainerStats(ours)
                .thenApplyAsync(stats -> measure(resource, pods(counts), stats), parts.blocking());
    }

    private List<Pod> pods(Predicate<StoredObject> counts) {
        FeedFilter ours = FeedFilter.of(Resources.PODS).onNode(parts.settings().name());
        return parts.feed().list(ours).objects().stream()
                .filter(counts)
                .flatMap(PodObject::readable)
                .toList();
    }

    private List<Candidate> measure(String resource, List<Pod> pods, List<ContainerStats> stats) {
        return switch (resource) {
            case EvictionRanking.MEMORY -> byContainers(pods, stats, ContainerStats::memoryWorkingSetBytes);
            case EvictionRanking.PIDS ->
                pods.stream()
                        .map(pod -> new Candidate(pod, processes(pod), Map.of()))
                        .toList();
            case EvictionRanking.INODES ->
                withFiles(byContainers(pods, stats, ContainerStats::writableLayerInodes), DiskUsage::inodes);
            default -> withFiles(byContainers(pods, stats, ContainerStats::writableLayerBytes), DiskUsage::of);
        };
    }

    private long processes(Pod pod) {
        String root = parts.settings().cgroupRoot();
        return root.isEmpty() ? 0 : groups.processes(CgroupPlan.podCgroup(pod, root));
    }

    private static List<Candidate> byContainers(
            List<Pod> pods, List<ContainerStats> stats, ToLongFunction<ContainerStats> amount) {
        Map<String, Map<String, Long>> used = new HashMap<>();
        for (ContainerStats container : stats) {
            used.computeIfAbsent(container.labels().getOrDefault(Labels.POD_UID, ""), missing -> new HashMap<>())
                    .merge(container.name(), amount.applyAsLong(container), Long::sum);
        }
        return pods.stream()
                .map(pod ->
                        candidate(pod, 0, used.getOrDefault(pod.getMetadata().getUid(), Map.of())))
                .toList();
    }

    private static Candidate candidate(Pod pod, long beside, Map<String, Long> containers) {
        long sum = containers.values().stream().mapToLong(Long::longValue).sum();
        return new Candidate(pod, beside + sum, containers);
    }

    /** Counts the size of directories. */
    private interface Count {
        Map<Path, Long> of(List<Path> directories) throws IOException;
    }

    /** Adds the containers' logs, and the volumes on the node's disk that are removed with the pod. */
    private List<Candidate> withFiles(List<Candidate> layers, Count count) {
        PodPaths paths = parts.settings().paths();
        List<Path> directories = new ArrayList<>();
        for (Candidate candidate : layers) {
            directories.add(paths.pod(candidate.pod().getMetadata().getUid()));
            logs(candidate.pod()).forEach((container, directory) -> directories.add(directory));
        }
        try {
            Map<Path, Long> sizes = count.of(directories);
            return layers.stream().map(candidate -> withFiles(candidate, sizes)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Candidate withFiles(Candidate layers, Map<Path, Long> sizes) {
        Pod pod = layers.pod();
        Map<String, Long> containers = new HashMap<>(layers.containers());
        logs(pod).forEach((name, directory) -> containers.merge(name, sizes.getOrDefault(directory, 0L), Long::sum));
        Path files = parts.settings().paths().pod(pod.getMetadata().getUid());
        return candidate(pod, sizes.getOrDefault(files, 0L), containers);
    }

    private Map<String, Path> logs(Pod pod) {
        Path directory = parts.settings().paths().podLogs(pod);
        Map<String, Path> logs = new HashMap<>();
        for (Container container : Pods.allContainers(pod)) {
            logs.put(container.getName(), directory.resolve(container.getName()));
        }
        return logs;
    }
}
