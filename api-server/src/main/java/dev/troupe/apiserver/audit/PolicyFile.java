package dev.troupe.apiserver.audit;

import dev.troupe.api.Failures;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.apiserver.audit.AuditRule.GroupResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads a policy: a {@code Policy} of {@code audit.k8s.io/v1} in YAML or JSON. Unlike kube-apiserver it refuses unknown
 * fields, because a rule with a misspelled field would match too many requests.
 */
public final class PolicyFile {
    private static final String API_VERSION = "audit.k8s.io/v1";
    private static final Pattern GROUP =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    private PolicyFile() {}

    /** @throws IllegalArgumentException if the policy is invalid; the message has the file, the field and the cause */
    public static AuditPolicy read(Path file) {
        byte[] text;
        try {
            text = Files.readAllBytes(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot read the audit policy " + file.toAbsolutePath() + ": " + Failures.text(e), e);
        }
        try {
            return parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the audit policy " + file.toAbsolutePath() + " is invalid: " + Failures.text(e), e);
        }
    }

    /** @throws IllegalArgumentException with the field and the cause */
    static AuditPolicy parse(byte[] text) {
        PolicyNode policy = new PolicyNode("", YamlDocuments.one(text));
        policy.allow("apiVersion", "kind", "metadata", "rules", "omitStages", "omitManagedFields");
        policy.require("apiVersion", API_VERSION);
        policy.require("kind", "Policy");
        List<AuditRule> rules = new ArrayList<>();
        policy.items("rules").forEach(rule -> rules.add(rule(rule)));
        if (rules.isEmpty()) {
            throw policy.invalid("rules", "must have at least one rule");
        }
        return new AuditPolicy(rules, stages(policy), Boolean.TRUE.equals(policy.flag("omitManagedFields")));
    }

    private static AuditRule rule(PolicyNode rule) {
        rule.allow(
                "level",
                "users",
                "userGroups",
                "verbs",
                "resources",
                "namespaces",
                "nonResourceURLs",
                "omitStages",
                "omitManagedFields");
        List<GroupResources> resources = new ArrayList<>();
        rule.items("resources").forEach(item -> resources.add(resources(item)));
        List<String> namespaces = rule.texts("namespaces");
        List<String> paths = rule.texts("nonResourceURLs");
        for (String path : paths) {
            int wildcard = path.indexOf('*');
            if (!path.startsWith("/") && !path.equals("*")) {
                throw rule.invalid("nonResourceURLs", '"' + path + "\" must begin with /");
            }
            if (wildcard >= 0 && wildcard < path.length() - 1) {
                throw rule.invalid("nonResourceURLs", '"' + path + "\" may have a * only at its end");
            }
        }
        if (!paths.isEmpty() && (!resources.isEmpty() || !namespaces.isEmpty())) {
            throw rule.invalid("nonResourceURLs", "a rule is for either resources or other URLs, not for both");
        }
        return new AuditRule(
                rule.choice("level", rule.text("level"), Level.values()),
                rule.texts("users"),
                rule.texts("userGroups"),
                rule.texts("verbs"),
                resources,
                namespaces,
                paths,
                stages(rule),
                rule.flag("omitManagedFields"));
    }

    private static GroupResources resources(PolicyNode item) {
        item.allow("group", "resources", "resourceNames");
        String group = item.text("group");
        if (!group.isEmpty() && !group.equals("*") && !GROUP.matcher(group).matches()) {
            throw item.invalid("group", '"' + group + "\" is no API group; write it without a version");
        }
        List<String> resources = item.texts("resources");
        List<String> names = item.texts("resourceNames");
        if (!names.isEmpty() && resources.isEmpty()) {
            throw item.invalid("resourceNames", "needs at least one resource in resources");
        }
        return new GroupResources(group, resources, names);
    }

    private static Set<Stage> stages(PolicyNode node) {
        Set<Stage> stages = EnumSet.noneOf(Stage.class);
        node.texts("omitStages").forEach(text -> stages.add(node.choice("omitStages", text, Stage.values())));
        return stages;
    }
}
