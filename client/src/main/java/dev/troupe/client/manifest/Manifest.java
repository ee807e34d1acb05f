package dev.troupe.client.manifest;


import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/**
 * One object of a manifest file.
 *
 * @param origin its place, as {@code web.yaml, document 2}
 * @param object with apiVersion, kind and a name
 */
public record Manifest(String origin, ObjectNode object) {
    /** {@code v1} or {@code apps/v1}. */
    public String apiVersion() {
        return Json.text(object, "apiVersion");
    }

    public String kind() {
        return Json.text(object, "kind");
    }

    /** Empty if the cluster chooses it ({@code generateName}). */
    public String name() {
        return Json.text(object.path("metadata"), "name");
    }

    /** Empty if the file does not tell it. */
    public String namespace() {
        return Json.text(object.path("metadata"), "namespace");
    }

    /** Whether its name must be unused: objects with pods are never changed in place. */
    public boolean isWorkload() {
        return Workload.of(object).isPresent();
    }

    /** Whether pods stand for the object when it was created; those of a CronJob come later. */
    public boolean hasPodsNow() {
        return Workload.of(object).filter(kind -> kind != Workload.CRON_JOB).isPresent();
    }

    /** Holds its pods back: they are created, but no node gets them. */
    public void hold() {
        Workload.of(object)
                .map(workload -> workload.podSpec(object))
                .filter(ObjectNode.class::isInstance)
                .ifPresent(spec -> ((ObjectNode) spec)
                        .withArray("schedulingGates")
                        .addObject()
                        .put("name", "troupe.dev/start"));
    }

    /** Its place, kind and name, for messages. */
    @Override
    public String toString() {
        return origin + ", " + kind() + ' '
                + (name().isEmpty() ? Json.text(object.path("metadata"), "generateName") : name());
    }
}
