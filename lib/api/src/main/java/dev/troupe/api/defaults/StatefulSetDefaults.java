package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of StatefulSets: pods start one after the other, and their volumes outlive them. */
final class StatefulSetDefaults {
    private StatefulSetDefaults() {}

    static void apply(ObjectNode set) {
        ObjectNode spec = TreeDefaults.child(set, "spec");
        TreeDefaults.text(spec, "podManagementPolicy", "OrderedReady");
        ObjectNode strategy = TreeDefaults.child(spec, "updateStrategy");
        if (Json.text(strategy, "type").isEmpty()) {
            strategy.put("type", "RollingUpdate");
            TreeDefaults.child(strategy, "rollingUpdate");
        }
        if (Json.text(strategy, "type").equals("RollingUpdate")
                && strategy.get("rollingUpdate") instanceof ObjectNode rolling) {
            TreeDefaults.number(rolling, "partition", 0);
        }
        ObjectNode retention = TreeDefaults.child(spec, "persistentVolumeClaimRetentionPolicy");
        TreeDefaults.text(retention, "whenDeleted", "Retain");
        TreeDefaults.text(retention, "whenScaled", "Retain");
        TreeDefaults.number(spec, "replicas", 1);
        TreeDefaults.number(spec, "revisionHistoryLimit", 10);
        TreeDefaults.objects(spec, "volumeClaimTemplates").forEach(StatefulSetDefaults::claim);
        WorkloadDefaults.template(spec);
    }

    /** As in Kubernetes, a template also gets the type and the phase of a new claim. */
    private static void claim(ObjectNode claim) {
        TreeDefaults.text(claim, "apiVersion", "v1");
        TreeDefaults.text(claim, "kind", "PersistentVolumeClaim");
        TreeDefaults.text(TreeDefaults.child(claim, "spec"), "volumeMode", "Filesystem");
        TreeDefaults.text(TreeDefaults.child(claim, "status"), "phase", "Pending");
    }
}
