package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.storage.StorageRules;
import java.util.List;

/** Validates ResourceClaimTemplates: labels, annotations and the spec of claims for pods, all immutable. */
public final class ResourceClaimTemplateValidation implements KindValidation {
    private static final Path METADATA = Path.SPEC.child("metadata");
    private static final List<String> ALLOWED = List.of("labels", "annotations");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void create(ObjectNode template, Errors errors) {
        JsonNode spec = Fields.object(template, "spec");
        JsonNode metadata = Fields.object(spec, "metadata");
        MetadataRules.annotations(metadata, METADATA.child("annotations"), errors);
        LabelRules.labels(metadata, "labels", METADATA.child("labels"), errors);
        metadata.fieldNames().forEachRemaining(field -> {
            if (!ALLOWED.contains(field) && Fields.has(metadata, field)) {
                errors.forbidden(METADATA.child(field), "cannot be set");
            }
        });
        DeviceClaimRules.check(Fields.object(spec, "spec"), Path.SPEC.child("spec"), errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "spec", Path.SPEC, errors);
    }
}
