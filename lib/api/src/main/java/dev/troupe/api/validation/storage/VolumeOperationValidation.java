package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** The rules of a VolumeOperation. */
public final class VolumeOperationValidation implements KindValidation {
    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode operation, Errors errors) {
        JsonNode spec = Fields.object(operation, "spec");
        String type = Fields.text(spec, "type");
        VolumeCopyValidation.oneOf(spec, "type", List.of("Move", "Revert", "Promote", "Restore"), errors);
        VolumeCopyValidation.names(spec, Path.SPEC, List.of("claimName", "nodeName", "snapshotName", "backup"), errors);
        if (Fields.text(spec, "claimName").isEmpty()) {
            errors.required(Path.SPEC.child("claimName"));
        }
        if (type.equals("Revert") && Fields.text(spec, "snapshotName").isEmpty()) {
            errors.required(Path.SPEC.child("snapshotName"));
        }
        forbid(spec, "snapshotName", !type.equals("Revert"), errors);
        forbid(spec, "nodeName", type.equals("Revert"), errors);
        forbid(spec, "backup", !type.equals("Restore"), errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "spec", Path.SPEC, errors);
    }

    private static void forbid(JsonNode spec, String field, boolean isForbidden, Errors errors) {
        if (isForbidden && !Fields.text(spec, field).isEmpty()) {
            errors.forbidden(Path.SPEC.child(field), "may not be set for the type " + Fields.text(spec, "type"));
        }
    }
}
