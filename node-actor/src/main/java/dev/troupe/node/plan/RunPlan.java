package dev.troupe.node.plan;

import dev.troupe.node.plan.ObservedPodState.Instance;
import dev.troupe.node.plan.ObservedPodState.Sandbox;
import dev.troupe.node.plan.PodWorkerState.ImageState;
import dev.troupe.node.plan.config.ContainerHash;
import dev.troupe.node.plan.eviction.LocalStorage;
import dev.troupe.node.plan.image.ImageVolumes;
import dev.troupe.protocol.pod.CertificateSources;
import dev.troupe.protocol.time.DurationLimits;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plans what a pod that is to run still needs. Sandbox, volumes and images come in parallel; containers need all. */
final class RunPlan {
    private final Pod pod;
    private final ObservedPodState observed;
    private final PodWorkerState workerState;
    private final Instant now;
    private final Plan.Draft draft;
    private final RestartRound round;

    RunPlan(Pod pod, ObservedPodState observed, PodWorkerState workerState, Instant now) {
        this.pod = pod;
        this.observed = observed;
        this.workerState = workerState;
        this.now = now;
        this.draft = new Plan.Draft(workerState, now);
        this.round = RestartRound.of(pod, observed, workerState);
    }

    Plan plan() {
        Optional<Sandbox> sandbox = observed.readySandbox();
        makeSandbox(sandbox);
        mountVolumes();
        start(sandbox);
        for (Container container : Pods.allContainers(pod)) {
            killIfBroken(container);
            collectGarbage(container);
        }
        removeOldSandboxes(sandbox);
        resize();
        wakeForDeadline();
        return draft.plan();
    }

    /** An image volume needs its image first. */
    private void mountVolumes() {
        if (waitsForReportOfAddresses()) {
            return;
        }
        boolean isMounted = workerState.volumes() == PodWorkerState.VolumeState.MOUNTED;
        if (isMounted && LocalStorage.isLimited(pod) && observed.anyRunning()) {
            draft.add(new PodAction.CheckStorage());
        }
        boolean isDue = workerState.volumes() == PodWorkerState.VolumeState.NOT_MOUNTED
                || !workerState.missingVolumes().isEmpty();
        if (isDue && ensureVolumeImages()) {
            draft.add(new PodAction.MountVolumes()); // it also updates the mounted ones
        } else if (isMounted && hasChangingVolumes()) {
            draft.add(new PodAction.UpdateVolumes());
        }
    }

    /** A signer certifies the addresses in the pod's status, so these must be the sandbox's before a certificate is requested or used. */
    private boolean waitsForReportOfAddresses() {
        if (!UsedVolumes.haveCertificate(pod)) {
            return false;
        }
        List<String> reported = CertificateSources.addresses(pod);
        if (Pods.isTrue(pod.getSpec().getHostNetwork())) {
            return reported.isEmpty();
        }
        Optional<Sandbox> sandbox = observed.readySandbox();
        if (sandbox.isEmpty()) {
            return true;
        }
        List<String> actual = sandbox.get().addresses();
        return !actual.isEmpty() && !actual.equals(reported);
    }

    /** Whether the images of all volumes are there; the plan gets steps for the others. */
    private boolean ensureVolumeImages() {
        boolean complete = true;
        for (Container volume : ImageVolumes.of(pod)) {
            complete &= image(volume, 0) != null;
        }
        return complete;
    }

    private boolean hasVolumes(Container container) {
        return workerState.volumes() == PodWorkerState.VolumeState.MOUNTED
                && !waitsForReportOfAddresses()
                && UsedVolumes.names(container).noneMatch(workerState.missingVolumes()::contains);
    }

    /** Whether a volume may need updates: objects change, tokens expire, and drivers may update their volumes. */
    private boolean hasChangingVolumes() {
        return pod.getSpec().getVolumes().stream()
                .anyMatch(volume -> volume.getCsi() != null
                        || volume.getPersistentVolumeClaim() != null
                        || volume.getEphemeral() != null
                        || volume.getConfigMap() != null
                        || volume.getSecret() != null
                        || volume.getDownwardAPI() != null
                        || volume.getProjected() != null);
    }

    /** A dead sandbox is stopped only once, and that would miss a container whose start is under way. */
    private void makeSandbox(Optional<Sandbox> ready) {
        if (ready.isPresent() || workerState.isMaking()) {
            return;
        }
        boolean clear = true;
        for (Sandbox old : observed.sandboxes()) {
            if (!workerState.stoppedSandboxes().contains(old.id())) {
                draft.add(new PodAction.StopSandbox(old.id()));
                clear = false;
            }
        }
        if (clear && !observed.anyRunning()) {
            int attempt = observed.newestSandbox().map(s -> s.attempt() + 1).orElse(0);
            draft.add(new PodAction.CreateSandbox(attempt));
        }
    }

