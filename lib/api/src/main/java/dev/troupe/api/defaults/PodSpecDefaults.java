package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of PodSpecs in Pods and templates. */
final class PodSpecDefaults {
    private static final int TERMINATION_GRACE_SECONDS = 30;

    private PodSpecDefaults() {}

    static void apply(ObjectNode spec) {
        for (ObjectNode volume : TreeDefaults.objects(spec, "volumes")) {
            VolumeDefaults.apply(volume);
        }
        for (String list : new String[] {"initContainers", "containers", "ephemeralContainers"}) {
            for (ObjectNode container : TreeDefaults.objects(spec, list)) {
                ContainerDefaults.apply(container);
            }
        }
        TreeDefaults.text(spec, "restartPolicy", "Always");
        TreeDefaults.number(spec, "terminationGracePeriodSeconds", TERMINATION_GRACE_SECONDS);
        TreeDefaults.text(spec, "dnsPolicy", "ClusterFirst");
        serviceAccount(spec);
        TreeDefaults.child(spec, "securityContext");
        TreeDefaults.text(spec, "schedulerName", "default-scheduler");
    }

    /** The field has an old and a new name, which always have the same value. */
    private static void serviceAccount(ObjectNode spec) {
        String name = Json.text(spec, "serviceAccountName");
        if (name.isEmpty()) {
            name = Json.text(spec, "serviceAccount");
        }
        if (!name.isEmpty()) {
            spec.put("serviceAccountName", name);
            spec.put("serviceAccount", name);
        }
    }
}
