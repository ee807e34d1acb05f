package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Timestamps;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.IndexList;
import dev.troupe.api.validation.common.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Rules for a write of a Job's status. Other controllers may manage a Job, and clients rely on these rules. As in
 * Kubernetes, most apply only to fields that change, so that an old error does not prevent other changes.
 */
final class JobStatusRules {
    private static final Path CONDITIONS = Path.STATUS.child("conditions");
    private static final List<String> COUNTS = List.of("active", "succeeded", "failed", "ready", "terminating");

    private final ObjectNode old;
    private final ObjectNode next;
    private final JsonNode spec;
    private final JsonNode before;
    private final JsonNode after;
    private final Errors errors;

    private JobStatusRules(ObjectNode old, ObjectNode next, Errors errors) {
        this.old = old;
        this.next = next;
        this.spec = Fields.object(next, "spec");
        this.before = Fields.object(old, "status");
        this.after = Fields.object(next, "status");
        this.errors = errors;
    }

    static void check(ObjectNode old, ObjectNode next, Errors errors) {
        JobStatusRules rules = new JobStatusRules(old, next, errors);
        COUNTS.forEach(field -> errors.nonNegative(Path.STATUS, rules.after, field));
        rules.uncounted();
        rules.conditions();
        rules.times();
        rules.finished();
        rules.indexes();
        rules.kept();
    }

    private boolean is(String condition) {
        return Conditions.isTrue(next, condition);
    }

    private boolean was(String condition) {
        return Conditions.isTrue(old, condition);
    }

    private boolean changed(String... conditions) {
        for (String condition : conditions) {
            if (is(condition) != was(condition)) {
                return true;
            }
        }
        return false;
    }

    private boolean differs(String field) {
        return !before.path(field).equals(after.path(field));
    }

    private void refuse(boolean wrong, String detail) {
        if (wrong) {
            JobSpecRules.invalid(CONDITIONS, detail, errors);
        }
    }