    private void start(Optional<Sandbox> sandbox) {
        // The runtime lists a sandbox as ready while its step still waits for the pod's network policies.
        boolean isSandboxComplete = sandbox.isPresent() && !workerState.busy(PodAction.SANDBOX);
        boolean starting = workerState.inFlight().stream()
                .anyMatch(key -> key.startsWith(PodAction.startKey("")) || key.startsWith(PodAction.hookKey("")));
        for (Container container : StartOrder.due(pod, observed, workerState, round)) {
            @Nullable Instant after = RestartBackOff.blockedUntil(pod, container, observed, workerState, now);
            if (after != null) {
                draft.wake(after);
                continue;
            }
            int attempt = RestartBackOff.nextAttempt(pod, container, observed);
            String imageRef = image(container, attempt);
            if (imageRef != null && isSandboxComplete && hasVolumes(container) && !starting) {
                draft.add(new PodAction.StartContainer(
                        container.getName(),
                        attempt,
                        sandbox.orElseThrow().id(),
                        imageRef,
                        RestartBackOff.backOffAfterStart(pod, container, observed, workerState, now),
                        round.number()));
                starting = true;
            }
        }
    }

    /** The image to run; null while it is missing; then the plan gets a step or a time to wait. */
    private @Nullable String image(Container container, int attempt) {
        ImageState state = workerState.images().get(container.getName());
        if (state instanceof ImageState.Present present && present.attempt() == attempt) {
            return present.imageRef();
        }
        if (state instanceof ImageState.Failed failed
                && failed.image().equals(container.getImage())
                && now.isBefore(failed.retryAt())) {
            draft.wake(failed.retryAt());
            if (failed.backOffFrom() != null && now.isBefore(failed.backOffFrom())) {
                draft.wake(failed.backOffFrom());
            }
            return null;
        }
        draft.add(new PodAction.EnsureImage(container.getName(), attempt));
        return null;
    }

    private void killIfBroken(Container container) {
        Instance instance = observed.latest(container.getName()).orElse(null);
        if (instance == null || !instance.running()) {
            return;
        }
        if (workerState.inFlight().stream().anyMatch(key -> key.startsWith(PodAction.killPrefix(instance.id())))) {
            return;
        }
        if (round.isBehind(container)) {
            String why = round.cause()
                    .map(cause -> "Container " + cause.container() + " exited with code " + cause.exitCode() + ", all")
                    .orElse("All");
            // As in a kubelet: without grace period and preStop hook.
            draft.add(new PodAction.KillContainer(
                    container.getName(), instance.id(), now, false, why + " containers will be restarted"));
            return;
        }
        long graceSeconds = Pods.graceSeconds(pod);
        PodWorkerState.Verdict verdict = workerState.verdicts().get(instance.id());
        String message = null;
        if (verdict != null && verdict.killBecause() != null) {
            message = "Container " + container.getName() + " failed " + verdict.killBecause()
                    + PodAction.KillContainer.AFTER_PROBE;
            if (verdict.killGraceSeconds() != null) {
                graceSeconds = DurationLimits.seconds(verdict.killGraceSeconds());
            }
        } else if (!instance.specHash().isEmpty()
                && !instance.specHash().equals(ContainerHash.of(container))
                && !Pods.isEphemeral(pod, container.getName())) {
            message = "Container " + container.getName() + " definition changed, will be restarted";
        }
        if (message == null && Resizing.needsRestart(pod, container, instance, workerState)) {
            message = "Container " + container.getName() + " resize requires restart";
        }
        if (message == null && instance.reason().equals(ObservedPodState.LOST_TRACK)) {
            message = "Container is in unknown state, try killing it before restart";
        }
        if (message != null) {
            draft.add(new PodAction.KillContainer(
                    container.getName(), instance.id(), now.plusSeconds(graceSeconds), true, message));
        }
    }

    /** Keeps the newest instance of each container, and one before it for {@code kubectl logs --previous}. */
    private void collectGarbage(Container container) {
        List<Instance> instances = observed.instances().stream()
                .filter(i -> i.container().equals(container.getName()))
                .toList();
        boolean starting = workerState.busyStarting(container.getName());
        for (int i = 0; i < instances.size(); i++) {
            Instance instance = instances.get(i);
            boolean superfluous = i >= 2 && instance.exited();
            boolean neverStarted = instance.phase() == ObservedPodState.Phase.CREATED && !starting;
            if (superfluous || neverStarted) {
                draft.add(new PodAction.RemoveContainer(instance.id(), instance.logPath()));
            }
        }
    }

    private void removeOldSandboxes(Optional<Sandbox> ready) {
        if (ready.isEmpty()) {
            return;
        }
        var inUse = observed.instances().stream().map(Instance::sandboxId).collect(Collectors.toSet());
        for (Sandbox sandbox : observed.sandboxes()) {
            if (sandbox.id().equals(ready.get().id())) {
                continue;
            }
            if (!workerState.stoppedSandboxes().contains(sandbox.id())) {
                draft.add(new PodAction.StopSandbox(sandbox.id()));
            } else if (!inUse.contains(sandbox.id())) {
                draft.add(new PodAction.RemoveSandbox(sandbox.id()));
            }
        }
    }

    private void resize() {
        List<String> due = Resizing.due(pod, observed, workerState);
        if (!due.isEmpty() || Resizing.isWholeDue(pod, observed, workerState)) {
            draft.add(new PodAction.Resize(due));
        }
        if (workerState.unmet() != null) {
            draft.wake(workerState.unmet().retryAt());
        }
    }

    private void wakeForDeadline() {
        Instant deadline = ActiveDeadline.of(pod);
        if (deadline != null) {
            Duration left = Duration.between(now, deadline);
            draft.wake(left.isNegative() ? now : deadline);
        }
    }
}
