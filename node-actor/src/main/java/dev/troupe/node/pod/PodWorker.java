package dev.troupe.node.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.WorkLimit;
import dev.troupe.controller.ObjectFailures;
import dev.troupe.node.plan.DesiredPodState;
import dev.troupe.node.plan.ObservedPodState;
import dev.troupe.node.plan.Plan;
import dev.troupe.node.plan.PodAction;
import dev.troupe.node.plan.PodPlanner;
import dev.troupe.node.plan.PodShutdown;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.status.PodStatusPlan;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.time.DurationLimits;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Manages one pod on this node, from its arrival until nothing of it is left.
 *
 * <h2>One round</h2>
 *
 * The worker has three sources of knowledge: what the API wants ({@link ApiPod}), what the runtime has
 * ({@link ObservationLoop}), and what neither of them stores, such as back-offs and steps in progress
 * ({@link WorkerStateTracker}, with the results of probes from {@link ProbeManager}). Every message updates these, and
 * then the same round follows: {@link PodPlanner} gets the three, the last as an immutable {@link PodWorkerState};
 * {@link StepDispatcher} starts the planned steps; {@link PodStatusWriter} reports the status. The worker never waits.
 * Every slow operation reports its result in a message, which causes the next round.
 *
 * <h2>States of the pod</h2>
 *
 * No field holds the state. Each round derives it ({@link DesiredPodState#of}), so a new worker continues where a failed
 * one, or that of an earlier JVM, has stopped.
 *
 * <pre>
 *            WAITING    until the API reports the pod or its absence, and for the first observation
 *               │
 *               ▼       (to any of the three, by what it has learned)
 *            RUNNING    sandbox, volumes, images, containers; restarts and probes
 *            │     │
 *   finished,│     │
 *   rejected,│     │ deleted, or unknown to the API
 *   evicted, │     │
 *   overdue  ▼     │
 *        ENDING    │    stops containers, sidecars and sandbox, and unmounts the volumes;
 *            │     │    the status and the logs stay (of an evicted pod only the status)
 *    deleted ▼     ▼
 *           REMOVING    the same; once the API has the exit codes, removes sandbox, directories and cgroups,
 *               │       and deletes the object
 *               ▼       the API and the runtime have nothing, and no step is in flight
 *           FINISHED    tells the agent and stops
 * </pre>
 *
 * In WAITING the worker plans nothing: before the API has reported, a pod that should run looks like one to remove, and without
 * an observation a running container looks like one to start. Grace periods count from the first round that stops the
 * pod. A later, shorter one brings the kill forward; a longer one does not delay it.
 *
 * <p>A shutdown of the machine ({@link ShutDown}) overrides RUNNING: the containers stop and nothing starts. Unless the
 * request terminates it permanently, the pod keeps its volumes and runs again after the boot.
 *
 * <h2>States of a step</h2>
 *
 * <pre>
 *   planned ──► executing ──► settling ──► over
 *                   │                       ▲
 *                   └───────────────────────┘  if the runtime does not show its effect: mounts, pulls
 * </pre>
 *
 * The planner does not repeat a step that is executing or settling. A step settles until an observation that <em>started
 * after its end</em> has succeeded. An earlier one may lack the new container, and the planner would start a second. A
 * step that failed is planned again after a back-off.
 */
public final class PodWorker extends AbstractBehavior<PodWorker.Command> {
    private static final String WAKE_TIMER = "wake";

    private final Self self;
    private final ActorRef<PodReport> agent;
    private final WorkerStateTracker tracker = new WorkerStateTracker();
    private final ProbeManager probes = new ProbeManager();
    private final PodEvents events;
    private final ApiPod api;
    private final ObservationLoop observations;
    private final StepDispatcher steps;
    private final ProbeRunner probeRunner;
    private final PodStatusWriter statusWriter;

    /** Messages of this actor. */
    public sealed interface Command {}

    /** The current object of the pod in the API. */
    public record Desired(PodObject object) implements Command {}

    /** The API has no such pod (any more). */
    public record Absent() implements Command {}

    /** The node rejects the pod; sent instead of the first {@link Desired}. */
    public record Reject(PodObject object, PodWorkerState.Rejection why) implements Command {}

    /** Something about the pod has changed in the runtime. */
    public record Recheck() implements Command {}

    /** A sandbox or a container of the pod has ended. */
    public record Ended(String id) implements Command {}

    /** A ConfigMap, a Secret, a trust bundle or a certificate request that concerns the pod has changed. */
    public record ReferencesChanged() implements Command {}

    /** The node needs the pod's resources. */
    public record Evict(String message, long graceSeconds) implements Command {}

    /** The machine shuts down. */
    public record ShutDown(PodShutdown request) implements Command {}

    record Observed(long number, ObservedPodState seen) implements Command {}

    record ObservationFailed(Throwable cause) implements Command {}

    record StepEnded(PodAction step, Outcome outcome) implements Command {}

    record HookEnded(String container, String instanceId, Optional<String> failure) implements Command {}

    record Probing(ProbeRunner.Message message) implements Command {}

    record StatusWritten(StoredObject object) implements Command {}

    record StatusWriteFailed(Throwable cause) implements Command {}

    /** Only causes a round. */
    record Wake() implements Command {}

    /** The worker as its parts see it. They are confined to its actor, and send their results to it. */
    record Self(
            String uid,
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            PodWorkerDependencies dependencies) {
        Instant now() {
            return dependencies.clock().instant();
        }
    }

    /**
     * @param fresh whether the runtime is known to have nothing of the pod
     * @param agent receives the ids of the pod's containers, and a message when nothing of the pod is left
     */
    public static Behavior<Command> create(
            PodWorkerDependencies dependencies, String uid, boolean fresh, ActorRef<PodReport> agent) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new PodWorker(new Self(uid, context, timers, dependencies), fresh, agent)));
    }

    private PodWorker(Self self, boolean fresh, ActorRef<PodReport> agent) {
        super(self.context());
        this.self = self;
        this.agent = agent;
        this.events = new PodEvents(self.dependencies().events());
        this.api = new ApiPod(self.dependencies(), tracker, events);
        this.observations = new ObservationLoop(self, tracker, agent);
        this.steps = new StepDispatcher(self, api, observations, tracker, events);
        this.probeRunner = new ProbeRunner(self.context(), self.timers(), self.dependencies(), probes, events);
        this.statusWriter = new PodStatusWriter(self, api, events.stops());
        observations.start(fresh);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::onOrFail).build();
    }

    /** The agent replaces a worker that fails. */
    private Behavior<Command> onOrFail(Command command) {
        try {
            return WorkLimit.call(() -> on(command));
        } catch (RuntimeException e) {
            events.warning(ObjectFailures.REASON, "node-agent cannot process this pod: " + Failures.text(e));
            throw e;
        }
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Desired(var object) -> api.told(object);
            case Absent absent -> api.remove();
            case Reject(var object, var why) -> {
                tracker.reject(why);
                api.told(object);
                events.warning(why.reason(), why.message());
            }
            case ReferencesChanged changed -> tracker.referencesChanged();
            case Evict(var message, long grace) -> tracker.evict(message, grace, events);
            case ShutDown(var request) -> tracker.shutDown(request);
            case Recheck again -> observations.observe();
            case Ended(var id) -> observations.observeExit(id);
            case Observed(long number, var seen) -> observations.succeeded(number, seen);
            case ObservationFailed(var cause) -> observations.failed(cause);
            case StepEnded(var step, var outcome) -> steps.stepEnded(step, outcome);
            case HookEnded(var container, var id, var failure) -> steps.hookEnded(container, id, failure);
            case Probing(var message) -> probe(message);
            case StatusWritten(var object) -> statusWriter.written(object);
            case StatusWriteFailed(var cause) -> statusWriter.failed(cause);
            case Wake wake -> {}
        }
        return reconcile();
    }

    private void probe(ProbeRunner.Message message) {
        Pod pod = api.pod();
        ObservedPodState seen = observations.latest();
        if (pod != null && seen != null) {
            probeRunner.on(message, pod, seen, tracker.isTerminating());
        }
    }

    /** One round. */
    private Behavior<Command> reconcile() {
        ObservedPodState seen = observations.latest();
        if (seen == null || !api.isKnown()) {
            return this;
        }
        Instant now = self.now();
        api.retryResizeIfDue(now);
        Pod pod = api.pod();
        endIfDue(pod, seen, now);
        PodWorkerState before = snapshot();
        DesiredPodState goal = DesiredPodState.of(pod, seen, before, api.orphanGraceSeconds(), now);
        boolean stopping = goal instanceof DesiredPodState.End || before.shutdown() != null;
        if (stopping) {
            tracker.terminating(now);
        }
        self.dependencies().steps().endUnneededPulls(self.uid(), goal instanceof DesiredPodState.End ? null : pod);
        execute(PodPlanner.plan(pod, seen, snapshot(), api.orphanGraceSeconds(), now), seen, now);
        if (pod == null) {
            return stopIfFinished(seen);
        }
        probes.update(pod, seen, snapshot(), stopping, now).forEach(probeRunner::schedule);
        reportStatus(pod, seen, goal, now);
        return this;
    }

    /** Terminates a pod whose active deadline has expired, or that a shutdown of the machine terminates permanently. */
    private void endIfDue(@Nullable Pod pod, ObservedPodState seen, Instant now) {
        PodWorkerState.Ended overdue = tracker.endIfOverdue(pod, now);
        if (overdue != null) {
            events.normal(overdue.reason(), overdue.message());
        }
        tracker.endIfShutDown(pod, seen, now);
    }

    private void execute(Plan plan, ObservedPodState seen, Instant now) {
        for (PodAction step : plan.steps()) {
            steps.start(step, seen);
        }
        if (plan.wakeAt() == null) {
            self.timers().cancel(WAKE_TIMER);
        } else {
            self.timers().startSingleTimer(WAKE_TIMER, new Wake(), DurationLimits.delay(now, plan.wakeAt()));
        }
    }

    private void reportStatus(Pod pod, ObservedPodState seen, DesiredPodState goal, Instant now) {
        ObjectNode status = PodStatusPlan.status(
                pod, api.status(), seen, snapshot(), self.dependencies().host().get(), now);
        AssignmentReports.addTo(
                status, api.status(), pod, self.dependencies().steps().assignments());
        events.waits(pod, status);
        boolean stopping = goal instanceof DesiredPodState.End end && end.remove() && seen.anyRunning();
        statusWriter.writeIfChanged(status, stopping, now);
    }

    private Behavior<Command> stopIfFinished(ObservedPodState seen) {
        PodWorkerState state = snapshot();
        if (seen.isEmpty() && state.cleaned() && state.inFlight().isEmpty()) {
            agent.tell(new PodReport.Finished(self.uid()));
            return Behaviors.stopped();
        }
        return this;
    }

    private PodWorkerState snapshot() {
        Pod pod = api.pod();
        return tracker.snapshot(pod == null ? Map.of() : probes.verdicts(pod));
    }
}
