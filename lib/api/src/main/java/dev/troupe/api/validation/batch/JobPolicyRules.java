package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.IndexList;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The rules for the policies of a Job: pod failures, pod replacement and success. */
final class JobPolicyRules {
    private static final List<String> ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");
    private static final List<String> OPERATORS = List.of("In", "NotIn");
    private static final List<String> CONDITION_STATUSES = List.of("False", "True", "Unknown");
    private static final int MAX_RULES = 20;
    private static final int MAX_PATTERNS = 20;
    private static final int MAX_EXIT_CODES = 255;
    private static final int MAX_INDEXES_LENGTH = 64 * 1024;

    private JobPolicyRules() {}

    static void check(JsonNode spec, Path path, Errors errors) {
        boolean failurePolicy = Fields.has(spec, "podFailurePolicy");
        if (failurePolicy) {
            failures(spec, path.child("podFailurePolicy").child("rules"), errors);
        }
        if (Fields.has(spec, "successPolicy")) {
            if (Fields.text(spec, "completionMode").equals(JobSpecRules.INDEXED)) {
                successes(spec, path.child("successPolicy").child("rules"), errors);
            } else {
                errors.invalid(
                        path.child("successPolicy"), spec.get("successPolicy"), "requires indexed completion mode");
            }
        }
        if (Fields.has(spec, "podReplacementPolicy")) {
            String policy = Fields.text(spec, "podReplacementPolicy");
            List<String> supported = failurePolicy ? List.of("Failed") : List.of("Failed", "TerminatingOrFailed");
            if (!supported.contains(policy)) {
                errors.notSupported(path.child("podReplacementPolicy"), policy, supported);
            }
        }
    }

    private static void failures(JsonNode spec, Path path, Errors errors) {
        JsonNode rules = Fields.list(Fields.object(spec, "podFailurePolicy"), "rules");
        if (rules.size() > MAX_RULES) {
            errors.tooMany(path, rules.size(), MAX_RULES);
        }
        Set<String> containers = new HashSet<>();
        JsonNode pod = Fields.object(Fields.object(spec, "template"), "spec");
        for (String list : List.of("containers", "initContainers")) {
            Fields.list(pod, list).forEach(container -> containers.add(Fields.text(container, "name")));
        }
        int i = 0;
        for (JsonNode rule : rules) {
            failure(rule, Fields.has(spec, "backoffLimitPerIndex"), containers, path.index(i++), errors);
        }
    }

    private static void failure(JsonNode rule, boolean perIndex, Set<String> containers, Path path, Errors errors) {
        String action = Fields.text(rule, "action");
        if (action.equals("FailIndex") && !perIndex) {
            errors.invalid(path.child("action"), action, "requires the backoffLimitPerIndex to be set");
        }
        oneOf(action, ACTIONS, path.child("action"), errors);
        boolean exitCodes = Fields.has(rule, "onExitCodes");
        JsonNode conditions = Fields.list(rule, "onPodConditions");
        if (exitCodes) {
            exitCodes(Fields.object(rule, "onExitCodes"), containers, path.child("onExitCodes"), errors);
        }
        conditions(conditions, path.child("onPodConditions"), errors);
        if (exitCodes && !conditions.isEmpty()) {
            JobSpecRules.invalid(path, "specifying both OnExitCodes and OnPodConditions is not supported", errors);
        }
        if (!exitCodes && conditions.isEmpty()) {
            JobSpecRules.invalid(path, "specifying one of OnExitCodes and OnPodConditions is required", errors);
        }
    }

    private static void oneOf(String value, List<String> supported, Path path, Errors errors) {
        if (value.isEmpty()) {
            errors.required(
                    path,
                    "valid values: ["
                            + String.join(
                                    " ", supported.stream().map(Errors::quote).toList()) + "]");
        } else if (!supported.contains(value)) {
            errors.notSupported(path, value, supported);
        }
    }

    private static void conditions(JsonNode patterns, Path path, Errors errors) {
        if (patterns.size() > MAX_PATTERNS) {
            errors.tooMany(path, patterns.size(), MAX_PATTERNS);
        }
        int i = 0;
        for (JsonNode pattern : patterns) {
            Path at = path.index(i++);
            String type = Fields.text(pattern, "type");
            errors.invalid(at.child("type"), type, Names.qualified(type));
            oneOf(Fields.text(pattern, "status"), CONDITION_STATUSES, at.child("status"), errors);
        }
    }

    private static void exitCodes(JsonNode requirement, Set<String> containers, Path path, Errors errors) {
        String operator = Fields.text(requirement, "operator");
        oneOf(operator, OPERATORS, path.child("operator"), errors);
        String container = Fields.text(requirement, "containerName");
        if (Fields.has(requirement, "containerName") && !containers.contains(container)) {
            errors.invalid(
                    path.child("containerName"),
                    container,
                    "must be one of the container or initContainer names in the pod template");
        }
        JsonNode values = Fields.list(requirement, "values");
        Path at = path.child("values");
        if (values.isEmpty()) {
            errors.invalid(at, values, "at least one value is required");
        } else if (values.size() > MAX_EXIT_CODES) {
            errors.tooMany(at, values.size(), MAX_EXIT_CODES);
        }
        Set<Long> seen = new HashSet<>();
        boolean ordered = true;
        long previous = Long.MIN_VALUE;
        int i = 0;
        for (JsonNode value : values) {
            long code = value.asLong();
            if (operator.equals("In") && code == 0) {
                errors.invalid(at.index(i), code, "must not be 0 for the In operator");
            }
            if (!seen.add(code)) {
                errors.duplicate(at.index(i), value, "");
            }
            ordered &= previous <= code;
            previous = code;
            i++;
        }
        if (!ordered) {
            errors.invalid(at, values, "must be ordered");
        }
    }

    private static void successes(JsonNode spec, Path path, Errors errors) {
        JsonNode rules = Fields.list(Fields.object(spec, "successPolicy"), "rules");
        if (rules.isEmpty()) {
            errors.required(path, "at least one rules must be specified when the successPolicy is specified");
        }
        if (rules.size() > MAX_RULES) {
            errors.tooMany(path, rules.size(), MAX_RULES);
        }
        int i = 0;
        for (JsonNode rule : rules) {
            success(rule, Fields.number(spec, "completions"), path.index(i++), errors);
        }
    }

    private static void success(JsonNode rule, long completions, Path path, Errors errors) {
        boolean indexes = Fields.has(rule, "succeededIndexes");
        if (!indexes && !Fields.has(rule, "succeededCount")) {
            errors.required(path, "at least one of succeededCount or succeededIndexes must be specified");
        }
        String list = Fields.text(rule, "succeededIndexes");
        Path listPath = path.child("succeededIndexes");
        if (list.length() > MAX_INDEXES_LENGTH) {
            errors.tooLong(listPath, MAX_INDEXES_LENGTH);
        }
        IndexList parsed = IndexList.check(list, completions);
        if (parsed.error() != null) {
            errors.invalid(listPath, list, "error parsing succeededIndexes: " + parsed.error());
        }
        errors.nonNegative(path, rule, "succeededCount");
        long count = Fields.number(rule, "succeededCount");
        Path countPath = path.child("succeededCount");
        if (count > completions) {
            errors.invalid(
                    countPath,
                    count,
                    "must be less than or equal to " + completions + " (the number of specified completions)");
        }
        if (indexes && count > parsed.count()) {
            errors.invalid(
                    countPath,
                    count,
                    "must be less than or equal to " + parsed.count()
                            + " (the number of indexes in the specified succeededIndexes field)");
        }
    }
}
