package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of webhook configurations, admission policies and their bindings. */
final class AdmissionDefaults {
    private static final int TIMEOUT_SECONDS = 10;
    private static final int HTTPS = 443;

    private AdmissionDefaults() {}

    static void validatingWebhooks(ObjectNode configuration) {
        TreeDefaults.objects(configuration, "webhooks").forEach(AdmissionDefaults::webhook);
    }

    static void mutatingWebhooks(ObjectNode configuration) {
        for (ObjectNode webhook : TreeDefaults.objects(configuration, "webhooks")) {
            webhook(webhook);
            absent(webhook, "reinvocationPolicy", "Never");
        }
    }

    private static void webhook(ObjectNode webhook) {
        absent(webhook, "failurePolicy", "Fail");
        match(webhook, "rules");
        TreeDefaults.number(webhook, "timeoutSeconds", TIMEOUT_SECONDS);
        if (webhook.path("clientConfig").get("service") instanceof ObjectNode service) {
            TreeDefaults.number(service, "port", HTTPS);
        }
    }

    static void policy(ObjectNode policy) {
        ObjectNode spec = TreeDefaults.child(policy, "spec");
        absent(spec, "failurePolicy", "Fail");
        if (spec.get("matchConstraints") instanceof ObjectNode match) {
            match(match, "resourceRules", "excludeResourceRules");
        }
    }

    static void binding(ObjectNode binding) {
        if (binding.path("spec").get("matchResources") instanceof ObjectNode match) {
            match(match, "resourceRules", "excludeResourceRules");
        }
    }

    private static void match(ObjectNode match, String... rules) {
        absent(match, "matchPolicy", "Equivalent");
        TreeDefaults.child(match, "namespaceSelector");
        TreeDefaults.child(match, "objectSelector");
        for (String list : rules) {
            TreeDefaults.objects(match, list).forEach(rule -> absent(rule, "scope", "*"));
        }
    }

    /** An empty text stays, and is not valid. */
    private static void absent(ObjectNode parent, String field, String value) {
        if (TreeDefaults.isAbsent(parent, field)) {
            parent.put(field, value);
        }
    }
}
