package dev.troupe.node.plan;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerRestartRule;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.stream.Stream;

/**
 * The {@code restartPolicyRules} of containers. The first rule that matches an exit code counts.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restart-rules">Restart rules</a>
 */
public final class RestartRules {
    private static final String RESTART_ALL = "RestartAllContainers";

    private RestartRules() {}

    /** Whether a rule restarts the container after this exit code, alone or with the others. */
    static boolean match(Container container, int exitCode) {
        return container.getRestartPolicyRules().stream().anyMatch(rule -> matches(rule, exitCode));
    }

    /** Whether this exit code of the container restarts all containers of its pod. */
    static boolean restartAll(Container container, int exitCode) {
        return container.getRestartPolicyRules().stream()
                .filter(rule -> matches(rule, exitCode))
                .limit(1)
                .anyMatch(rule -> RESTART_ALL.equals(rule.getAction()));
    }

    /** Whether a container of the pod has a rule that restarts all. */
    public static boolean canRestartAll(Pod pod) {
        return containers(pod)
                .flatMap(container -> container.getRestartPolicyRules().stream())
                .anyMatch(rule -> RESTART_ALL.equals(rule.getAction()));
    }

    /** The containers that can have rules, and that rules restart: all but the ephemeral ones. */
    static Stream<Container> containers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }

    private static boolean matches(ContainerRestartRule rule, int exitCode) {
        var codes = rule.getExitCodes();
        return codes != null && codes.getValues().contains(exitCode) == "In".equals(codes.getOperator());
    }
}
