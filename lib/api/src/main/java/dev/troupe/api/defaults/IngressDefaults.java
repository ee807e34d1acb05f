package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of IngressClasses. The only default of an Ingress is its class, which admission sets. */
final class IngressDefaults {
    private IngressDefaults() {}

    static void ingressClass(ObjectNode ingressClass) {
        if (ingressClass.get("spec") instanceof ObjectNode spec
                && spec.get("parameters") instanceof ObjectNode parameters) {
            TreeDefaults.text(parameters, "scope", "Cluster");
        }
    }
}
