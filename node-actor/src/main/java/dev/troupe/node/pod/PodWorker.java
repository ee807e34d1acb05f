package dev.troupe.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.node.plan.DesiredPodState;
import dev.troupe.node.plan.ObservedPodState;
import dev.troupe.node.plan.Plan;
import dev.troupe.node.plan.PodAction;
import dev.troupe.node.plan.PodPlanner;
import dev.troupe.node.plan.PodShutdown;
import dev.troupe.node.plan.PodWorkerState;
import dev.troupe.node.plan.Pods;
import dev.troupe.node.plan.status.PodStatusPlan;
import dev.troupe.node.pod.PodEvents.ContainerPlace;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.time.DurationLimits;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Manages one pod on this node, from its arrival until nothing of it is left. Every message has the same effect: the
 * worker updates its state, plans again, starts the steps of the plan, and writes the status if necessary.
 */
public final class PodWorker extends AbstractBehavior<PodWorker.Command> {
    private final PodWorkerDependencies dependencies;
    private final String uid;
    private final ActorRef<PodReport> parent;
    private final TimerScheduler<Command> timers;
    private final Observer observer;
    private final PodEvents events;
    private final WorkerMemory memory = new WorkerMemory();
    private final ProbeManager probes = new ProbeManager();
    private final ProbeRunner probeRunner;
    private final RelistBackoff pace = new RelistBackoff();
    private final StepTraces traces = new StepTraces();
    private final PodStatusManager statusManager = new PodStatusManager();
    private boolean told;
    private @Nullable StoredObject object;
    private @Nullable Pod pod;
    private JsonNode status = Json.object();
    private @Nullable ObservedPodState observed;
    private Set<String> reportedIds = Set.of();
    private long orphanGraceSeconds = DesiredPodState.ORPHAN_GRACE_SECONDS;

    /** Messages of this actor. */
    public sealed interface Command {}

    /** The current object of the pod in the API. */
    public record Desired(PodObject object) implements Command {}

    /** The API has no such pod (any more). */
    public record Absent() implements Command {}

    /** The node rejects the pod; sent instead of the first {@link Desired}. */
    public record Reject(PodObject object, PodWorkerState.Rejection why) implements Command {}

    /** Something about the pod has changed in the runtime. */
    public record LookAgain() implements Command {}

    /** A sandbox or a container of the pod has ended. */
    public record Ended(String id) implements Command {}

    /** A ConfigMap or a Secret that the pod refers to has changed. */
    public record ReferencesChanged() implements Command {}

    /** The node needs the pod's resources. */
    public record Evict(String message) implements Command {}

    /** The machine shuts down. */
    public record ShutDown(PodShutdown order) implements Command {}

    private record Observation(long number, @Nullable ObservedPodState seen) implements Command {}

    private record StepEnded(PodAction step, Outcome outcome) implements Command {}

    private record HookEnded(String container, String instanceId, Optional<String> failure) implements Command {}

    record Probing(ProbeRunner.Message message) implements Command {}

    private record StatusWritten(
            @Nullable WriteResponse written, @Nullable Throwable failure) implements Command {}

    private record Wake() implements Command {}

