package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Bindings of roles: users, groups and roles are of RBAC's own API group. */
final class RbacDefaults {
    private static final String GROUP = "rbac.authorization.k8s.io";

    private RbacDefaults() {}

    static void binding(ObjectNode binding) {
        group(Json.child(binding, "roleRef"));
        for (JsonNode subject : binding.path("subjects")) {
            if (!Json.text(subject, "kind").equals("ServiceAccount")) {
                group(subject);
            }
        }
    }

    private static void group(JsonNode reference) {
        if (reference instanceof ObjectNode object
                && Json.text(object, "apiGroup").isEmpty()) {
            object.put("apiGroup", GROUP);
        }
    }
}
