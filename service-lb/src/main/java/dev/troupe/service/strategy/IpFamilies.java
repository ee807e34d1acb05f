package dev.troupe.service.strategy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.List;

/**
 * The IP families in the spec of a Service. The cluster has IPv4 only. A headless Service without a selector is only a name
 * for endpoints that others provide, so it has both families by default.
 */
final class IpFamilies {
    private static final String FAMILIES = "ipFamilies";
    private static final String POLICY = "ipFamilyPolicy";
    private static final String SINGLE = "SingleStack";

    private IpFamilies() {}

    static void complete(ObjectNode spec) {
        if (Json.text(spec, POLICY).isEmpty()) {
            spec.put(POLICY, isOnlyName(spec) ? "RequireDualStack" : SINGLE);
        }
        if (spec.path(FAMILIES).isEmpty()) {
            spec.putArray(FAMILIES).add("IPv4");
        }
        if (isOnlyName(spec)
                && !Json.text(spec, POLICY).equals(SINGLE)
                && spec.path(FAMILIES).size() == 1) {
            String first = spec.path(FAMILIES).path(0).asText();
            spec.putArray(FAMILIES).add(first).add(first.equals("IPv4") ? "IPv6" : "IPv4");
        }
    }

    /** A Service that is only a name keeps its policy, and loses its second family when it becomes more than that. */
    static void update(JsonNode before, ObjectNode after) {
        boolean staysName = isOnlyName(before) && isOnlyName(after);
        if (staysName && !after.has(POLICY) && before.has(POLICY)) {
            after.set(POLICY, before.get(POLICY));
        }
        boolean isSingle = !staysName || Json.text(after, POLICY).equals(SINGLE);
        if (isSingle && before.path(FAMILIES).size() > 1) {
            for (String field : List.of(FAMILIES, POLICY)) {
                if (after.path(field).equals(before.path(field))) {
                    after.remove(field);
                }
            }
        }
    }

    private static boolean isOnlyName(JsonNode spec) {
        return Json.text(spec, "clusterIP").equals("None")
                && spec.path("selector").isEmpty();
    }
}
