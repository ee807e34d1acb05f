package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import java.util.Map;

/**
 * Validates VolumeAttachments: a volume, a node and the attacher. The spec is immutable; the status contains the
 * result.
 */
public final class VolumeAttachmentValidation implements KindValidation {
    private static final Path SOURCE = Path.SPEC.child("source");
    private static final int METADATA_MAX_BYTES = 256 * 1024;
    private static final int MESSAGE_MAX = 1024;

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode attachment, Errors errors) {
        JsonNode spec = Fields.object(attachment, "spec");
        StorageRules.driver(Fields.text(spec, "attacher"), Path.SPEC.child("attacher"), errors);
        source(Fields.object(spec, "source"), errors);
        String node = Fields.text(spec, "nodeName");
        errors.invalid(Path.SPEC.child("nodeName"), node, Names.dnsSubdomain(node));
        status(Fields.object(attachment, "status"), errors);
    }

    private static void source(JsonNode source, Errors errors) {
        boolean named = Fields.has(source, "persistentVolumeName");
        boolean inline = Fields.has(source, "inlineVolumeSpec");
        Path path = SOURCE.child("persistentVolumeName");
        String name = Fields.text(source, "persistentVolumeName");
        if (!named && !inline) {
            errors.required(SOURCE, "must specify exactly one of inlineVolumeSpec and persistentVolumeName");
        } else if (named && inline) {
            errors.forbidden(SOURCE, "must specify exactly one of inlineVolumeSpec and persistentVolumeName");
        } else if (named && name.isEmpty()) {
            errors.required(path, "must specify non empty persistentVolumeName");
        }
        if (named) {
            errors.invalid(path, name, Names.dnsSubdomain(name));
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        StorageRules.fixed(old, next, "spec", Path.SPEC, errors);
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        status(Fields.object(next, "status"), errors);
    }

    private static void status(JsonNode status, Errors errors) {
        long bytes = 0;
        for (Map.Entry<String, JsonNode> entry : Fields.entries(status, "attachmentMetadata")) {
            bytes += Sizes.utf8(entry.getKey()) + Sizes.utf8(Fields.text(entry.getValue()));
        }
        if (bytes > METADATA_MAX_BYTES) {
            errors.tooLong(Path.STATUS.child("attachmentMetadata"), METADATA_MAX_BYTES);
        }
        for (String field : new String[] {"attachError", "detachError"}) {
            JsonNode error = Fields.object(status, field);
            Path path = Path.STATUS.child(field);
            if (Sizes.utf8(Fields.text(error, "message")) > MESSAGE_MAX) {
                errors.tooLong(path.child("message"), METADATA_MAX_BYTES);
            }
            Long code = Fields.optionalNumber(error, "errorCode");
            if (code != null) {
                errors.inRange(path.child("errorCode"), code, 0, Integer.MAX_VALUE);
            }
        }
    }
}
