package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of HorizontalPodAutoscalers: 80% of the requested processor time, and complete rules if there are any. */
final class AutoscalerDefaults {
    private static final int UTILIZATION_PERCENT = 80;
    private static final int START_PODS = 4;
    private static final int ALL_PERCENT = 100;
    private static final int PERIOD_SECONDS = 15;
    private static final String POLICIES = "policies";

    private AutoscalerDefaults() {}

    static void apply(ObjectNode autoscaler) {
        ObjectNode spec = TreeDefaults.child(autoscaler, "spec");
        TreeDefaults.number(spec, "minReplicas", 1);
        if (TreeDefaults.isAbsent(spec, "metrics") || spec.path("metrics").isEmpty()) {
            ObjectNode metric = spec.putArray("metrics").addObject().put("type", "Resource");
            metric.putObject("resource")
                    .put("name", "cpu")
                    .putObject("target")
                    .put("type", "Utilization")
                    .put("averageUtilization", UTILIZATION_PERCENT);
        }
        if (!TreeDefaults.isAbsent(spec, "behavior")) {
            behavior(TreeDefaults.child(spec, "behavior"));
        }
    }

    private static void behavior(ObjectNode behavior) {
        ObjectNode up = TreeDefaults.child(behavior, "scaleUp");
        TreeDefaults.number(up, "stabilizationWindowSeconds", 0);
        if (TreeDefaults.isAbsent(up, POLICIES)) {
            ArrayNode policies = up.putArray(POLICIES);
            policy(policies, "Pods", START_PODS);
            policy(policies, "Percent", ALL_PERCENT);
        }
        ObjectNode down = TreeDefaults.child(behavior, "scaleDown");
        if (TreeDefaults.isAbsent(down, POLICIES)) {
            policy(down.putArray(POLICIES), "Percent", ALL_PERCENT);
        }
        for (ObjectNode rules : new ObjectNode[] {up, down}) {
            if (TreeDefaults.isAbsent(rules, "selectPolicy")) {
                rules.put("selectPolicy", "Max");
            }
        }
    }

    private static void policy(ArrayNode policies, String type, int value) {
        policies.addObject().put("type", type).put("value", value).put("periodSeconds", PERIOD_SECONDS);
    }
}
