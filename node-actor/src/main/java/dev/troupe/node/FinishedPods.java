package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.host.file.DiskBudget;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.config.Labels;
import dev.troupe.node.plan.config.SandboxPlan;
import dev.troupe.node.pod.PodDirectories;
import dev.troupe.node.pod.PodObject;
import dev.troupe.node.port.ContainerFilter;
import dev.troupe.node.port.ContainerState;
import dev.troupe.node.port.ContainerSummary;
import dev.troupe.protocol.feed.FeedFilter;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the containers and logs of the pods that have succeeded or failed. The API keeps their status. Every method blocks. */
final class FinishedPods {
    private static final Logger LOG = LoggerFactory.getLogger(FinishedPods.class);

    private final NodeAgent.Parts parts;
    private final PodDirectories directories;

    FinishedPods(NodeAgent.Parts parts) {
        this.parts = parts;
        this.directories = new PodDirectories(parts.settings().paths());
    }

    /**
     * Returns whether anything was removed. Failures are only logged, because other data can still be deleted.
     *
     * @param disks directories on the disks that need free space; nothing is removed unless one of them has containers
     *     or logs
     */
    boolean removeFiles(List<Path> disks) {
        if (disks.isEmpty()) {
            return false;
        }
        FeedFilter ours = FeedFilter.of(Resources.PODS).onNode(parts.settings().name());
        List<Pod> finished = parts.feed().list(ours).objects().stream()
                .flatMap(PodObject::readable)
                .filter(Pods::hasTerminalPhase)
                .toList();
        List<ContainerSummary> containers;
        try {
            if (finished.isEmpty() || !hasFilesOn(disks)) {
                return false;
            }
            containers = containers();
        } catch (IOException | CompletionException e) {
            LOG.warn("cannot list the containers of finished pods: {}", Failures.text(e));
            return false;
        }
        boolean hasRemoved = false;
        for (Pod pod : finished) {
            try {
                hasRemoved |= removeFiles(pod, containersOf(pod, containers));
            } catch (IOException | CompletionException e) {
                LOG.warn("cannot remove the containers of pod {}: {}", Pods.describe(pod), Failures.text(e));
            }
        }
        return hasRemoved;
    }

    private boolean hasFilesOn(List<Path> disks) throws IOException {
        Path containers =
                parts.runtime().imageFileSystem().toCompletableFuture().join().mountpoint();
        Path logs = parts.settings().paths().logs();
        for (Path disk : disks) {
            if (DiskBudget.isSameDisk(disk, containers) || DiskBudget.isSameDisk(disk, logs)) {
                return true;
            }
        }
        return false;
    }

    private List<ContainerSummary> containers() {
        ContainerFilter ours =
                new ContainerFilter("", SandboxPlan.nodeLabel(parts.settings().name()));
        return parts.runtime().listContainers(ours).toCompletableFuture().join();
    }

    /**
     * The pod's containers, the oldest first. If an earlier run were removed after the last one, the pod's status would
     * show its exit code.
     */
    private static List<ContainerSummary> containersOf(Pod pod, List<ContainerSummary> all) {
        String uid = pod.getMetadata().getUid();
        return all.stream()
                .filter(container -> uid.equals(container.labels().get(Labels.POD_UID)))
                .sorted(Comparator.comparingInt(ContainerSummary::attempt))
                .toList();
    }

    private boolean removeFiles(Pod pod, List<ContainerSummary> containers) throws IOException {
        // Others can set the phase of a pod that still runs.
        if (containers.stream().anyMatch(container -> container.state() == ContainerState.RUNNING)) {
            return false;
        }
        for (ContainerSummary container : containers) {
            LOG.info("removing container {} of the finished pod {}", container.name(), Pods.describe(pod));
            parts.runtime()
                    .removeContainer(container.id())
                    .toCompletableFuture()
                    .join();
        }
        Path logs = parts.settings().paths().podLogs(pod);
        if (Files.isDirectory(logs)) {
            directories.removeLogs(logs);
        }
        return !containers.isEmpty();
    }
}
