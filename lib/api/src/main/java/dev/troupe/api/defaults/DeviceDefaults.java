package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of ResourceClaims and their templates: a request is for exactly one device. */
final class DeviceDefaults {
    private DeviceDefaults() {}

    static void claim(ObjectNode claim) {
        spec(TreeDefaults.child(claim, "spec"));
    }

    static void template(ObjectNode template) {
        spec(TreeDefaults.child(TreeDefaults.child(template, "spec"), "spec"));
    }

    private static void spec(ObjectNode spec) {
        for (ObjectNode request : TreeDefaults.objects(TreeDefaults.child(spec, "devices"), "requests")) {
            if (request.get("exactly") instanceof ObjectNode exactly) {
                count(exactly);
            }
            TreeDefaults.objects(request, "firstAvailable").forEach(DeviceDefaults::count);
        }
    }

    private static void count(ObjectNode wanted) {
        TreeDefaults.text(wanted, "allocationMode", "ExactCount");
        if (Json.text(wanted, "allocationMode").equals("ExactCount")) {
            TreeDefaults.nonZero(wanted, "count", 1);
        }
    }
}
