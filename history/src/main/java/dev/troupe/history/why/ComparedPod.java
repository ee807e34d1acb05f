package dev.troupe.history.why;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Json;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.PodStatusView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.NodeLost;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** One state of a pod, with what a comparison of pods needs to know: whether it fails, and when its containers started. */
record ComparedPod(StoredObject object) {
    /** A container that has run for this long has started well. A node also forgets its crashes after this time. */
    static final Duration SETTLED = Duration.ofMinutes(10);

    /** Covers the rounding of times, and a container that is reported as ready just before it exits. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    private static final Set<String> BEFORE_START = Set.of("ContainerCreating", "PodInitializing");

    String name() {
        return object.key().name();
    }

    String uid() {
        return object.header().uid();
    }

    String node() {
        return object.header().nodeName();
    }

    /** Equal for the pods of one template. The Jobs of a CronJob have no hash, so each counts as a template. */
    String template() {
        Map<String, String> labels = object.header().labels();
        return labels.getOrDefault(
                "pod-template-hash",
                labels.getOrDefault("controller-revision-hash", object.header().controllerUid()));
    }

    boolean isReady() {
        return object.asPod().status().isReady();
    }

    boolean hasSucceeded() {
        return object.asPod().status().phase().equals("Succeeded");
    }

    /** Whether it is not ready or crashes again and again, and neither an eviction nor a lost node is the reason. */
    boolean fails(Instant now) {
        PodStatusView status = object.asPod().status();
        if (hasSucceeded() || status.condition(NodeLost.CONDITION).isTrue()) {
            return false;
        }
        if (status.isFinished()) {
            return status.reason().isEmpty() && hasCrashed();
        }
        return !isReady() || (isInCrashLoop() && readyUntil(now).compareTo(minReadyTime()) < 0);
    }

    boolean hasCrashed() {
        return ContainerRun.statuses(object).map(ComparedPod::lastEnd).anyMatch(ComparedPod::isCrash);
    }

    /** How long another pod must be ready to do clearly better than this one, which may be ready between its crashes. */
    Duration minReadyTime() {
        Duration longest = ContainerRun.statuses(object)
                // After a single restart, the run that has ended may have been the healthy one.
                .filter(status -> isReady()
                        || !status.path("state").has("running")
                        || status.path("restartCount").asInt() > 1)
                .map(ComparedPod::lastEnd)
                .filter(ComparedPod::isCrash)
                .flatMap(end -> time(end, "startedAt").stream()
                        .flatMap(start -> time(end, "finishedAt").stream().map(stop -> Duration.between(start, stop))))
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
        return Collections.min(List.of(SETTLED, longest.multipliedBy(2).plus(MARGIN)));
    }

    /** How long it has been ready without a restart, if this state lasts until then. */
    Duration readyUntil(Instant end) {
        Instant since = Collections.max(List.of(readinessChanged(), lastStart()));
        return isReady() ? Duration.between(since, end) : Duration.ZERO;
    }

    Instant readinessChanged() {
        return Objects.requireNonNullElse(
                object.asPod().status().condition("Ready").lastTransitionTime(),
                object.metadata().creationTimestamp());
    }

    Instant lastStart() {
        return ContainerRun.statuses(object)
                .flatMap(status -> start(status).stream())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    int restarts() {
        return ContainerRun.statuses(object)
                .mapToInt(status -> status.path("restartCount").asInt())
                .sum();
    }

    /** Whether a container has crashed before it had settled, and has not ended since. */
    boolean isInCrashLoop() {
        return ContainerRun.statuses(object)
                .map(ComparedPod::lastEnd)
                .anyMatch(end -> isCrash(end)
                        && time(end, "startedAt")
                                .flatMap(start -> time(end, "finishedAt").filter(start.plus(SETTLED)::isBefore))
                                .isEmpty());
    }

    Stream<String> containers() {
        return specs().map(container -> Json.text(container, "name"));
    }

    /** The second in which the container's present or last run began; empty if none has, or the next one cannot. */
    Optional<Instant> start(String container) {
        return start(status(container));
    }

    private static Optional<Instant> start(JsonNode status) {
        if (status.path("state").has("running")) {
            return time(status.path("state").path("running"), "startedAt");
        }
        JsonNode end = lastEnd(status);
        return isBlocked(status) ? Optional.empty() : time(end, "startedAt").or(() -> time(end, "finishedAt"));
    }

    /** The start of the run before the present one, if that has crashed. */
    Optional<Instant> crashedStart(String container) {
        return Optional.of(lastEnd(status(container)))
                .filter(ComparedPod::isCrash)
                .flatMap(end -> time(end, "startedAt"));
    }

    /** Whether the container waits in a way that a missing ConfigMap, Secret or key would explain. */
    boolean isBlocked(String container) {
        return isBlocked(status(container));
    }

    private static boolean isBlocked(JsonNode status) {
        String reason = Json.text(status.path("state").path("waiting"), "reason");
        return reason.equals("CreateContainerConfigError")
                || (BEFORE_START.contains(reason) && !lastEnd(status).isObject());
    }

    String imageId(String container) {
        return Json.text(status(container), "imageID");
    }

    /** A missing node if the pod has no such container. */
    JsonNode spec(String container) {
        return named(specs(), container);
    }

    private JsonNode status(String container) {
        return named(ContainerRun.statuses(object), container);
    }

    private Stream<JsonNode> specs() {
        JsonNode spec = object.view().path("spec");
        return Stream.concat(
                spec.path("initContainers").valueStream(),
                spec.path("containers").valueStream());
    }

    static JsonNode named(Stream<JsonNode> all, String name) {
        return all.filter(each -> Json.text(each, "name").equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static JsonNode lastEnd(JsonNode status) {
        JsonNode end = status.path("state").path("terminated");
        return end.isObject() ? end : status.path("lastState").path("terminated");
    }

    private static boolean isCrash(JsonNode end) {
        return end.path("exitCode").asInt() != 0;
    }

    /** A container that could not start has the epoch as its start. */
    private static Optional<Instant> time(JsonNode parent, String field) {
        return Optional.ofNullable(Timestamps.parse(Json.text(parent, field))).filter(Instant.EPOCH::isBefore);
    }
}
