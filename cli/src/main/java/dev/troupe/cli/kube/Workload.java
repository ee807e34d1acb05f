package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.apicommands.manifest.Manifest;
import java.util.Optional;

/** The kinds of objects with pods. */
public enum Workload {
    POD("v1", "Pod", "/spec"),
    REPLICATION_CONTROLLER("v1", "ReplicationController", "/spec/template/spec"),
    REPLICA_SET("apps/v1", "ReplicaSet", "/spec/template/spec"),
    DEPLOYMENT("apps/v1", "Deployment", "/spec/template/spec"),
    STATEFUL_SET("apps/v1", "StatefulSet", "/spec/template/spec"),
    DAEMON_SET("apps/v1", "DaemonSet", "/spec/template/spec"),
    JOB("batch/v1", "Job", "/spec/template/spec"),
    CRON_JOB("batch/v1", "CronJob", "/spec/jobTemplate/spec/template/spec");

    private final String apiVersion;
    private final String kind;
    private final String podSpec;

    Workload(String apiVersion, String kind, String podSpec) {
        this.apiVersion = apiVersion;
        this.kind = kind;
        this.podSpec = podSpec;
    }

    /** The kind of this object, empty if it has no pods. */
    public static Optional<Workload> of(JsonNode object) {
        for (Workload workload : values()) {
            if (workload.kind.equals(Json.text(object, "kind"))
                    && workload.apiVersion.equals(Json.text(object, "apiVersion"))) {
                return Optional.of(workload);
            }
        }
        return Optional.empty();
    }

    /** The specification of its pods, or a missing node. */
    public JsonNode podSpec(ObjectNode object) {
        return object.at(podSpec);
    }

    String podSpecPointer() {
        return podSpec;
    }

    /** How many pods it has when all have been started. A CronJob starts its pods later. */
    public int desiredPods(JsonNode object) {
        JsonNode spec = object.path("spec");
        return switch (this) {
            case POD -> 1;
            case REPLICATION_CONTROLLER, REPLICA_SET, DEPLOYMENT, STATEFUL_SET ->
                spec.path("replicas").asInt(1);
            case DAEMON_SET -> object.at("/status/desiredNumberScheduled").asInt();
            case JOB -> {
                int parallelism = spec.path("parallelism").asInt(1);
                yield spec.path("suspend").asBoolean()
                        ? 0
                        : Math.min(parallelism, spec.path("completions").asInt(parallelism));
            }
            case CRON_JOB -> 0;
        };
    }

    /** Whether the cluster has seen the object, so that its status is about it. */
    public boolean isObserved(JsonNode object) {
        return this != DAEMON_SET
                || object.at("/status/observedGeneration").asLong()
                        >= object.at("/metadata/generation").asLong();
    }

    /** Whether its pods have ended, and no other will start. */
    public boolean hasEnded(JsonNode object) {
        return switch (this) {
            case POD -> PodStart.hasEnded(object);
            case JOB -> Conditions.isTrue(object, "Complete") || Conditions.isTrue(object, "Failed");
            case REPLICATION_CONTROLLER, REPLICA_SET, DEPLOYMENT, STATEFUL_SET, DAEMON_SET, CRON_JOB -> false;
        };
    }

    /** Whether its name must be unused: objects with pods are never changed in place. */
    public static boolean isWorkload(Manifest manifest) {
        return of(manifest.object()).isPresent();
    }

    /** Whether it has pods, and podman runs its kind. */
    static boolean isOfPodman(Manifest manifest) {
        return of(manifest.object())
                .filter(kind -> kind == POD || kind == DEPLOYMENT || kind == DAEMON_SET || kind == JOB)
                .isPresent();
    }

    /** Whether pods stand for the object when it was created; those of a CronJob come later. */
    public static boolean hasPodsNow(Manifest manifest) {
        return of(manifest.object()).filter(kind -> kind != Workload.CRON_JOB).isPresent();
    }

    /** Holds its pods back: they are created, but no node gets them. */
    public static void hold(Manifest manifest) {
        of(manifest.object())
                .map(workload -> workload.podSpec(manifest.object()))
                .filter(ObjectNode.class::isInstance)
                .ifPresent(spec -> ((ObjectNode) spec)
                        .withArray("schedulingGates")
                        .addObject()
                        .put("name", "troupe.dev/start"));
    }
}
