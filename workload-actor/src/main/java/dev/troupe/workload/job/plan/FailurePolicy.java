package dev.troupe.workload.job.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;

/**
 * The pod failure policy of a Job: the first rule that matches a failed pod decides.
 *
 * @param rules the list in the spec; a missing node if there is none
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/controllers/job/#pod-failure-policy">Pod failure
 *     policy</a>
 */
public record FailurePolicy(JsonNode rules) {

    /** What follows from the failure of a pod. */
    public enum Action {
        /** It counts towards the limits of failures. */
        COUNT,
        /** It has no effect. */
        IGNORE,
        /** The pod's index fails without further attempts. */
        FAIL_INDEX,
        /** The whole Job fails. */
        FAIL_JOB
    }

    /** @param message the reason if the Job fails, otherwise empty */
    public record Decision(Action action, String message) {}

    /** The consequence of this pod's failure. */
    public Decision decide(JobPod pod) {
        int index = 0;
        for (JsonNode rule : rules) {
            String cause = rule.hasNonNull("onExitCodes")
                    ? exitCode(rule.path("onExitCodes"), pod)
                    : condition(rule.path("onPodConditions"), pod);
            if (!cause.isEmpty()) {
                return switch (Json.text(rule, "action")) {
                    case "Ignore" -> new Decision(Action.IGNORE, "");
                    case "FailIndex" -> new Decision(Action.FAIL_INDEX, "");
                    case "FailJob" -> new Decision(Action.FAIL_JOB, cause + " matching FailJob rule at index " + index);
                    default -> new Decision(Action.COUNT, "");
                };
            }
            index++;
        }
        return new Decision(Action.COUNT, "");
    }

    boolean counts(JobPod pod) {
        return decide(pod).action() != Action.IGNORE;
    }

    private static String exitCode(JsonNode requirement, JobPod pod) {
        String container = Json.text(requirement, "containerName");
        for (PodFailure.Exit exit : pod.failure().exits()) {
            if ((container.isEmpty() || container.equals(exit.container())) && matches(exit.code(), requirement)) {
                return "Container " + exit.container() + " for pod " + name(pod) + " failed with exit code "
                        + exit.code();
            }
        }
        return "";
    }

    private static boolean matches(int code, JsonNode requirement) {
        boolean listed = requirement.path("values").valueStream().anyMatch(value -> value.asInt() == code);
        return listed == Json.text(requirement, "operator").equals("In");
    }

    private static String condition(JsonNode patterns, JobPod pod) {
        for (PodFailure.Condition condition : pod.failure().conditions()) {
            for (JsonNode pattern : patterns) {
                if (Json.text(pattern, "type").equals(condition.type())
                        && Json.text(pattern, "status").equals(condition.status())) {
                    return "Pod " + name(pod) + " has condition " + condition.type();
                }
            }
        }
        return "";
    }

    private static String name(JobPod pod) {
        return pod.key().namespace() + "/" + pod.key().name();
    }
}
