package dev.troupe.node.pod;

import dev.troupe.api.Failures;
import dev.troupe.node.plan.ObservedPodState;
import dev.troupe.node.plan.PodAction;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.pod.PodEvents.ContainerPlace;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Starts the steps of a worker's plans and the hooks that follow them, and records their outcomes. */
final class StepDispatcher {
    private final PodWorker.Self worker;
    private final ApiPod api;
    private final ObservationLoop observations;
    private final WorkerStateTracker tracker;
    private final PodEvents events;
    private final StepTraces traces = new StepTraces();

    StepDispatcher(
            PodWorker.Self worker,
            ApiPod api,
            ObservationLoop observations,
            WorkerStateTracker tracker,
            PodEvents events) {
        this.worker = worker;
        this.api = api;
        this.observations = observations;
        this.tracker = tracker;
        this.events = events;
    }

    /** Returns at once; the outcome arrives as a message. */
    void start(PodAction step, ObservedPodState seen) {
        tracker.begun(step);
        CompletionStage<Outcome> stage = traces.run(worker.dependencies().steps(), step, subject(seen), api.object());
        worker.context()
                .pipeToSelf(
                        stage,
                        (outcome, failure) -> new PodWorker.StepEnded(
                                step, failure == null ? outcome : new Outcome.Failed(Failures.text(failure))));
    }

    void stepEnded(PodAction step, Outcome outcome) {
        Instant now = worker.now();
        if (outcome instanceof Outcome.ImageFailed failed && step instanceof PodAction.EnsureImage ensure) {
            tracker.imageFailed(ensure, failed, Pods.imageOf(api.pod(), ensure.container()), now);
            return;
        }
        if (tracker.ended(step, outcome, observations.nextNumber(), now)) {
            observations.observe();
        }
        if (outcome instanceof Outcome.Started started && step instanceof PodAction.StartContainer start) {
            startHook(start.container(), started.instanceId());
        }
        if (outcome instanceof Outcome.Failed failed) {
            StoredObject object = api.object();
            Object about = object == null ? worker.uid() : object.key();
            worker.context().getLog().info("{}: {} failed: {}", about, step, failed.message());
        }
    }

    private void startHook(String container, String instanceId) {
        Pod pod = api.pod();
        ObservedPodState seen = observations.latest();
        if (pod == null || seen == null || !Pods.hasPostStart(pod, container)) {
            return;
        }
        tracker.hookBegun(container);
        worker.context()
                .pipeToSelf(
                        worker.dependencies().steps().postStart(subject(seen), container, instanceId),
                        (failure, thrown) -> new PodWorker.HookEnded(
                                container, instanceId, thrown == null ? failure : Optional.of(Failures.text(thrown))));
    }

    /** A container whose postStart hook has failed is killed. */
    void hookEnded(String container, String instanceId, Optional<String> failure) {
        tracker.hookEnded(container);
        Pod pod = api.pod();
        ObservedPodState seen = observations.latest();
        if (failure.isEmpty() || pod == null || seen == null) {
            return;
        }
        Instant now = worker.now();
        events.warning(ContainerPlace.of(pod, container), "FailedPostStartHook", "PostStartHook failed");
        tracker.startFailed(container, "PostStartHookError", failure.get(), now);
        Instant deadline = now.plusSeconds(Pods.graceSeconds(pod));
        start(new PodAction.KillContainer(container, instanceId, deadline, true, "FailedPostStartHook"), seen);
    }

    private StepRunner.Subject subject(ObservedPodState seen) {
        return new StepRunner.Subject(worker.uid(), api.pod(), seen, tracker.mounted(), events);
    }
}