    /**
     * @param fresh whether the runtime is known to have nothing of the pod
     * @param parent receives the ids of the pod's containers, and a message when nothing of the pod is left
     */
    public static Behavior<Command> create(
            PodWorkerDependencies dependencies, String uid, boolean fresh, ActorRef<PodReport> parent) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new PodWorker(context, timers, dependencies, uid, fresh, parent)));
    }

    private PodWorker(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            PodWorkerDependencies dependencies,
            String uid,
            boolean fresh,
            ActorRef<PodReport> parent) {
        super(context);
        this.dependencies = dependencies;
        this.uid = uid;
        this.parent = parent;
        this.timers = timers;
        this.observer = new Observer(dependencies.runtime(), uid, dependencies.nodeName());
        this.events = new PodEvents(dependencies.events());
        this.probeRunner = new ProbeRunner(context, timers, dependencies, probes, events);
        if (fresh) {
            this.observed = ObservedPodState.NOTHING;
        } else {
            observe();
        }
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Desired desired -> {
                told = true;
                take(desired.object());
            }
            case Absent absent -> {
                told = true;
                orphanGraceSeconds = pod == null ? orphanGraceSeconds : Pods.graceSeconds(pod);
                pod = null;
            }
            case Reject reject -> {
                told = true;
                memory.reject(reject.why());
                take(reject.object());
                events.warning(reject.why().reason(), reject.why().message());
            }
            case LookAgain again -> observe();
            case Ended ended -> {
                pace.ended(ended.id());
                observe();
            }
            case ReferencesChanged changed -> memory.referencesChanged();
            case Evict evict -> memory.evict(evict.message(), events);
            case ShutDown(var order) -> memory.shutDown(order);
            case Observation observation -> on(observation);
            case StepEnded ended -> on(ended);
            case HookEnded ended -> on(ended);
            case Probing(var message) -> {
                if (pod != null && observed != null) {
                    probeRunner.on(message, pod, observed, isTerminating());
                }
            }
            case StatusWritten written -> on(written);
            case Wake wake -> {}
        }
        return reconcile();
    }

    private void take(PodObject newer) {
        if (object != null && newer.stored().revision() < object.revision()) {
            return;
        }
        if (pod != null && newer.showsOtherMetadataThan(pod)) {
            memory.referencesChanged();
        }
        object = newer.stored();
        status = newer.status();
        pod = memory.granted(
                dependencies.resizes().decide(newer.pod()), dependencies.clock().instant());
        events.about(newer.stored());
    }

    private Behavior<Command> reconcile() {
        ObservedPodState seen = observed;
        if (seen == null || !told) {
            // Until the API's state is known, a pod that is to run looks like one to remove.
            return this;
        }
        Instant now = dependencies.clock().instant();
        if (pod != null && object != null && memory.asksAgain(now)) {
            take(PodObject.of(object));
        }
        PodWorkerState.Ended overdue = memory.endIfOverdue(pod, now);
        if (overdue != null) {
            events.normal(overdue.reason(), overdue.message());
        }
        memory.endIfShutDown(pod, seen, now);
        PodWorkerState before = snapshot();
        DesiredPodState goal = DesiredPodState.of(pod, seen, before, orphanGraceSeconds, now);
        boolean stopping = goal instanceof DesiredPodState.End || before.shutdown() != null;
        if (stopping) {
            memory.terminating(now);
        }
        dependencies.steps().endUnneededPulls(uid, goal instanceof DesiredPodState.End ? null : pod);
        Plan plan = PodPlanner.plan(pod, seen, snapshot(), orphanGraceSeconds, now);
        for (PodAction step : plan.steps()) {
            begin(step, seen);
        }
        if (plan.wakeAt() == null) {
            timers.cancel("wake");
        } else {
            timers.startSingleTimer("wake", new Wake(), DurationLimits.delay(now, plan.wakeAt()));
        }
        if (pod != null) {
            probes.update(pod, seen, snapshot(), stopping, now).forEach(probeRunner::schedule);
            writeStatus(pod, seen, goal, now);
            return this;
        }
        PodWorkerState after = snapshot();
        if (seen.isEmpty() && after.cleaned() && after.inFlight().isEmpty()) {
            parent.tell(new PodReport.Finished(uid));
            return Behaviors.stopped();
        }
        return this;
    }

    private PodWorkerState snapshot() {
        return memory.snapshot(pod == null ? Map.of() : probes.verdicts(pod));
    }

    private void begin(PodAction step, ObservedPodState seen) {
        memory.begun(step);
        CompletionStage<Outcome> stage = traces.run(dependencies.steps(), step, subject(seen), object);
        getContext()
                .pipeToSelf(
                        stage,
                        (outcome, failure) -> new StepEnded(
                                step, failure == null ? outcome : new Outcome.Failed(Failures.text(failure))));
    }

    private StepRunner.Subject subject(ObservedPodState seen) {
        return new StepRunner.Subject(uid, pod, seen, memory.mounted(), events);
    }

    private void on(StepEnded ended) {
        Instant now = dependencies.clock().instant();
        PodAction step = ended.step();
        if (ended.outcome() instanceof Outcome.ImageFailed failed && step instanceof PodAction.EnsureImage ensure) {
            memory.imageFailed(ensure, failed, Pods.imageOf(pod, ensure.container()), now);
            return;
        }
        if (memory.ended(step, ended.outcome(), pace.number() + 1, now)) {
            observe();
        }
        if (ended.outcome() instanceof Outcome.Started started && step instanceof PodAction.StartContainer start) {
            beginHook(start.container(), started.instanceId());
        }
        if (ended.outcome() instanceof Outcome.Failed failed) {
            Object about = object == null ? uid : object.key();
            getContext().getLog().info("{}: {} failed: {}", about, step, failed.message());
        }
    }

    private void beginHook(String container, String instanceId) {
        if (pod != null && observed != null && Pods.hasPostStart(pod, container)) {
            memory.hookBegun(container);
            getContext()
                    .pipeToSelf(
                            dependencies.steps().postStart(subject(observed), container, instanceId),
                            (failure, thrown) -> new HookEnded(
                                    container,
                                    instanceId,
                                    thrown == null ? failure : Optional.of(Failures.text(thrown))));
        }
    }

    private void on(HookEnded ended) {
        memory.hookEnded(ended.container());
        if (ended.failure().isEmpty() || pod == null || observed == null) {
            return;
        }
        Instant now = dependencies.clock().instant();
        events.warning(ContainerPlace.of(pod, ended.container()), "FailedPostStartHook", "PostStartHook failed");
        memory.startFailed(
                ended.container(), "PostStartHookError", ended.failure().get(), now);
        begin(
                new PodAction.KillContainer(
                        ended.container(),
                        ended.instanceId(),
                        now.plusSeconds(Pods.graceSeconds(pod)),
                        true,
                        "FailedPostStartHook"),
                observed);
    }

    private void observe() {
        if (pace.begin()) {
            long number = pace.number();
            getContext()
                    .pipeToSelf(observer.observe(isTerminating()), (seen, failure) -> new Observation(number, seen));
        }
    }

    private void on(Observation observation) {
        ObservedPodState seen = observation.seen();
        if (seen == null) {
            timers.startSingleTimer("observe", new LookAgain(), pace.failed());
            return;
        }
        observed = seen;
        memory.observed(observation.number());
        reportIds(seen);
        pace.succeeded(seen).ifPresent(delay -> {
            if (delay.isZero()) {
                observe();
            } else {
                timers.startSingleTimer("observe", new LookAgain(), delay);
            }
        });
    }

    private void reportIds(ObservedPodState seen) {
        Set<String> ids = seen.ids();
        if (!ids.equals(reportedIds)) {
            reportedIds = ids;
            parent.tell(new PodReport.Ids(uid, reportedIds));
        }
    }

    private boolean isTerminating() {
        return snapshot().terminatingSince() != null;
    }

    private void writeStatus(Pod current, ObservedPodState seen, DesiredPodState goal, Instant now) {
        StoredObject about = object;
        if (about == null) {
            return;
        }
        ObjectNode desired = PodStatusPlan.status(current, status, seen, snapshot(), dependencies.host(), now);
        events.waits(current, desired);
        boolean ending = goal instanceof DesiredPodState.End end && end.remove();
        switch (statusManager.decide(about, status, desired, ending, now)) {
            case PodStatusManager.Decision.Nothing nothing -> {}
            case PodStatusManager.Decision.Wait wait -> timers.startSingleTimer("status", new Wake(), wait.delay());
            case PodStatusManager.Decision.Write write ->
                getContext().pipeToSelf(dependencies.objects().write(write.request()), StatusWritten::new);
        }
    }

    private void on(StatusWritten result) {
        if (result.written() == null) {
            getContext().getLog().debug("cannot write the status of pod {}", uid, result.failure());
            statusManager.failed(result.failure(), dependencies.clock().instant());
            return;
        }
        statusManager.written(result.written().object().revision());
        if (pod != null) {
            take(PodObject.of(result.written().object()));
        }
    }
}
