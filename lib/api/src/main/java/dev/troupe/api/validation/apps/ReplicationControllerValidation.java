package dev.troupe.api.validation.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import dev.troupe.api.validation.pod.TemplateRules;
import java.util.List;

/** Validates ReplicationControllers. Their selector is a map of labels, and may change. */
public final class ReplicationControllerValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode controller, Errors errors) {
        JsonNode spec = Fields.object(controller, "spec");
        errors.nonNegative(Path.SPEC, spec, "minReadySeconds");
        if (Fields.object(spec, "selector").isEmpty()) {
            errors.required(Path.SPEC.child("selector"));
        }
        errors.nonNegative(Path.SPEC, spec, "replicas");
        JsonNode template = Fields.object(spec, "template");
        Path path = Path.SPEC.child("template");
        if (template.isMissingNode()) {
            errors.required(path);
            return;
        }
        JsonNode labels = Fields.object(template, "metadata");
        if (!LabelRules.toMap(labels, "labels")
                .entrySet()
                .containsAll(LabelRules.toMap(spec, "selector").entrySet())) {
            TemplateRules.unselected(template, path, errors);
        }
        PodTemplateValidation.template(template, path, errors);
        TemplateRules.runsForever(template, "ReplicationController", path, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        WorkloadRules.counts(
                Fields.object(next, "status"),
                List.of("observedGeneration"),
                List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
                errors);
    }
}
