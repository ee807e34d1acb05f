package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of DaemonSets: an update replaces the pod of one node at a time. */
final class DaemonSetDefaults {
    private DaemonSetDefaults() {}

    static void apply(ObjectNode set) {
        ObjectNode spec = TreeDefaults.child(set, "spec");
        ObjectNode strategy = TreeDefaults.child(spec, "updateStrategy");
        TreeDefaults.text(strategy, "type", "RollingUpdate");
        if (Json.text(strategy, "type").equals("RollingUpdate")) {
            ObjectNode rolling = TreeDefaults.child(strategy, "rollingUpdate");
            TreeDefaults.number(rolling, "maxUnavailable", 1);
            TreeDefaults.number(rolling, "maxSurge", 0);
        }
        TreeDefaults.number(spec, "revisionHistoryLimit", 10);
        WorkloadDefaults.template(spec);
    }
}
