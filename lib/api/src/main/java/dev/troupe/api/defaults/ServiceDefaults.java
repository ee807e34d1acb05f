package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of Services and EndpointSlices. */
final class ServiceDefaults {
    private static final int AFFINITY_SECONDS = 10_800;
    private static final String CLUSTER = "Cluster";

    private static final int HTTPS = 443;

    private ServiceDefaults() {}

    static void service(ObjectNode service) {
        ObjectNode spec = TreeDefaults.child(service, "spec");
        TreeDefaults.text(spec, "sessionAffinity", "None");
        TreeDefaults.text(spec, "type", "ClusterIP");
        String type = Json.text(spec, "type");
        switch (Json.text(spec, "sessionAffinity")) {
            case "None" -> spec.remove("sessionAffinityConfig");
            case "ClientIP" ->
                TreeDefaults.nonZero(
                        TreeDefaults.child(TreeDefaults.child(spec, "sessionAffinityConfig"), "clientIP"),
                        "timeoutSeconds",
                        AFFINITY_SECONDS);
            default -> {}
        }
        for (ObjectNode port : TreeDefaults.objects(spec, "ports")) {
            TreeDefaults.text(port, "protocol", "TCP");
            JsonNode target = port.get("targetPort");
            boolean none = target == null
                    || target.isNull()
                    || (target.isTextual() ? target.asText().isEmpty() : target.asInt(1) == 0);
            if (none && port.has("port")) {
                port.set("targetPort", port.get("port"));
            }
        }
        boolean external = type.equals("NodePort") || type.equals("LoadBalancer");
        if (external || (!TreeDefaults.isAbsent(spec, "externalIPs") && type.equals("ClusterIP"))) {
            TreeDefaults.text(spec, "externalTrafficPolicy", CLUSTER);
        }
        if (external || type.equals("ClusterIP")) {
            TreeDefaults.text(spec, "internalTrafficPolicy", CLUSTER);
        }
        if (type.equals("LoadBalancer") && TreeDefaults.isAbsent(spec, "allocateLoadBalancerNodePorts")) {
            spec.put("allocateLoadBalancerNodePorts", true);
        }
    }

    static void pool(ObjectNode pool) {
        ObjectNode spec = TreeDefaults.child(pool, "spec");
        if (TreeDefaults.isAbsent(spec, "autoAssign")) {
            spec.put("autoAssign", true);
        }
    }

    static void apiService(ObjectNode apiService) {
        if (TreeDefaults.child(apiService, "spec").get("service") instanceof ObjectNode service) {
            TreeDefaults.number(service, "port", HTTPS);
        }
    }

    static void endpoints(ObjectNode endpoints) {
        for (ObjectNode subset : TreeDefaults.objects(endpoints, "subsets")) {
            TreeDefaults.objects(subset, "ports").forEach(port -> TreeDefaults.text(port, "protocol", "TCP"));
        }
    }

    static void slice(ObjectNode slice) {
        for (ObjectNode port : TreeDefaults.objects(slice, "ports")) {
            if (TreeDefaults.isAbsent(port, "name")) {
                port.put("name", "");
            }
            TreeDefaults.text(port, "protocol", "TCP");
        }
    }
}
