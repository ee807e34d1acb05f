package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates ValidatingWebhookConfigurations and MutatingWebhookConfigurations. */
public final class WebhookConfigurationValidation implements KindValidation {
    private static final List<String> SIDE_EFFECTS = List.of("None", "NoneOnDryRun");
    private static final int LONGEST_TIMEOUT_SECONDS = 30;
    private static final int FEWEST_SEGMENTS = 3;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode configuration, Errors errors) {
        Set<String> names = new HashSet<>();
        int i = 0;
        for (JsonNode webhook : Fields.list(configuration, "webhooks")) {
            Path path = Path.root("webhooks").index(i++);
            webhook(webhook, path, errors);
            WebhookRules.reviewVersions(
                    Fields.list(webhook, "admissionReviewVersions"), path.child("admissionReviewVersions"), errors);
            String name = Fields.text(webhook, "name");
            if (!name.isEmpty() && !names.add(name)) {
                errors.duplicate(path.child("name"), name);
            }
        }
    }

    private static void webhook(JsonNode webhook, Path path, Errors errors) {
        name(Fields.text(webhook, "name"), path.child("name"), errors);
        int i = 0;
        for (JsonNode rule : Fields.list(webhook, "rules")) {
            AdmissionRules.rule(rule, path.child("rules").index(i++), errors);
        }
        optional(webhook, "failurePolicy", AdmissionRules.FAILURE_POLICIES, path, errors);
        optional(webhook, "matchPolicy", AdmissionRules.MATCH_POLICIES, path, errors);
        if (!Fields.has(webhook, "sideEffects")) {
            errors.required(path.child("sideEffects"), "must specify one of " + String.join(", ", SIDE_EFFECTS));
        }
        optional(webhook, "sideEffects", SIDE_EFFECTS, path, errors);
        Long timeout = Fields.optionalNumber(webhook, "timeoutSeconds");
        if (timeout != null && (timeout < 1 || timeout > LONGEST_TIMEOUT_SECONDS)) {
            errors.invalid(path.child("timeoutSeconds"), timeout, "the timeout value must be between 1 and 30 seconds");
        }
        for (String selector : new String[] {"namespaceSelector", "objectSelector"}) {
            LabelRules.selector(Fields.object(webhook, selector), path.child(selector), errors);
        }
        optional(webhook, "reinvocationPolicy", AdmissionRules.REINVOCATION_POLICIES, path, errors);
        WebhookRules.address(Fields.object(webhook, "clientConfig"), path.child("clientConfig"), errors);
        AdmissionRules.conditions(Fields.list(webhook, "matchConditions"), path.child("matchConditions"), errors);
    }

    private static void optional(JsonNode webhook, String field, List<String> supported, Path path, Errors errors) {
        if (Fields.has(webhook, field) && !supported.contains(Fields.text(webhook, field))) {
            errors.notSupported(path.child(field), Fields.text(webhook, field), supported);
        }
    }

    private static void name(String name, Path path, Errors errors) {
        List<String> messages = Names.dnsSubdomain(name);
        if (name.isEmpty()) {
            errors.required(path);
        } else if (!messages.isEmpty()) {
            errors.invalid(path, name, String.join(",", messages));
        } else if (name.split("\\.").length < FEWEST_SEGMENTS) {
            errors.invalid(path, name, "should be a domain with at least three segments separated by dots");
        }
    }
}
