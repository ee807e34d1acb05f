package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of ReplicaSets, Deployments and PodTemplates: replicas, update strategy, and the pod template. */
final class WorkloadDefaults {
    private static final int REVISION_HISTORY_LIMIT = 10;
    private static final int PROGRESS_DEADLINE_SECONDS = 600;
    private static final String ROLLING_SHARE = "25%";

    private WorkloadDefaults() {}

    static void replicaSet(ObjectNode replicaSet) {
        ObjectNode spec = TreeDefaults.child(replicaSet, "spec");
        TreeDefaults.number(spec, "replicas", 1);
        template(spec);
    }

    static void deployment(ObjectNode deployment) {
        ObjectNode spec = TreeDefaults.child(deployment, "spec");
        TreeDefaults.number(spec, "replicas", 1);
        ObjectNode strategy = TreeDefaults.child(spec, "strategy");
        TreeDefaults.text(strategy, "type", "RollingUpdate");
        if (Json.text(strategy, "type").equals("RollingUpdate")) {
            ObjectNode rolling = TreeDefaults.child(strategy, "rollingUpdate");
            share(rolling, "maxUnavailable");
            share(rolling, "maxSurge");
        }
        TreeDefaults.number(spec, "revisionHistoryLimit", REVISION_HISTORY_LIMIT);
        TreeDefaults.number(spec, "progressDeadlineSeconds", PROGRESS_DEADLINE_SECONDS);
        template(spec);
    }

    private static void share(ObjectNode rolling, String field) {
        if (TreeDefaults.isAbsent(rolling, field)) {
            rolling.put(field, ROLLING_SHARE);
        }
    }

    /** Defaults of an object's pod template. */
    static void template(ObjectNode owner) {
        PodSpecDefaults.apply(TreeDefaults.child(TreeDefaults.child(owner, "template"), "spec"));
    }
}
