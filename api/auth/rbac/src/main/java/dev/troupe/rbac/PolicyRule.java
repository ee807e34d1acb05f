package dev.troupe.rbac;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * One rule of a role. {@code *} means all verbs, groups or resources.
 *
 * @param resources {@code pods}, {@code pods/log} or, for one subresource of all resources, {@code *}{@code /scale}
 * @param resourceNames the names of the objects that the rule covers, or an empty set for all objects
 * @param nonResourceUrls paths; one that ends with {@code *} matches all paths with this prefix
 */
public record PolicyRule(
        Set<String> verbs,
        Set<String> apiGroups,
        Set<String> resources,
        Set<String> resourceNames,
        Set<String> nonResourceUrls) {
    private static final String ALL = "*";

    /** Allows everything. */
    public static final List<PolicyRule> EVERYTHING = List.of(
            new PolicyRule(Set.of(ALL), Set.of(ALL), Set.of(ALL), Set.of(), Set.of()),
            new PolicyRule(Set.of(ALL), Set.of(), Set.of(), Set.of(), Set.of(ALL)));

    /** The rules of a Role or ClusterRole. */
    public static List<PolicyRule> of(JsonNode role) {
        List<PolicyRule> rules = new ArrayList<>();
        for (JsonNode rule : role.path("rules")) {
            rules.add(new PolicyRule(
                    texts(rule, "verbs"),
                    texts(rule, "apiGroups"),
                    texts(rule, "resources"),
                    texts(rule, "resourceNames"),
                    texts(rule, "nonResourceURLs")));
        }
        return List.copyOf(rules);
    }

    private static Set<String> texts(JsonNode rule, String field) {
        return new LinkedHashSet<>(Json.texts(rule.path(field)));
    }

    /** The narrowest rule for a resource that allows this request for all names. */
    static PolicyRule of(AccessAttributes request) {
        String resource =
                request.subresource().isEmpty() ? request.resource() : request.resource() + '/' + request.subresource();
        return new PolicyRule(Set.of(request.verb()), Set.of(request.group()), Set.of(resource), Set.of(), Set.of());
    }

    public boolean allows(AccessAttributes request) {
        if (!holds(verbs, request.verb())) {
            return false;
        }
        if (!request.path().isEmpty()) {
            return allowsPath(request.path());
        }
        return holds(apiGroups, request.group())
                && allowsResource(request.resource(), request.subresource())
                && (resourceNames.isEmpty() || resourceNames.contains(request.name()));
    }

    private static boolean holds(Set<String> set, String value) {
        return set.contains(value) || set.contains(ALL);
    }

    private boolean allowsResource(String resource, String subresource) {
        if (resources.contains(ALL)) {
            return true;
        }
        return subresource.isEmpty()
                ? resources.contains(resource)
                : resources.contains(resource + '/' + subresource) || resources.contains("*/" + subresource);
    }

    private boolean allowsPath(String path) {
        for (String url : nonResourceUrls) {
            if (url.equals(path) || (url.endsWith(ALL) && path.startsWith(url.substring(0, url.length() - 1)))) {
                return true;
            }
        }
        return false;
    }

    /** Whether the rules together allow everything that this one allows. */
    public boolean isCoveredBy(Collection<PolicyRule> rules) {
        return split().stream().allMatch(part -> rules.stream().anyMatch(rule -> rule.covers(part)));
    }

    /** How many single permissions the rule stands for. {@link #isCoveredBy} checks each. */
    public double permissions() {
        double ofResources = (double) apiGroups.size() * resources.size() * Math.max(1, resourceNames.size());
        return verbs.size() * (ofResources + nonResourceUrls.size());
    }

    /** Whether the rules together allow everything. */
    public static boolean coverEverything(Collection<PolicyRule> rules) {
        return EVERYTHING.stream().allMatch(rule -> rule.isCoveredBy(rules));
    }

    /** Splits the rule into rules with one verb and one path, or one verb, group and resource with one name or all. */
    private List<PolicyRule> split() {
        List<PolicyRule> parts = new ArrayList<>();
        for (String verb : verbs) {
            for (String group : apiGroups) {
                for (String resource : resources) {
                    for (String name : resourceNames.isEmpty() ? Set.of("") : resourceNames) {
                        parts.add(new PolicyRule(
                                Set.of(verb),
                                Set.of(group),
                                Set.of(resource),
                                name.isEmpty() ? Set.of() : Set.of(name),
                                Set.of()));
                    }
                }
            }
            for (String url : nonResourceUrls) {
                parts.add(new PolicyRule(Set.of(verb), Set.of(), Set.of(), Set.of(), Set.of(url)));
            }
        }
        return parts;
    }

    private boolean covers(PolicyRule part) {
        if (!holds(verbs, part.verbs.iterator().next())) {
            return false;
        }
        if (!part.nonResourceUrls.isEmpty()) {
            // Patterns are compared as text: "/api/*" covers "/api/v1*" and itself.
            return allowsPath(part.nonResourceUrls.iterator().next());
        }
        String resource = part.resources.iterator().next();
        int slash = resource.indexOf('/');
        boolean sameResource = resources.contains(resource)
                || resources.contains(ALL)
                || (slash >= 0 && resources.contains(ALL + resource.substring(slash)));
        return sameResource
                && holds(apiGroups, part.apiGroups.iterator().next())
                && (resourceNames.isEmpty()
                        || (!part.resourceNames.isEmpty() && resourceNames.containsAll(part.resourceNames)));
    }

    /** The rule in a role's JSON format. */
    public ObjectNode json() {
        ObjectNode rule = Json.object();
        put(rule, "apiGroups", apiGroups);
        put(rule, "nonResourceURLs", nonResourceUrls);
        put(rule, "resourceNames", resourceNames);
        put(rule, "resources", resources);
        put(rule, "verbs", verbs);
        return rule;
    }

    /** The rule in the format of kube-apiserver's messages. */
    public String text() {
        List<String> parts = new ArrayList<>();
        add(parts, "APIGroups", apiGroups);
        add(parts, "Resources", resources);
        add(parts, "NonResourceURLs", nonResourceUrls);
        add(parts, "ResourceNames", resourceNames);
        add(parts, "Verbs", verbs);
        return '{' + String.join(", ", parts) + '}';
    }

    private static void add(List<String> parts, String name, Set<String> values) {
        if (!values.isEmpty()) {
            parts.add(name + ":[\"" + String.join("\" \"", values) + "\"]");
        }
    }

    private static void put(ObjectNode rule, String field, Set<String> values) {
        if (!values.isEmpty()) {
            ArrayNode list = rule.putArray(field);
            values.forEach(list::add);
        }
    }
}
