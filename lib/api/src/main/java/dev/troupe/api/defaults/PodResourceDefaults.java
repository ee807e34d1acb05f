package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.quantity.PodAmounts;
import java.util.Map;

/** Defaults for the resources of a pod as a whole, from its containers or its own limits. */
final class PodResourceDefaults {
    private static final String HUGE_PAGES = "hugepages-";

    private PodResourceDefaults() {}

    static void apply(ObjectNode spec) {
        if (!(spec.get("resources") instanceof ObjectNode resources)) {
            return;
        }
        boolean limited = !resources.path("limits").isEmpty();
        if (limited || !resources.path("requests").isEmpty()) {
            hugePages(spec, resources);
        }
        if (!resources.path("limits").isEmpty()) {
            requests(spec, resources);
        }
    }

    private static void hugePages(ObjectNode spec, ObjectNode resources) {
        PodAmounts.sum(spec, "limits").forEach((resource, amount) -> {
            boolean asked = resources.path("requests").has(resource)
                    || resources.path("limits").has(resource);
            if (resource.startsWith(HUGE_PAGES) && !asked) {
                TreeDefaults.child(resources, "limits").put(resource, amount.toString());
            }
        });
    }

    private static void requests(ObjectNode spec, ObjectNode resources) {
        ObjectNode requests = TreeDefaults.child(resources, "requests");
        PodAmounts.sum(spec, "requests").forEach((resource, amount) -> {
            if (!requests.has(resource) && isCompute(resource)) {
                requests.put(resource, amount.toString());
            }
        });
        for (Map.Entry<String, JsonNode> limit : resources.path("limits").properties()) {
            String resource = limit.getKey();
            if (!requests.has(resource) && (isCompute(resource) || resource.startsWith(HUGE_PAGES))) {
                requests.set(resource, limit.getValue());
            }
        }
        if (requests.isEmpty()) {
            resources.remove("requests");
        }
    }

    private static boolean isCompute(String resource) {
        return resource.equals("cpu") || resource.equals("memory");
    }
}
