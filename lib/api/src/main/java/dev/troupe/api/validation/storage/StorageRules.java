package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Common rules of the kinds in storage.k8s.io and resource.k8s.io. */
public final class StorageRules {
    private static final int DRIVER_NAME_MAX = 63;
    private static final int PARAMETERS_MAX = 512;
    private static final int PARAMETERS_MAX_BYTES = 256 * 1024;

    private StorageRules() {}

    /** The name of a CSI driver, or of a driver of devices, which has the same rules. */
    public static void driver(String name, Path path, Errors errors) {
        if (name.isEmpty()) {
            errors.required(path);
            return;
        }
        if (name.length() > DRIVER_NAME_MAX) {
            errors.tooLong(path, DRIVER_NAME_MAX);
        }
        errors.invalid(path, name, Names.dnsSubdomain(name.toLowerCase(Locale.ROOT)));
    }

    /** Checks the provisioner: a driver, or a plugin's name as {@code kubernetes.io/no-provisioner}. */
    static void provisioner(String name, Path path, Errors errors) {
        if (name.isEmpty()) {
            errors.required(path);
        } else {
            String lower = name.toLowerCase(Locale.ROOT);
            errors.invalid(path, lower, Names.qualified(lower));
        }
    }

    static void parameters(JsonNode parent, Path path, Errors errors) {
        Set<Map.Entry<String, JsonNode>> parameters = Fields.entries(parent, "parameters");
        if (parameters.size() > PARAMETERS_MAX) {
            errors.tooLong(path, PARAMETERS_MAX);
            return;
        }
        long bytes = 0;
        for (Map.Entry<String, JsonNode> parameter : parameters) {
            if (parameter.getKey().isEmpty()) {
                errors.invalid(path, "", "field can not be empty.");
            }
            bytes += Sizes.utf8(parameter.getKey()) + Sizes.utf8(Fields.text(parameter.getValue()));
        }
        if (bytes > PARAMETERS_MAX_BYTES) {
            errors.tooLong(path, PARAMETERS_MAX_BYTES);
        }
    }

    /** Checks topology terms, of which a volume must match one; duplicates are invalid. */
    static void topologies(JsonNode terms, Path path, Errors errors) {
        Set<Map<String, Set<String>>> seen = new HashSet<>();
        int i = 0;
        for (JsonNode term : terms) {
            Path at = path.index(i++).child("matchLabelExpressions");
            if (!seen.add(topology(term, at, errors))) {
                errors.duplicate(at, "");
            }
        }
    }

    private static Map<String, Set<String>> topology(JsonNode term, Path path, Errors errors) {
        Map<String, Set<String>> values = new HashMap<>();
        int i = 0;
        for (JsonNode expression : Fields.list(term, "matchLabelExpressions")) {
            Path at = path.index(i++);
            Set<String> allowed = distinct(Fields.list(expression, "values"), at.child("values"), errors);
            if (allowed.isEmpty()) {
                errors.required(at.child("values"));
            }
            String key = Fields.text(expression, "key");
            LabelRules.labelName(key, at.child("key"), errors);
            if (values.put(key, allowed) != null) {
                errors.duplicate(at.child("key"), key);
            }
        }
        return values;
    }

    /** The texts of a list; reports duplicates. */
    static Set<String> distinct(JsonNode list, Path path, Errors errors) {
        Set<String> texts = new HashSet<>();
        int i = 0;
        for (JsonNode element : list) {
            String text = Fields.text(element);
            Path at = path.index(i++);
            if (!texts.add(text)) {
                errors.duplicate(at, text);
            }
        }
        return texts;
    }

    /** Checks that a field is unchanged. */
    public static void fixed(JsonNode old, JsonNode next, String field, Path path, Errors errors) {
        if (!old.path(field).equals(next.path(field))) {
            errors.invalid(path, next.path(field), Errors.IMMUTABLE);
        }
    }
}
