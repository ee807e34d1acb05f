package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Defaults for Pods that do not apply to pod templates, so that templates stay as their authors wrote them. */
final class PodDefaults {
    private PodDefaults() {}

    static void apply(ObjectNode pod) {
        ObjectNode spec = TreeDefaults.child(pod, "spec");
        PodSpecDefaults.apply(spec);
        if (spec.path("terminationGracePeriodSeconds").asLong() < 0) {
            spec.put("terminationGracePeriodSeconds", 1);
        }
        if (TreeDefaults.isAbsent(spec, "enableServiceLinks")) {
            spec.put("enableServiceLinks", true);
        }
        boolean hostNetwork = spec.path("hostNetwork").asBoolean(false);
        for (String list : new String[] {"containers", "initContainers"}) {
            for (ObjectNode container : TreeDefaults.objects(spec, list)) {
                requestsFromLimits(container);
                if (hostNetwork) {
                    hostPorts(container);
                }
            }
        }
        PodResourceDefaults.apply(spec);
        if (pod.get("status") instanceof ObjectNode status) {
            PairedFields.align(status, "podIP", "podIPs", "ip");
        }
    }

    private static void requestsFromLimits(ObjectNode container) {
        if (container.get("resources") instanceof ObjectNode resources) {
            fillRequests(resources);
        }
    }

    private static void fillRequests(ObjectNode resources) {
        if (!(resources.get("limits") instanceof ObjectNode limits) || limits.isEmpty()) {
            return;
        }
        ObjectNode requests = TreeDefaults.child(resources, "requests");
        for (Map.Entry<String, JsonNode> limit : limits.properties()) {
            if (!requests.has(limit.getKey())) {
                requests.set(limit.getKey(), limit.getValue().deepCopy());
            }
        }
    }

    private static void hostPorts(ObjectNode container) {
        for (ObjectNode port : TreeDefaults.objects(container, "ports")) {
            JsonNode containerPort = port.get("containerPort");
            if (containerPort != null && containerPort.isInt()) {
                TreeDefaults.nonZero(port, "hostPort", containerPort.intValue());
            }
        }
    }
}
