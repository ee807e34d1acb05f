package dev.troupe.node.plan;

import dev.troupe.api.PodLifecycle;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Stream;

/**
 * The {@code restartPolicyRules} of containers. The first rule that matches an exit code counts.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#container-restart-rules">Restart rules</a>
 */
public final class RestartRules {

    private RestartRules() {}

    static List<PodLifecycle.RestartRule> of(Container container) {
        return container.getRestartPolicyRules().stream()
                .filter(rule -> rule.getExitCodes() != null)
                .map(rule -> new PodLifecycle.RestartRule(
                        String.valueOf(rule.getAction()),
                        String.valueOf(rule.getExitCodes().getOperator()),
                        rule.getExitCodes().getValues()))
                .toList();
    }

    /** Whether this exit code of the container restarts all containers of its pod. */
    static boolean restartAll(Container container, int exitCode) {
        return PodLifecycle.restartsAll(of(container), exitCode);
    }

    /** Whether a container of the pod has a rule that restarts all. */
    public static boolean canRestartAll(Pod pod) {
        return containers(pod).map(RestartRules::of).anyMatch(PodLifecycle::canRestartAll);
    }

    /** The containers that can have rules, and that rules restart: all but the ephemeral ones. */
    static Stream<Container> containers(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream());
    }
}
