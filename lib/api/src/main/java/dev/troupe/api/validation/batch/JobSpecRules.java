package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodTemplateValidation;
import java.util.List;
import java.util.regex.Pattern;

/** The rules for the spec of a Job that also apply to the template of a CronJob. */
final class JobSpecRules {
    static final String INDEXED = "Indexed";
    private static final List<String> COMPLETION_MODES = List.of("NonIndexed", INDEXED);
    private static final List<String> NUMBERS = List.of(
            "parallelism",
            "completions",
            "activeDeadlineSeconds",
            "backoffLimit",
            "ttlSecondsAfterFinished",
            "backoffLimitPerIndex",
            "maxFailedIndexes");
    private static final int MAX_INDEXED = 100_000;
    private static final int MAX_WITH_MANY_COMPLETIONS = 10_000;
    private static final int MAX_MANAGED_BY = 63;
    private static final String HTTP_PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
    private static final Pattern HTTP_PATH_PATTERN = Pattern.compile(HTTP_PATH);

    private JobSpecRules() {}

    static void check(JsonNode spec, Path path, Errors errors) {
        NUMBERS.forEach(field -> errors.nonNegative(path, spec, field));
        if (Fields.has(spec, "maxFailedIndexes") && !Fields.has(spec, "backoffLimitPerIndex")) {
            errors.required(path.child("backoffLimitPerIndex"), "when maxFailedIndexes is specified");
        }
        if (Fields.has(spec, "managedBy")) {
            managedBy(Fields.text(spec, "managedBy"), path.child("managedBy"), errors);
        }
        String mode = Fields.text(spec, "completionMode");
        if (Fields.has(spec, "completionMode") && !COMPLETION_MODES.contains(mode)) {
            errors.notSupported(path.child("completionMode"), mode, COMPLETION_MODES);
        }
        if (mode.equals(INDEXED)) {
            indexed(spec, path, errors);
        } else if (!Fields.has(spec, "completionMode") || mode.equals("NonIndexed")) {
            for (String field : List.of("backoffLimitPerIndex", "maxFailedIndexes")) {
                if (Fields.has(spec, field)) {
                    errors.invalid(path.child(field), Fields.number(spec, field), "requires indexed completion mode");
                }
            }
        }
        JobPolicyRules.check(spec, path, errors);
        JsonNode template = Fields.object(spec, "template");
        PodTemplateValidation.template(template, path.child("template"), errors);
        restartPolicy(spec, Fields.text(Fields.object(template, "spec"), "restartPolicy"), path, errors);
    }

    private static void managedBy(String name, Path path, Errors errors) {
        int slash = name.indexOf('/');
        if (name.isEmpty()) {
            errors.required(path);
        } else if (slash <= 0 || slash == name.length() - 1) {
            errors.invalid(path, name, "must be a domain-prefixed path (such as \"acme.io/foo\")");
        } else {
            String domain = name.substring(0, slash);
            errors.invalid(path, domain, Names.dnsSubdomain(domain));
            String rest = name.substring(slash + 1);
            if (!HTTP_PATH_PATTERN.matcher(rest).matches()) {
                errors.invalid(path, rest, "Invalid path (regex used for validation is '" + HTTP_PATH + "')");
            }
        }
        if (name.length() > MAX_MANAGED_BY) {
            errors.tooLong(path, MAX_MANAGED_BY);
        }
    }

    private static void indexed(JsonNode spec, Path path, Errors errors) {
        long completions = Fields.number(spec, "completions");
        long parallelism = Fields.number(spec, "parallelism");
        long failed = Fields.number(spec, "maxFailedIndexes");
        if (!Fields.has(spec, "completions")) {
            errors.required(path.child("completions"), "when completion mode is Indexed");
        } else if (failed > completions) {
            errors.invalid(path.child("maxFailedIndexes"), failed, "must be less than or equal to completions");
        }
        atMost(parallelism, MAX_INDEXED, " when completion mode is Indexed", path.child("parallelism"), errors);
        atMost(failed, MAX_INDEXED, "", path.child("maxFailedIndexes"), errors);
        if (completions > MAX_INDEXED && Fields.has(spec, "backoffLimitPerIndex")) {
            if (!Fields.has(spec, "maxFailedIndexes")) {
                errors.required(
                        path.child("maxFailedIndexes"), "must be specified when completions is above " + MAX_INDEXED);
            }
            String when = " when completions are above " + MAX_INDEXED + " and used with backoff limit per index";
            atMost(parallelism, MAX_WITH_MANY_COMPLETIONS, when, path.child("parallelism"), errors);
            atMost(failed, MAX_WITH_MANY_COMPLETIONS, when, path.child("maxFailedIndexes"), errors);
        }
    }

    private static void atMost(long value, int limit, String when, Path path, Errors errors) {
        if (value > limit) {
            errors.invalid(path, value, "must be less than or equal to " + limit + when);
        }
    }

    private static void restartPolicy(JsonNode spec, String policy, Path path, Errors errors) {
        Path at = path.child("template").child("spec").child("restartPolicy");
        switch (policy) {
            case "", "Always" -> errors.required(at, "valid values: \"OnFailure\", \"Never\"");
            case "Never" -> {}
            case "OnFailure" -> {
                if (Fields.has(spec, "podFailurePolicy")) {
                    errors.invalid(at, policy, "only \"Never\" is supported when podFailurePolicy is specified");
                }
            }
            default -> errors.notSupported(at, policy, List.of("OnFailure", "Never"));
        }
    }

    /** An error without a value, which Kubernetes omits for large objects. */
    static void invalid(Path path, String detail, Errors errors) {
        errors.addAll(List.of(new FieldError(FieldError.Type.INVALID, path.toString(), null, detail)));
    }
}
