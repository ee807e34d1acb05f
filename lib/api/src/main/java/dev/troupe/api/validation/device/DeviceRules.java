package dev.troupe.api.validation.device;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.Sizes;
import dev.troupe.api.validation.storage.StorageRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Common rules of the kinds in resource.k8s.io: lists with limits, names, taints and tolerations. */
public final class DeviceRules {
    public static final int LIST_MAX = 32;
    public static final int NOT_LIMITED = -1;

    private static final int ID_MAX = 32;
    private static final int CONDITIONS_MAX = 4;
    private static final int EXPRESSION_MAX = 10 * 1024;
    static final int DATA_MAX_BYTES = 10 * 1024;
    private static final String ID_FORMAT = "[A-Za-z_][A-Za-z0-9_]*";
    private static final Pattern ID = Pattern.compile(ID_FORMAT);
    private static final String ID_MESSAGE = Names.regex(
            "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric "
                    + "characters or '_'",
            ID_FORMAT,
            "my_name",
            "MY_NAME",
            "MyName");
    private static final List<String> EFFECTS = List.of("NoExecute", "NoSchedule", "None");
    private static final List<String> OPERATORS = List.of("Equal", "Exists");

    private DeviceRules() {}

    /** Checks one element of a list. */
    interface Check {
        void element(JsonNode element, Path path);
    }

    /** Checks every element, unless there are too many. */
    public static boolean list(JsonNode list, int limit, Path path, Errors errors, Check check) {
        if (limit != NOT_LIMITED && list.size() > limit) {
            errors.tooMany(path, list.size(), limit);
            return false;
        }
        int i = 0;
        for (JsonNode element : list) {
            check.element(element, path.index(i++));
        }
        return true;
    }

    /** As {@link #list}; no two elements may have the same key. */
    public static void set(
            JsonNode list, int limit, Function<JsonNode, String> key, Path path, Errors errors, Check check) {
        if (list(list, limit, path, errors, check)) {
            Set<String> keys = new HashSet<>();
            int i = 0;
            for (JsonNode element : list) {
                String text = key.apply(element);
                Path at = path.index(i++);
                if (!keys.add(text)) {
                    errors.duplicate(at, text);
                }
            }
        }
    }

    static String nameOf(JsonNode element) {
        return Fields.text(element, "name");
    }

    /** The name of a pool: one or more subdomains between slashes. */
    public static void pool(String name, Path path, Errors errors) {
        if (name.isEmpty()) {
            errors.required(path);
            return;
        }
        if (name.length() > Names.SUBDOMAIN_MAX) {
            errors.tooLong(path, Names.SUBDOMAIN_MAX);
        }
        for (String part : name.split("/", -1)) {
            errors.invalid(path, part, Names.dnsSubdomain(part));
        }
    }

    /** The name of an attribute or a capacity: an identifier, perhaps after a driver's name and a slash. */
    static void qualifiedName(String name, Path path, Errors errors) {
        String[] parts = name.split("/", -1);
        if (parts.length == 2) {
            if (parts[0].isEmpty()) {
                errors.invalid(path, "", "the domain must not be empty");
            } else {
                StorageRules.driver(parts[0], path, errors);
            }
            if (parts[1].isEmpty()) {
                errors.invalid(path, "", "the name must not be empty");
                return;
            }
        }
        if (parts.length <= 2) {
            String id = parts[parts.length - 1];
            if (id.length() > ID_MAX) {
                errors.tooLong(path, ID_MAX);
            }
            if (!ID.matcher(id).matches()) {
                errors.invalid(path, id, ID_MESSAGE);
            }
        }
    }

    /** Checks CEL expressions that select devices: only their length, not their content. */
    static void selectors(JsonNode owner, Path path, Errors errors) {
        list(Fields.list(owner, "selectors"), LIST_MAX, path.child("selectors"), errors, (selector, at) -> {
            if (!Fields.has(selector, "cel")) {
                errors.required(at.child("cel"));
            } else if (Sizes.utf8(Fields.text(selector.path("cel"), "expression")) > EXPRESSION_MAX) {
                errors.tooLong(at.child("cel").child("expression"), EXPRESSION_MAX);
            }
        });
    }

