package dev.troupe.workload.guard.plan;

import dev.troupe.api.view.ContainerStatusView;
import dev.troupe.api.view.PodStatusView;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A pod of a guarded workload that has not finished.
 *
 * @param template the hash of its template
 * @param excused the state of its node, or of the nodes that it waits for, explains any trouble
 */
public record GuardPod(StoredObject object, String template, boolean excused) {
    /** The reasons with which a container ends when its machine or runtime is lost. */
    private static final Set<String> LOST = Set.of("Unknown", "ContainerStatusUnknown");

    private static final Duration STARTING = Duration.ofSeconds(30);

    String uid() {
        return object.header().uid();
    }

    String name() {
        return object.key().name();
    }

    Instant createdAt() {
        return object.metadata().creationTimestamp();
    }

    boolean isReady() {
        return status().isReady();
    }

    /** Whether it waits for a node or an image, and so has not read any ConfigMap or Secret. */
    boolean waitsForPlaceOrImage() {
        return object.header().nodeName().isEmpty()
                || status().allContainerStatuses().stream()
                        .anyMatch(container -> container.waitingReason().contains("Image"));
    }

    List<String> addresses() {
        return status().podIPs();
    }

    /** Whether its state says something about its template. */
    boolean counts() {
        return !excused && !object.header().terminating();
    }

    boolean isStopping(Instant now) {
        return object.metadata().deletionTimestamp() instanceof Instant end && end.isAfter(now);
    }

    /** How often the container has ended that has done so most often. */
    int crashes() {
        return worst().map(GuardPod::crashes).orElse(0);
    }

    boolean endedWithItsMachine() {
        return worst().filter(container -> LOST.contains(container.lastEnd().terminationReason()))
                .isPresent();
    }

    /** Whether it has crashed within this time, or has not become ready in the usual time. */
    boolean wasInTrouble(Duration within, Instant now) {
        return (!isReady() && createdAt().plus(STARTING).isBefore(now))
                || (crashes() > 0
                        && !endedWithItsMachine()
                        && worst().map(container -> container.lastEnd().finishedAt())
                                .filter(end -> end.plus(within).isAfter(now))
                                .isPresent());
    }

    String crashText() {
        return worst().map(container -> "the container " + container.name() + " of " + name() + " has ended "
                        + crashes(container) + " times, last with "
                        + container.lastEnd().terminationReason()
                        + " and exit code " + container.lastEnd().exitCode())
                .orElse(name());
    }

    String waitingText() {
        return name() + ": "
                + Stream.concat(
                                status().allContainerStatuses().stream().map(ContainerStatusView::waitingReason),
                                Stream.of(
                                        status().condition("PodScheduled").reason(),
                                        status().condition("Ready").reason()))
                        .filter(reason -> !reason.isEmpty() && !reason.equals("PodInitializing"))
                        .findFirst()
                        .orElse(status().phase());
    }

    private Optional<ContainerStatusView> worst() {
        return status().allContainerStatuses().stream().max(Comparator.comparingInt(GuardPod::crashes));
    }

    /** The restart count rises only after the back-off. */
    private static int crashes(ContainerStatusView container) {
        boolean down = container.waitingReason().equals("CrashLoopBackOff") || container.exitCode() != 0;
        return container.restartCount() + (down ? 1 : 0);
    }

    private PodStatusView status() {
        return object.asPod().status();
    }
}
