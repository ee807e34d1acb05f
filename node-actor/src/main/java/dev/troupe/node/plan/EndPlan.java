package dev.troupe.node.plan;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans the end of a pod: ordinary containers first, then sidecars from the last to the first, then the sandbox and the
 * volumes. If the pod is to be deleted, everything else of it follows.
 */
public final class EndPlan {
    private EndPlan() {}

    public static Plan plan(
            @Nullable Pod pod,
            ObservedPodState observed,
            PodWorkerState workerState,
            DesiredPodState.End goal,
            Instant now) {
        Plan.Draft draft = new Plan.Draft(workerState, now);
        if (observed.anyRunning()) {
            kill(pod, observed, workerState, goal, draft);
            return draft.plan();
        }
        if (workerState.isMaking()) {
            // Sandboxes and containers that are being created must be observed before they can be removed.
            return draft.plan();
        }
        observed.sandboxes().stream()
                .filter(sandbox -> !workerState.stoppedSandboxes().contains(sandbox.id()))
                .forEach(sandbox -> draft.add(new PodAction.StopSandbox(sandbox.id())));
        if (workerState.volumes() != PodWorkerState.VolumeState.GONE) {
            draft.add(new PodAction.UnmountVolumes());
        }
        if (goal.remove() && !isEndReported(pod, observed)) {
            return draft.plan();
        }
        if (goal.remove() && allStopped(observed, workerState)) {
            remove(pod, observed, workerState, draft);
        } else if (pod != null && isOverByEviction(pod)) {
            // Their files may be what the node ran short of.
            observed.instances().forEach(i -> draft.add(new PodAction.RemoveContainer(i.id(), i.logPath())));
        }
        return draft.plan();
    }

    /**
     * Whether the API knows how the containers ended. Their exit codes go with the sandbox, and the object can outlive
     * it: a Job reads them after the deletion.
     */
    private static boolean isEndReported(@Nullable Pod pod, ObservedPodState observed) {
        return pod == null
                || Pods.hasTerminalPhase(pod)
                || Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                        .map(Container::getName)
                        .filter(name -> observed.latest(name)
                                .filter(ObservedPodState.Instance::exited)
                                .isPresent())
                        .map(name -> Pods.statusOf(pod, name))
                        .allMatch(s -> s != null
                                && s.getState() != null
                                && s.getState().getTerminated() != null);
    }

    private static boolean isOverByEviction(Pod pod) {
        return Pods.hasTerminalPhase(pod)
                && PodWorkerState.Ended.EVICTED.equals(pod.getStatus().getReason());
    }

    private static void remove(
            @Nullable Pod pod, ObservedPodState observed, PodWorkerState workerState, Plan.Draft draft) {
        observed.sandboxes().forEach(sandbox -> draft.add(new PodAction.RemoveSandbox(sandbox.id())));
        if (workerState.volumes() != PodWorkerState.VolumeState.GONE) {
            return;
        }
        if (!workerState.cleaned()) {
            draft.add(new PodAction.CleanUp());
        } else if (observed.isEmpty() && pod != null) {
            draft.add(new PodAction.DeleteObject());
        } else if (observed.sandboxes().isEmpty()) {
            // Containers without a sandbox are leftovers of a runtime that lost track.
            observed.instances().forEach(i -> draft.add(new PodAction.RemoveContainer(i.id(), i.logPath())));
        }
    }

    private static boolean allStopped(ObservedPodState observed, PodWorkerState workerState) {
        return observed.sandboxes().stream()
                .allMatch(s -> workerState.stoppedSandboxes().contains(s.id()));
    }

    private static void kill(
            @Nullable Pod pod,
            ObservedPodState observed,
            PodWorkerState workerState,
            DesiredPodState.End goal,
            Plan.Draft draft) {
        List<String> sidecars = pod == null
                ? List.of()
                : pod.getSpec().getInitContainers().stream()
                        .filter(Pods::isSidecar)
                        .map(Container::getName)
                        .toList();
        List<ObservedPodState.Instance> running = observed.instances().stream()
                .filter(ObservedPodState.Instance::running)
                .toList();
        List<ObservedPodState.Instance> ordinary =
                running.stream().filter(i -> !sidecars.contains(i.container())).toList();
        if (ordinary.isEmpty()) {
            lastSidecar(sidecars, running).ifPresent(i -> kill(i, workerState, goal, draft));
        } else {
            ordinary.forEach(i -> kill(i, workerState, goal, draft));
        }
    }

    private static Optional<ObservedPodState.Instance> lastSidecar(
            List<String> sidecars, List<ObservedPodState.Instance> running) {
        return running.stream().max(Comparator.comparingInt(i -> sidecars.indexOf(i.container())));
    }

    private static void kill(
            ObservedPodState.Instance instance,
            PodWorkerState workerState,
            DesiredPodState.End goal,
            Plan.Draft draft) {
        String prefix = PodAction.killPrefix(instance.id());
        boolean sooner = workerState.inFlight().stream()
                .filter(key -> key.startsWith(prefix))
                .anyMatch(key -> Long.parseLong(key.substring(prefix.length()))
                        <= goal.deadline().getEpochSecond());
        if (!sooner) {
            boolean first = workerState.inFlight().stream().noneMatch(key -> key.startsWith(prefix));
            draft.add(new PodAction.KillContainer(
                    instance.container(),
                    instance.id(),
                    goal.deadline(),
                    first,
                    first ? "Stopping container " + instance.container() : ""));
        }
    }
}
