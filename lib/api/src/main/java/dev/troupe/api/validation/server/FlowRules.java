package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validates the rules of a FlowSchema, which select requests by user and target. */
final class FlowRules {
    private static final String ALL = "*";
    private static final List<String> VERBS =
            List.of("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch");
    private static final List<String> KINDS = List.of("Group", "ServiceAccount", "User");

    /** The field that a subject of each kind requires. */
    private static final Map<String, String> FIELDS =
            Map.of("ServiceAccount", "serviceAccount", "User", "user", "Group", "group");

    private FlowRules() {}

    static void check(JsonNode rule, Path path, Errors errors) {
        JsonNode subjects = Fields.list(rule, "subjects");
        if (subjects.isEmpty()) {
            errors.required(path.child("subjects"), "subjects must contain at least one value");
        }
        int i = 0;
        for (JsonNode subject : subjects) {
            subject(subject, path.child("subjects").index(i++), errors);
        }
        JsonNode resources = Fields.list(rule, "resourceRules");
        JsonNode others = Fields.list(rule, "nonResourceRules");
        if (resources.isEmpty() && others.isEmpty()) {
            errors.required(path, "at least one of resourceRules and nonResourceRules has to be non-empty");
        }
        i = 0;
        for (JsonNode resource : resources) {
            resource(resource, path.child("resourceRules").index(i++), errors);
        }
        i = 0;
        for (JsonNode other : others) {
            nonResource(other, path.child("nonResourceRules").index(i++), errors);
        }
    }

    private static void subject(JsonNode subject, Path path, Errors errors) {
        String kind = Fields.text(subject, "kind");
        if (!KINDS.contains(kind)) {
            errors.notSupported(path.child("kind"), kind, KINDS);
            return;
        }
        String field = FIELDS.getOrDefault(kind, "");
        JsonNode who = Fields.object(subject, field);
        if (!who.isObject()) {
            errors.required(path.child(field), field + " is required when subject kind is '" + kind + "'");
        } else {
            named(who, kind.equals("ServiceAccount"), path.child(field), errors);
        }
        for (String other : List.of("ServiceAccount", "User", "Group")) {
            String otherField = FIELDS.getOrDefault(other, "");
            if (!other.equals(kind) && Fields.has(subject, otherField)) {
                errors.forbidden(
                        path.child(otherField), otherField + " is forbidden when subject kind is not '" + other + "'");
            }
        }
    }

    private static void named(JsonNode who, boolean serviceAccount, Path path, Errors errors) {
        String name = Fields.text(who, "name");
        if (name.isEmpty()) {
            errors.required(path.child("name"));
        } else if (serviceAccount && !name.equals(ALL)) {
            errors.invalid(path.child("name"), name, Names.dnsSubdomain(name));
        }
        if (serviceAccount) {
            String namespace = Fields.text(who, "namespace");
            if (namespace.isEmpty()) {
                errors.required(path.child("namespace"), "must specify namespace for service account");
            } else {
                errors.invalid(path.child("namespace"), namespace, Names.dnsLabel(namespace));
            }
        }
    }

    private static void resource(JsonNode rule, Path path, Errors errors) {
        verbs(rule, path, errors);
        some(rule, "apiGroups", "resource rules must supply at least one api group", "api groups", path, errors);
        some(rule, "resources", "resource rules must supply at least one resource", "resources", path, errors);
        JsonNode namespaces = Fields.list(rule, "namespaces");
        if (namespaces.isEmpty() && !Fields.flag(rule, "clusterScope")) {
            errors.required(
                    path.child("namespaces"),
                    "resource rules that are not cluster scoped must supply at least one namespace");
        } else if (!onlyAll(namespaces, "namespaces", path.child("namespaces"), errors)) {
            int i = 0;
            for (JsonNode namespace : namespaces) {
                String name = Fields.text(namespace);
                Path at = path.child("namespaces").index(i++);
                Names.dnsLabel(name)
                        .forEach(message -> errors.invalid(
                                at, name, "each member of this list must be '*' or a DNS-1123 label; " + message));
            }
        }
    }

    private static void nonResource(JsonNode rule, Path path, Errors errors) {
        verbs(rule, path, errors);
        JsonNode urls = Fields.list(rule, "nonResourceURLs");
        Path at = path.child("nonResourceURLs");
        if (urls.isEmpty()) {
            errors.required(at, "nonResourceURLs must contain at least one value");
        } else if (!onlyAll(urls, "non-resource URLs", at, errors)) {
            int i = 0;
            for (JsonNode url : urls) {
                String text = Fields.text(url);
                String problem = urlProblem(text);
                Path place = at.index(i++);
                if (!problem.isEmpty()) {
                    errors.invalid(place, text, problem);
                }
            }
        }
    }

    private static String urlProblem(String url) {
        if (url.isEmpty()) {
            return "must not be empty";
        } else if (!url.startsWith("/")) {
            return "must start with slash";
        } else if (url.contains(" ")) {
            return "must not contain white-space";
        } else if (url.contains("//")) {
            return "must not contain double slash";
        }
        int wildcard = url.indexOf('*');
        boolean suffix = wildcard == url.length() - 1 && url.endsWith("/*");
        return wildcard >= 0 && !suffix ? "wildcard can only do suffix matching" : "";
    }

    private static void verbs(JsonNode rule, Path path, Errors errors) {
        JsonNode verbs = Fields.list(rule, "verbs");
        Path at = path.child("verbs");
        if (verbs.isEmpty()) {
            errors.required(at, "verbs must contain at least one value");
        } else if (!onlyAll(verbs, "verbs", at, errors)
                && verbs.valueStream().anyMatch(verb -> !VERBS.contains(Fields.text(verb)))) {
            errors.notSupported(at, verbs, VERBS);
        }
    }

    private static void some(JsonNode rule, String field, String none, String others, Path path, Errors errors) {
        JsonNode list = Fields.list(rule, field);
        if (list.isEmpty()) {
            errors.required(path.child(field), none);
        } else {
            onlyAll(list, others, path.child(field), errors);
        }
    }

    /** Whether the list contains an asterisk, which must be the only element. */
    private static boolean onlyAll(JsonNode list, String others, Path path, Errors errors) {
        boolean all =
                list.valueStream().anyMatch(element -> Fields.text(element).equals(ALL));
        if (all && list.size() > 1) {
            errors.invalid(path, list, "if '*' is present, must not specify other " + others);
        }
        return all;
    }

    /** The conditions of a FlowSchema or a PriorityLevelConfiguration; each type may occur once. */
    static void conditions(JsonNode status, Errors errors) {
        Set<String> types = new HashSet<>();
        int i = 0;
        for (JsonNode condition : Fields.list(status, "conditions")) {
            Path at = Path.STATUS.child("conditions").index(i++).child("type");
            String type = Fields.text(condition, "type");
            if (!types.add(type)) {
                errors.duplicate(at, type);
            }
            if (type.isEmpty()) {
                errors.required(at);
            }
        }
    }
}
