package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates ValidatingAdmissionPolicyBindings and MutatingAdmissionPolicyBindings.
 *
 * @param mutating whether it is a MutatingAdmissionPolicyBinding
 */
public record AdmissionBindingValidation(boolean mutating) implements KindValidation {
    public static final AdmissionBindingValidation VALIDATING = new AdmissionBindingValidation(false);
    public static final AdmissionBindingValidation MUTATING = new AdmissionBindingValidation(true);

    private static final List<String> ACTIONS = List.of("Audit", "Deny", "Warn");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode binding, Errors errors) {
        JsonNode spec = Fields.object(binding, "spec");
        String policy = Fields.text(spec, "policyName");
        if (policy.isEmpty()) {
            errors.required(Path.SPEC.child("policyName"));
        } else {
            errors.invalid(Path.SPEC.child("policyName"), policy, Names.dnsSubdomain(policy));
        }
        if (Fields.has(spec, "paramRef")) {
            AdmissionRules.paramReference(Fields.object(spec, "paramRef"), Path.SPEC.child("paramRef"), errors);
        }
        if (Fields.has(spec, "matchResources")) {
            AdmissionRules.match(
                    Fields.object(spec, "matchResources"), mutating, Path.SPEC.child("matchResources"), errors);
        }
        if (!mutating) {
            actions(Fields.list(spec, "validationActions"), Path.SPEC.child("validationActions"), errors);
        }
    }

    private static void actions(JsonNode actions, Path path, Errors errors) {
        Set<String> seen = new HashSet<>();
        int i = 0;
        for (JsonNode element : actions) {
            String action = Fields.text(element);
            Path at = path.index(i++);
            if (!ACTIONS.contains(action)) {
                errors.notSupported(at, action, ACTIONS);
            }
            if (!seen.add(action)) {
                errors.duplicate(at, action);
            }
        }
        if (seen.contains("Deny") && seen.contains("Warn")) {
            errors.invalid(
                    path,
                    actions,
                    "must not contain both Deny and Warn (repeating the same validation failure information in the"
                            + " API response and headers serves no purpose)");
        }
        if (seen.isEmpty()) {
            errors.required(path, "at least one validation action is required");
        }
    }
}
