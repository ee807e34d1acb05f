package dev.troupe.protocol.pod;

import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;

/** What controllers of the whole cluster want to know about each change of a pod. */
public final class PodPhases {
    private PodPhases() {}

    /** Whether the phase is Succeeded or Failed. */
    public static boolean finished(StoredObject pod) {
        if (!pod.mentions("\"Succeeded\"") && !pod.mentions("\"Failed\"")) {
            return false; // without parsing
        }
        String phase = Json.text(pod.view().path("status"), "phase");
        return phase.equals("Succeeded") || phase.equals("Failed");
    }

    /** Whether the pod's spec has changed since its creation, other than by its binding. Only then can it be resized. */
    public static boolean edited(StoredObject pod) {
        return pod.view().path("metadata").path("generation").asLong() > 1;
    }
}
