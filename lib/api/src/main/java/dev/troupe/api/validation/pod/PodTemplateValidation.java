package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;

/** Validates PodTemplates, which may have any restart policy. */
public final class PodTemplateValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode podTemplate, Errors errors) {
        template(Fields.object(podTemplate, "template"), Path.TEMPLATE, errors);
    }

    /** The rules for all pod templates. */
    public static void template(JsonNode template, Path path, Errors errors) {
        JsonNode metadata = Fields.object(template, "metadata");
        LabelRules.labels(metadata, "labels", path.child("labels"), errors);
        MetadataRules.annotations(metadata, path.child("annotations"), errors);
        PodValidation.annotations(metadata, path.child("annotations"), errors);
        JsonNode spec = Fields.object(template, "spec");
        Path specPath = path.child("spec");
        PodSpecRules.check(spec, "", false, specPath, errors);
        if (!Fields.list(spec, "ephemeralContainers").isEmpty()) {
            errors.forbidden(specPath.child("ephemeralContainers"), "ephemeral containers not allowed in pod template");
        }
    }
}
