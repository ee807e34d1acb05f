package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of Jobs and CronJobs. */
final class JobDefaults {
    private static final int BACKOFF_LIMIT = 6;
    private static final int SUCCESSFUL_JOBS_HISTORY_LIMIT = 3;
    private static final int FAILED_JOBS_HISTORY_LIMIT = 1;

    private JobDefaults() {}

    static void job(ObjectNode job) {
        ObjectNode spec = TreeDefaults.child(job, "spec");
        if (TreeDefaults.isAbsent(spec, "completions") && TreeDefaults.isAbsent(spec, "parallelism")) {
            spec.put("completions", 1);
        }
        TreeDefaults.number(spec, "parallelism", 1);
        boolean perIndex = !TreeDefaults.isAbsent(spec, "backoffLimitPerIndex");
        TreeDefaults.number(spec, "backoffLimit", perIndex ? Integer.MAX_VALUE : BACKOFF_LIMIT);
        if (TreeDefaults.isAbsent(spec, "completionMode")) {
            spec.put("completionMode", "NonIndexed");
        }
        if (TreeDefaults.isAbsent(spec, "podReplacementPolicy")) {
            boolean policy = !TreeDefaults.isAbsent(spec, "podFailurePolicy");
            spec.put("podReplacementPolicy", policy ? "Failed" : "TerminatingOrFailed");
        }
        no(spec, "suspend");
        no(spec, "manualSelector");
        spec(spec);
        labels(job, spec);
    }

    static void cronJob(ObjectNode cronJob) {
        ObjectNode spec = TreeDefaults.child(cronJob, "spec");
        TreeDefaults.text(spec, "concurrencyPolicy", "Allow");
        no(spec, "suspend");
        TreeDefaults.number(spec, "successfulJobsHistoryLimit", SUCCESSFUL_JOBS_HISTORY_LIMIT);
        TreeDefaults.number(spec, "failedJobsHistoryLimit", FAILED_JOBS_HISTORY_LIMIT);
        spec(TreeDefaults.child(TreeDefaults.child(spec, "jobTemplate"), "spec"));
    }

    /** The defaults of a job's spec that also apply inside a CronJob. */
    private static void spec(ObjectNode spec) {
        if (spec.get("podFailurePolicy") instanceof ObjectNode policy) {
            for (ObjectNode rule : TreeDefaults.objects(policy, "rules")) {
                for (ObjectNode pattern : TreeDefaults.objects(rule, "onPodConditions")) {
                    TreeDefaults.text(pattern, "status", "True");
                }
            }
        }
        WorkloadDefaults.template(spec);
    }

    private static void no(ObjectNode spec, String field) {
        if (TreeDefaults.isAbsent(spec, field)) {
            spec.put(field, false);
        }
    }

    /** A job without labels gets those of its pods. */
    private static void labels(ObjectNode job, ObjectNode spec) {
        boolean own = job.path("metadata").path("labels").isEmpty();
        if (own
                && spec.path("template").path("metadata").get("labels") instanceof ObjectNode labels
                && !labels.isEmpty()) {
            TreeDefaults.child(job, "metadata").set("labels", labels.deepCopy());
        }
    }
}
