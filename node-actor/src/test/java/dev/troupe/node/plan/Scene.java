package dev.troupe.node.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.node.plan.ObservedPodState.Instance;
import dev.troupe.node.plan.ObservedPodState.Phase;
import dev.troupe.node.plan.ObservedPodState.Sandbox;
import dev.troupe.node.plan.config.ContainerHash;
import dev.troupe.node.plan.status.PodStatusPlan;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A pod, its state in the runtime and the agent's memory of it, set up by a test. */
public final class Scene {
    public static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
    static final String UID = "uid-1";

    public final ObjectNode tree;
    final List<Sandbox> sandboxes = new ArrayList<>();
    public final List<Instance> instances = new ArrayList<>();
    public final Set<String> inFlight = new HashSet<>();
    public final Map<String, BackOffEntry> restarts = new HashMap<>();
    public final Map<String, PodWorkerState.ImageState> images = new HashMap<>();
    final Map<String, PodWorkerState.StartFailure> startFailures = new HashMap<>();
    public final Map<String, PodWorkerState.Verdict> verdicts = new HashMap<>();
    final Map<String, PodWorkerState.Retry> failures = new HashMap<>();
    final Set<String> stoppedSandboxes = new HashSet<>();
    PodWorkerState.VolumeState volumes = PodWorkerState.VolumeState.MOUNTED;

    @Nullable
    Instant terminatingSince;

    PodWorkerState.@Nullable Rejection rejection;
    public PodWorkerState.@Nullable Ended ended;
    final Map<String, PodWorkerState.Given> given = new HashMap<>();
    PodWorkerState.@Nullable Unmet unmet;

    @Nullable
    String resizeFailure;

    boolean cleaned;
    public Instant now = NOW;

    /**
     * @param spec fields of the pod's spec as JSON, without braces; the default container is {@code main}
     */
    public Scene(String spec) {
        tree = (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"web\","
                + "\"namespace\":\"default\",\"uid\":\"" + UID + "\",\"generation\":1},\"spec\":{" + spec
                + "},\"status\":{}}");
        ObjectNode podSpec = (ObjectNode) tree.get("spec");
        if (!podSpec.has("containers")) {
            podSpec.putArray("containers").addObject().put("name", "main").put("image", "main:1");
        }
    }

    public static Scene pod() {
        return new Scene("");
    }

    /** A pod whose sandbox and volumes are ready. */
    public static Scene ready(String spec) {
        return new Scene(spec).sandbox(0, true);
    }

    public Scene with(Consumer<Scene> change) {
        change.accept(this);
        return this;
    }

    Scene sandbox(int attempt, boolean ready) {
        sandboxes.add(new Sandbox("sandbox-" + attempt, attempt, ready, ready ? List.of("10.0.0.5") : List.of()));
        return this;
    }

    Scene image(String container, int attempt) {
        images.put(container, new PodWorkerState.ImageState.Present(attempt, "sha256:" + container));
        return this;
    }

    public Scene running(String container, int attempt) {
        return instance(container, attempt, Phase.RUNNING, 0, "", NOW.minusSeconds(60), null);
    }

    public Scene exited(String container, int attempt, int exitCode, Duration ago) {
        String reason = exitCode == 0 ? "Completed" : "Error";
        return instance(container, attempt, Phase.EXITED, exitCode, reason, NOW.minusSeconds(60), NOW.minus(ago));
    }

    Scene instance(
            String container,
            int attempt,
            Phase phase,
            int exitCode,
            String reason,
            @Nullable Instant started,
            @Nullable Instant finished) {
        String hash = Pods.container(typed(), container).map(ContainerHash::of).orElse("");
        instances.add(new Instance(
                container + "-" + attempt,
                "sandbox-0",
                container,
                attempt,
                phase,
                hash,
                "docker.io/library/" + container + ":1",
                "sha256:" + container,
                NOW.minusSeconds(61),
                started,
                finished,
                exitCode,
                reason,
                "",
                "/logs/" + container + "/" + attempt + ".log",
                0));
        return this;
    }

    public Scene deleted(long graceSeconds, Instant since) {
        ((ObjectNode) tree.get("metadata"))
                .put("deletionTimestamp", since.plusSeconds(graceSeconds).toString())
                .put("deletionGracePeriodSeconds", graceSeconds);
        terminatingSince = since;
        return this;
    }

    public Scene status(String json) {
        tree.set("status", Json.read(json));
        return this;
    }

    public Pod typed() {
        return Json.as(tree, Pod.class);
    }

    public Container container(String name) {
        return Pods.container(typed(), name).orElseThrow();
    }

    ObservedPodState observed() {
        return new ObservedPodState(sandboxes, instances);
    }

    PodWorkerState memory() {
        return new PodWorkerState(
                inFlight,
                restarts,
                images,
                startFailures,
                verdicts,
                volumes,
                Set.of(),
                failures,
                stoppedSandboxes,
                terminatingSince,
                rejection,
                ended,
                given,
                unmet,
                resizeFailure,
                cleaned,
                null);
    }

    Plan plan() {
        return PodPlanner.plan(typed(), observed(), memory(), 30, now);
    }

    List<PodAction> steps() {
        return plan().steps();
    }

    Plan planAsOrphan() {
        return PodPlanner.plan(null, observed(), memory(), 30, now);
    }

    public ObjectNode status() {
        return PodStatusPlan.status(
                typed(),
                tree.get("status"),
                observed(),
                memory(),
                new PodStatusPlan.Host(List.of("192.0.2.1"), "containerd", false),
                now);
    }

    /** A condition of {@link #status()}. */
    public static JsonNode condition(JsonNode status, String type) {
        for (JsonNode condition : status.path("conditions")) {
            if (Json.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        throw new AssertionError("no condition " + type + " in " + status);
    }
}