    private void uncounted() {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            int i = 0;
            for (JsonNode element : Fields.list(Fields.object(after, "uncountedTerminatedPods"), list)) {
                Path path =
                        Path.STATUS.child("uncountedTerminatedPods").child(list).index(i++);
                String uid = Fields.text(element);
                if (uid.isEmpty()) {
                    errors.invalid(path, uid, "must not be empty");
                } else if (!seen.add(uid)) {
                    errors.duplicate(path, uid);
                }
            }
        }
    }

    private void conditions() {
        boolean complete = is("Complete");
        boolean failed = is("Failed");
        boolean target = is("FailureTarget");
        boolean success = is("SuccessCriteriaMet");
        refuse(
                changed("Complete", "Failed") && complete && failed,
                "cannot set Complete=True and Failed=true conditions");
        refuse(
                changed("Complete", "FailureTarget") && complete && target,
                "cannot set Complete=True and FailureTarget=true conditions");
        refuse(
                (changed("Failed") || differs("failedIndexes")) && failed && !target,
                "cannot set Failed=True condition without the FailureTarget=true condition");
        refuse(
                changed("Complete", "SuccessCriteriaMet") && complete && !success,
                "cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
        refuse(success && failed, "cannot set SuccessCriteriaMet=True and Failed=true conditions");
        refuse(success && target, "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
        refuse(
                Fields.has(spec, "successPolicy") && !success && complete,
                "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True");
        for (String type : List.of("Failed", "Complete", "FailureTarget")) {
            refuse(was(type) && !is(type), "cannot disable the terminal " + type + "=True condition");
        }
        refuse(was("SuccessCriteriaMet") && !success, "cannot disable the SuccessCriteriaMet=True condition");
        refuse(
                was("Complete") && !was("SuccessCriteriaMet") && success,
                "cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions");
    }

    private void times() {
        Path completion = Path.STATUS.child("completionTime");
        boolean completed = Fields.has(after, "completionTime");
        if (changed("Complete") || differs("completionTime")) {
            if (completed && !is("Complete")) {
                errors.invalid(
                        completion,
                        after.path("completionTime"),
                        "cannot set completionTime when there is no Complete=True condition");
            } else if (!completed && is("Complete")) {
                errors.required(completion, "completionTime is required for Complete jobs");
            }
        }
        Instant start = Timestamps.parse(Fields.text(after, "startTime"));
        Instant end = Timestamps.parse(Fields.text(after, "completionTime"));
        if ((differs("startTime") || differs("completionTime"))
                && start != null
                && end != null
                && end.isBefore(start)) {
            errors.invalid(completion, after.path("completionTime"), "must be equal to or after `startTime`");
        }
        if (completed && Fields.has(before, "completionTime") && differs("completionTime")) {
            errors.invalid(completion, after.path("completionTime"), Errors.IMMUTABLE);
        }
        boolean resuming =
                was("Suspended") && Conditions.status(next, "Suspended").equals("False");
        if (Fields.has(before, "startTime") && differs("startTime") && !resuming && !Fields.flag(spec, "suspend")) {
            errors.invalid(
                    Path.STATUS.child("startTime"),
                    after.path("startTime"),
                    "field is immutable for unsuspended job once set");
        }
    }

    private void finished() {
        boolean finished = is("Complete") || is("Failed");
        boolean finishes = finished != (was("Complete") || was("Failed"));
        for (String field : List.of("active", "terminating")) {
            long count = Fields.number(after, field);
            if (finished && (finishes || differs(field)) && count > 0) {
                errors.invalid(Path.STATUS.child(field), count, field + ">0 is invalid for finished job");
            }
        }
        boolean neverStarted = Fields.flag(spec, "suspend")
                && Fields.has(spec, "completions")
                && Fields.number(spec, "completions") == 0;
        if (finished && (finishes || differs("startTime")) && !neverStarted && !Fields.has(after, "startTime")) {
            errors.required(Path.STATUS.child("startTime"), "startTime is required for finished job");
        }
        JsonNode uncounted = Fields.object(after, "uncountedTerminatedPods");
        boolean open = !Fields.list(uncounted, "succeeded").isEmpty()
                || !Fields.list(uncounted, "failed").isEmpty();
        if (finished && (finishes || differs("uncountedTerminatedPods")) && open) {
            errors.invalid(Path.STATUS.child("uncountedTerminatedPods"), uncounted, "must be empty for finished job");
        }
        if ((differs("ready") || differs("active"))
                && Fields.has(after, "ready")
                && Fields.number(after, "ready") > Fields.number(after, "active")) {
            errors.invalid(
                    Path.STATUS.child("ready"),
                    Fields.number(after, "ready"),
                    "cannot set more ready pods than active");
        }
    }

    private void indexes() {
        String completed = Fields.text(after, "completedIndexes");
        String failed = Fields.text(after, "failedIndexes");
        boolean known = Fields.has(spec, "completions");
        long completions = Fields.number(spec, "completions");
        boolean perIndex = Fields.has(spec, "backoffLimitPerIndex");
        if (differs("completedIndexes")) {
            parsed(known, "completedIndexes", completed, completions);
            if (!completed.isEmpty() && !Fields.text(spec, "completionMode").equals(JobSpecRules.INDEXED)) {
                errors.invalid(
                        Path.STATUS.child("completedIndexes"),
                        completed,
                        "cannot set non-empty completedIndexes when non-indexed completion mode");
            }
        }
        if (differs("failedIndexes")) {
            parsed(known && perIndex, "failedIndexes", failed, completions);
            if (!perIndex && Fields.has(after, "failedIndexes")) {
                errors.invalid(
                        Path.STATUS.child("failedIndexes"),
                        failed,
                        "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
            }
        }
        if (known && (differs("completedIndexes") || differs("failedIndexes"))) {
            long common = IndexList.common(completed, failed, completions);
            if (common >= 0) {
                errors.invalid(
                        Path.STATUS.child("failedIndexes"),
                        failed,
                        "failedIndexes and completedIndexes overlap at index: " + common);
            }
        }
    }

    private void parsed(boolean checked, String field, String list, long completions) {
        String error = checked ? IndexList.check(list, completions).error() : null;
        if (error != null) {
            errors.invalid(Path.STATUS.child(field), list, "error parsing " + field + ": " + error);
        }
    }

    /** Counters do not decrease, except when an Indexed Job gets fewer completions. */
    private void kept() {
        boolean elastic = Fields.text(spec, "completionMode").equals(JobSpecRules.INDEXED)
                && spec.path("completions").equals(spec.path("parallelism"));
        for (String field : List.of("failed", "succeeded")) {
            long count = Fields.number(after, field);
            if (count < Fields.number(before, field) && !(field.equals("succeeded") && elastic)) {
                errors.invalid(Path.STATUS.child(field), count, "cannot decrease the " + field + " counter");
            }
        }
    }
}