    /** Checks the driver-specific configuration of devices. */
    public static void configuration(JsonNode config, Path path, Errors errors) {
        if (!Fields.has(config, "opaque")) {
            errors.required(path.child("opaque"));
            return;
        }
        JsonNode opaque = config.path("opaque");
        Path at = path.child("opaque");
        StorageRules.driver(Fields.text(opaque, "driver"), at.child("driver"), errors);
        data(opaque.path("parameters"), at.child("parameters"), errors);
    }

    /** An object of any kind. */
    public static void data(JsonNode data, Path path, Errors errors) {
        if (data.isMissingNode() || data.isNull()) {
            errors.required(path);
        } else if (Sizes.utf8(data.toString()) > DATA_MAX_BYTES) {
            errors.tooLong(path, DATA_MAX_BYTES);
        } else if (!data.isObject()) {
            errors.invalid(path, "<value omitted>", "must be a valid JSON object");
        }
    }

    static void taint(JsonNode taint, Path path, Errors errors) {
        String value = Fields.text(taint, "value");
        LabelRules.labelName(Fields.text(taint, "key"), path.child("key"), errors);
        errors.invalid(path.child("value"), value, Names.labelValue(value));
        if (Fields.text(taint, "effect").isEmpty()) {
            errors.required(path.child("effect"));
        } else {
            effect(taint, path, errors);
        }
    }

    private static void effect(JsonNode owner, Path path, Errors errors) {
        String effect = Fields.text(owner, "effect");
        if (!effect.isEmpty() && !EFFECTS.contains(effect)) {
            errors.notSupported(path.child("effect"), effect, EFFECTS);
        }
    }

    static void toleration(JsonNode toleration, Path path, Errors errors) {
        String key = Fields.text(toleration, "key");
        String value = Fields.text(toleration, "value");
        String operator = Fields.text(toleration, "operator");
        if (!key.isEmpty()) {
            LabelRules.labelName(key, path.child("key"), errors);
        }
        switch (operator) {
            case "Exists" -> {
                if (!value.isEmpty()) {
                    errors.invalid(path.child("value"), value, "must be empty for operator `Exists`");
                }
            }
            case "Equal" -> errors.invalid(path.child("value"), value, Names.labelValue(value));
            case "" -> errors.required(path.child("operator"));
            default -> errors.notSupported(path.child("operator"), operator, OPERATORS);
        }
        effect(toleration, path, errors);
    }

    /**
     * Checks the conditions that must be true before a pod with the device may start, and those that prevent it
     * permanently.
     */
    public static void bindingConditions(JsonNode owner, Path path, Errors errors) {
        Path readyPath = path.child("bindingConditions");
        Path failurePath = path.child("bindingFailureConditions");
        JsonNode ready = Fields.list(owner, "bindingConditions");
        JsonNode failures = Fields.list(owner, "bindingFailureConditions");
        Check name = (condition, at) -> LabelRules.labelName(Fields.text(condition), at, errors);
        set(ready, CONDITIONS_MAX, Fields::text, readyPath, errors, name);
        set(failures, CONDITIONS_MAX, Fields::text, failurePath, errors, name);
        Set<String> all = new HashSet<>();
        ready.forEach(condition -> all.add(Fields.text(condition)));
        int i = 0;
        for (JsonNode failure : failures) {
            Path at = failurePath.index(i++);
            if (all.contains(Fields.text(failure))) {
                errors.invalid(
                        at, Fields.text(failure), "bindingFailureConditions must not overlap with bindingConditions");
            }
        }
        if (ready.isEmpty() && !failures.isEmpty()) {
            errors.invalid(readyPath, ready, "bindingConditions are required to use bindingFailureConditions");
        } else if (failures.isEmpty() && !ready.isEmpty()) {
            errors.invalid(failurePath, failures, "bindingFailureConditions are required to use bindingConditions");
        }
    }
}
