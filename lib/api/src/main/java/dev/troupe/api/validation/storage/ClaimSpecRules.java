package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rules for the spec of a PersistentVolumeClaim, also in templates. PersistentVolumes share some of them. */
public final class ClaimSpecRules {
    private static final String ONE_POD = "ReadWriteOncePod";
    private static final List<String> ACCESS_MODES = List.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", ONE_POD);
    private static final List<String> VOLUME_MODES = List.of("Block", "Filesystem");

    private ClaimSpecRules() {}

    public static void check(JsonNode spec, Path path, Errors errors) {
        accessModes(Fields.list(spec, "accessModes"), path.child("accessModes"), errors);
        LabelRules.selector(Fields.object(spec, "selector"), path.child("selector"), errors);
        storage(
                Fields.object(Fields.object(spec, "resources"), "requests").get("storage"),
                path.child("resources").key("storage"),
                errors);
        className(spec, "storageClassName", path, errors);
        volumeMode(spec, path, errors);
        for (String source : List.of("dataSource", "dataSourceRef")) {
            if (Fields.has(spec, source)) {
                source(Fields.object(spec, source), path.child(source), errors);
            }
        }
        JsonNode reference = Fields.object(spec, "dataSourceRef");
        if (Fields.has(spec, "dataSource")
                && Fields.has(spec, "dataSourceRef")
                && Fields.text(reference, "namespace").isEmpty()
                && !Fields.object(spec, "dataSource").equals(reference)) {
            errors.invalid(path, "dataSource", "must match dataSourceRef");
        }
        className(spec, "volumeAttributesClassName", path, errors);
    }

    static void volumeMode(JsonNode spec, Path path, Errors errors) {
        if (Fields.has(spec, "volumeMode") && !VOLUME_MODES.contains(Fields.text(spec, "volumeMode"))) {
            errors.notSupported(path.child("volumeMode"), Fields.text(spec, "volumeMode"), VOLUME_MODES);
        }
    }

    static void accessModes(JsonNode modes, Path path, Errors errors) {
        if (modes.isEmpty()) {
            errors.required(path, "at least 1 access mode is required");
        }
        boolean onePod = false;
        boolean others = false;
        for (JsonNode mode : modes) {
            String name = Fields.text(mode);
            if (!ACCESS_MODES.contains(name)) {
                errors.notSupported(path, name, ACCESS_MODES);
            } else if (name.equals(ONE_POD)) {
                onePod = true;
            } else {
                others = true;
            }
        }
        if (onePod && others) {
            errors.forbidden(path, "may not use ReadWriteOncePod with other access modes");
        }
    }

    static void storage(@Nullable JsonNode amount, Path path, Errors errors) {
        if (amount == null) {
            errors.required(path);
            return;
        }
        Quantity quantity = ResourceQuantities.parse(amount);
        if (quantity == null) {
            errors.invalid(path, Fields.text(amount), Quantity.FORMAT_ERROR);
        } else if (quantity.signum() <= 0) {
            errors.invalid(path, quantity.toString(), Errors.NOT_POSITIVE);
        }
    }

    static void className(JsonNode spec, String field, Path path, Errors errors) {
        String name = Fields.text(spec, field);
        if (!name.isEmpty()) {
            errors.invalid(path.child(field), name, Names.dnsSubdomain(name));
        }
    }

    private static void source(JsonNode source, Path path, Errors errors) {
        for (String field : List.of("name", "kind")) {
            if (Fields.text(source, field).isEmpty()) {
                errors.required(path.child(field));
            }
        }
        String group = Fields.text(source, "apiGroup");
        String kind = Fields.text(source, "kind");
        if (group.isEmpty() && !kind.equals("PersistentVolumeClaim")) {
            errors.invalid(path, kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        } else if (!group.isEmpty()) {
            errors.invalid(path.child("apiGroup"), group, Names.dnsSubdomain(group));
        }
    }
}
