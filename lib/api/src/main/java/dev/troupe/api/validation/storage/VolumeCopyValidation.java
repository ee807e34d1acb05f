package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** The names in a VolumeCopy become names of files on its node. */
public final class VolumeCopyValidation implements KindValidation {
    private static final List<String> PURPOSES =
            List.of("Snapshot", "Standby", "Backup", "Move", "New", "Revert", "Former");

    @Override
    public NameRule names() {
        return NameRule.DNS_LABEL;
    }

    @Override
    public void content(ObjectNode copy, Errors errors) {
        JsonNode spec = Fields.object(copy, "spec");
        oneOf(spec, "purpose", PURPOSES, errors);
        oneOf(spec, "form", List.of("FileSystem", "Block", "Directory"), errors);
        if (Fields.has(spec, "install")) {
            oneOf(spec, "install", List.of("NotYet", "Latest", "AsItIs"), errors);
        }
        if (Fields.text(spec, "nodeName").isEmpty()) {
            errors.required(Path.SPEC.child("nodeName"));
        }
        if (Fields.text(spec, "volumeName").isEmpty()
                && !Fields.text(spec, "purpose").equals("Snapshot")) {
            errors.required(Path.SPEC.child("volumeName"));
        }
        errors.nonNegative(Path.SPEC, spec, "intervalSeconds");
        errors.nonNegative(Path.SPEC, spec, "unitSize");
        names(spec, Path.SPEC, List.of("nodeName", "volumeName"), errors);
        List<String> ofSource = List.of("nodeName", "volumeName", "copyName", "backup");
        names(Fields.object(spec, "source"), Path.SPEC.child("source"), ofSource, errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        for (String field : List.of("nodeName", "volumeName", "purpose", "form")) {
            StorageRules.fixed(
                    Fields.object(old, "spec"), Fields.object(next, "spec"), field, Path.SPEC.child(field), errors);
        }
    }

    static void oneOf(JsonNode spec, String field, List<String> allowed, Errors errors) {
        if (!allowed.contains(Fields.text(spec, field))) {
            errors.notSupported(Path.SPEC.child(field), Fields.text(spec, field), allowed);
        }
    }

    /** Checks those that are given. */
    static void names(JsonNode parent, Path path, List<String> fields, Errors errors) {
        for (String field : fields) {
            String name = Fields.text(parent, field);
            if (!name.isEmpty()) {
                errors.invalid(path.child(field), name, Names.dnsSubdomain(name));
            }
        }
    }
}
