package dev.troupe.api.validation.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.PodWarnings;
import java.util.List;

/** Finds the pod template in Jobs and in CronJobs, and warns about it. */
public final class JobTemplates {
    private static final int MANY_COMPLETIONS = 100_000;
    private static final int MANY_PODS = 10_000;

    private JobTemplates() {}

    public static void warn(ObjectNode object, List<String> warnings) {
        JsonNode job = job(object);
        if (Fields.text(job, "completionMode").equals(JobSpecRules.INDEXED)
                && Fields.number(job, "completions") > MANY_COMPLETIONS
                && Fields.number(job, "parallelism") > MANY_PODS) {
            warnings.add(
                    jobPath(object)
                            + ": In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than"
                            + " 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail");
        }
        PodWarnings.check(Fields.object(job, "template"), jobPath(object).child("template"), warnings);
    }

    private static JsonNode job(JsonNode object) {
        JsonNode spec = Fields.object(object, "spec");
        return isCronJob(object) ? Fields.object(Fields.object(spec, "jobTemplate"), "spec") : spec;
    }

    private static Path jobPath(JsonNode object) {
        return isCronJob(object) ? Path.SPEC.child("jobTemplate").child("spec") : Path.SPEC;
    }

    private static boolean isCronJob(JsonNode object) {
        return Fields.text(object, "kind").equals("CronJob");
    }
}
