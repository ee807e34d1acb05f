package dev.troupe.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rules about the life of a pod. They take plain values, because the control plane has trees and a node's agent has classes. */
public final class PodLifecycle {
    private PodLifecycle() {}

    /** One of a container's {@code restartPolicyRules}. */
    public record RestartRule(String action, String operator, List<Integer> exitCodes) {
        boolean matches(int exitCode) {
            return !operator.isEmpty() && exitCodes.contains(exitCode) == operator.equals("In");
        }

        boolean restartsAll() {
            return action.equals("RestartAllContainers");
        }
    }

    /** Whether a pod in this phase never runs again. */
    public static boolean isFinished(@Nullable String phase) {
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    /** Whether an init container with this policy keeps running beside the containers. */
    public static boolean isSidecar(@Nullable String restartPolicy) {
        return "Always".equals(restartPolicy);
    }

    /** Whether a container runs again after this exit code: by its rules, else by its own policy, else by the pod's. */
    public static boolean restarts(
            List<RestartRule> rules, @Nullable String ownPolicy, @Nullable String podPolicy, int exitCode) {
        String policy = ownPolicy == null || ownPolicy.isEmpty() ? podPolicy : ownPolicy;
        return rules.stream().anyMatch(rule -> rule.matches(exitCode))
                || (!"Never".equals(policy) && (exitCode != 0 || !"OnFailure".equals(policy)));
    }

    /** Whether this exit code restarts all containers of the pod. The first rule that matches counts. */
    public static boolean restartsAll(List<RestartRule> rules, int exitCode) {
        return rules.stream().filter(rule -> rule.matches(exitCode)).limit(1).anyMatch(RestartRule::restartsAll);
    }

    public static boolean canRestartAll(List<RestartRule> rules) {
        return rules.stream().anyMatch(RestartRule::restartsAll);
    }
}
