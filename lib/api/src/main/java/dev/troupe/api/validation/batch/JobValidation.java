package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.validation.apps.WorkloadRules;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.SemanticEquality;
import java.util.List;
import java.util.Map;

/** Validates Jobs. */
public final class JobValidation implements KindValidation {
    private static final String NAME = "job-name";
    private static final String UID = "controller-uid";
    private static final String PREFIX = "batch.kubernetes.io/";
    private static final List<String> IMMUTABLE =
            List.of("completionMode", "podFailurePolicy", "backoffLimitPerIndex", "managedBy", "successPolicy");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode job, Errors errors) {
        JsonNode spec = Fields.object(job, "spec");
        JsonNode metadata = Fields.object(job, "metadata");
        JsonNode selector = Fields.object(spec, "selector");
        if (!Fields.flag(spec, "manualSelector") && !selector.isMissingNode()) {
            generated(metadata, spec, selector, errors);
        }
        JobSpecRules.check(spec, Path.SPEC, errors);
        int before = errors.size();
        if (selector.isMissingNode()) {
            errors.required(Path.SPEC.child("selector"));
        } else {
            LabelRules.selector(selector, Path.SPEC.child("selector"), errors);
        }
        JsonNode template = Fields.object(Fields.object(spec, "template"), "metadata");
        // A missing selector selects nothing.
        if ((selector.isMissingNode() || errors.size() == before)
                && !LabelSelector.of(selector).matches(LabelRules.toMap(template, "labels"))) {
            errors.invalid(
                    labels(), LabelRules.sorted(template, "labels"), "`selector` does not match template `labels`");
        }
        hostname(Fields.text(metadata, "name"), spec, errors);
    }

    private static Path labels() {
        return Path.SPEC.child("template").child("metadata").child("labels");
    }

    /** The labels and the selector that the cluster generates, so that no other workload selects the same pods. */
    private static void generated(JsonNode metadata, JsonNode spec, JsonNode selector, Errors errors) {
        String uid = Fields.text(metadata, "uid");
        String name = Fields.text(metadata, "name");
        JsonNode template = Fields.object(Fields.object(spec, "template"), "metadata");
        Map<String, String> expected = Map.of(UID, uid, NAME, name, PREFIX + UID, uid, PREFIX + NAME, name);
        Map<String, String> actual = LabelRules.toMap(template, "labels");
        for (String key : List.of(UID, NAME, PREFIX + UID, PREFIX + NAME)) {
            String value = key.endsWith(UID) ? uid : name;
            String detail = "must be '" + value + "'";
            if (!actual.containsKey(key)) {
                errors.required(labels().key(key), detail);
            } else if (!value.equals(actual.get(key))) {
                errors.invalid(labels().key(key), LabelRules.sorted(template, "labels"), detail);
            }
        }
        if (!LabelSelector.of(selector).matches(expected)) {
            errors.invalid(Path.SPEC.child("selector"), LabelRules.shown(selector), "`selector` not auto-generated");
        }
    }

    /** The pods of an Indexed Job have its name and their index as hostname. */
    private static void hostname(String name, JsonNode spec, Errors errors) {
        long completions = Fields.number(spec, "completions");
        if (Fields.text(spec, "completionMode").equals(JobSpecRules.INDEXED) && completions > 0) {
            String longest = name + "-" + (completions - 1);
            if (!Names.dnsLabel(longest).isEmpty()) {
                errors.invalid(
                        Path.METADATA.child("name"),
                        name,
                        "will not able to create pod with invalid DNS label: " + longest);
            }
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        completions(before, after, errors);
        WorkloadRules.selectorIsImmutable(old, next, errors);
        template(old, before, after, errors);
        for (String field : IMMUTABLE) {
            if (!before.path(field).equals(after.path(field))) {
                errors.invalid(Path.SPEC.child(field), after.path(field), Errors.IMMUTABLE);
            }
        }
    }

    private static void completions(JsonNode before, JsonNode after, Errors errors) {
        Path path = Path.SPEC.child("completions");
        if (before.path("completions").equals(after.path("completions"))) {
            return;
        }
        if (!Fields.text(after, "completionMode").equals(JobSpecRules.INDEXED)) {
            errors.invalid(path, after.path("completions"), Errors.IMMUTABLE);
        } else if (Fields.has(after, "completions")
                && Fields.number(after, "completions") != Fields.number(after, "parallelism")) {
            errors.invalid(path, after.path("completions"), "can only be modified in tandem with spec.parallelism");
        }
    }

    /** While a Job is suspended and has no pods, resources and scheduling directives of its template may change. */
    private static void template(ObjectNode old, JsonNode before, JsonNode after, Errors errors) {
        JsonNode next = Fields.object(after, "template");
        JsonNode expected = Fields.object(before, "template");
        if (SuspendedJobTemplate.isMutable(old) && expected instanceof ObjectNode template) {
            expected = SuspendedJobTemplate.withAllowedChanges(template, next);
        }
        if (!SemanticEquality.equal(expected, next)) {
            errors.invalid(Path.SPEC.child("template"), next.isMissingNode() ? Json.object() : next, Errors.IMMUTABLE);
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        JobStatusRules.check(old, next, errors);
    }
}
