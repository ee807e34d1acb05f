package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Defaults of NetworkPolicies: the policy type is Ingress, and also Egress if there are egress rules. */
final class NetworkPolicyDefaults {
    private NetworkPolicyDefaults() {}

    static void apply(ObjectNode policy) {
        ObjectNode spec = TreeDefaults.child(policy, "spec");
        for (String direction : List.of("ingress", "egress")) {
            for (ObjectNode rule : TreeDefaults.objects(spec, direction)) {
                TreeDefaults.objects(rule, "ports").forEach(port -> TreeDefaults.text(port, "protocol", "TCP"));
            }
        }
        if (TreeDefaults.isAbsent(spec, "policyTypes")
                || spec.path("policyTypes").isEmpty()) {
            var types = spec.putArray("policyTypes").add("Ingress");
            if (!spec.path("egress").isEmpty()) {
                types.add("Egress");
            }
        }
    }
}
