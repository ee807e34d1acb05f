package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.ResourceRules;
import dev.troupe.api.validation.storage.StorageRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates RuntimeClasses: an immutable handler, the overhead, and the scheduling constraints. */
public final class RuntimeClassValidation implements KindValidation {
    private static final Path HANDLER = Path.root("handler");
    private static final Path SCHEDULING = Path.root("scheduling");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode runtimeClass, Errors errors) {
        String handler = Fields.text(runtimeClass, "handler");
        if (handler.isEmpty()) {
            errors.required(HANDLER);
        } else {
            errors.invalid(HANDLER, handler, Names.dnsLabel(handler));
        }
        ResourceRules.amounts(
                Fields.object(runtimeClass, "overhead"),
                "podFixed",
                Path.root("overhead").child("limits"),
                errors);
        JsonNode scheduling = Fields.object(runtimeClass, "scheduling");
        LabelRules.labels(scheduling, "nodeSelector", SCHEDULING.child("nodeSelector"), errors);
        JsonNode tolerations = Fields.list(scheduling, "tolerations");
        TaintRules.tolerations(tolerations, SCHEDULING.child("tolerations"), errors);
        Set<List<String>> seen = new HashSet<>();
        int i = 0;
        for (JsonNode toleration : tolerations) {
            Path at = SCHEDULING.child("tolerations").index(i++);
            List<String> key = List.of(
                    Fields.text(toleration, "key"),
                    Fields.text(toleration, "operator"),
                    Fields.text(toleration, "value"),
                    Fields.text(toleration, "effect"));
            if (!seen.add(key)) {
                errors.duplicate(at, toleration, "");
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "handler", HANDLER, errors);
    }
}
