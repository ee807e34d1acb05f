package dev.troupe.scheduler;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.controller.LimitedWork;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.placement.ClusterEvent;
import dev.troupe.placement.FitError;
import dev.troupe.placement.NodeTable;
import dev.troupe.placement.Nominations;
import dev.troupe.placement.PodInfo;
import dev.troupe.placement.Preemption;
import dev.troupe.placement.SchedulingCycle;
import dev.troupe.placement.SchedulingQueue;
import dev.troupe.placement.device.DeviceAttempt;
import dev.troupe.placement.filter.Filter;
import dev.troupe.placement.score.Score;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.volume.binding.Claim;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Assigns pending pods to nodes. It follows nodes and pods through the feed and keeps them in a {@link NodeTable}. It
 * counts a pod on its node from the decision on, and binds it through the pod's entity, which accepts only one binding.
 * One instance runs in the cluster. If two run for a moment, entities refuse the second binding, and nodes refuse pods
 * that do not fit.
 */
public final class Scheduler extends InformerBehavior<Scheduler.Command> {
    private static final Logger LOG = LoggerFactory.getLogger(Scheduler.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "scheduler");

    /** The number of attempts before other messages are processed. */
    private static final int CYCLES_AT_ONCE = 32;

    /** The interval at which the queue is checked for pods whose waiting time has passed. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    private final SchedulerSettings settings;
    private final ChangeFeed feed;
    private final PodWriter writer;
    private final EventRecorder events;
    private final InstantSource clock;
    private final Preemption preemption = new Preemption(Filter.ALL);
    private final SchedulerView view;
    private final NodeTable nodes;
    private final Nominations nominations;
    private final SchedulingQueue queue;
    private final SchedulingCycle cycle;
    private final SchedulerMetrics metrics;
    private final DeviceBinder devices;
    private final LimitedWork limited;

    private boolean synced;
    private boolean continuing;

    /** Messages of this actor, from the feed and from itself. */
    public sealed interface Command {
        /** A node, a pod or a namespace has changed. */
        record Changed(Change change) implements Command {}

        /** All existing objects have been received. */
        record Synced() implements Command {}

        /** A binding was accepted, or refused if {@code refusal} is not null. */
        record Bound(
                PodInfo pod,
                String node,
                SchedulerMetrics.Attempt attempt,
                @Nullable ApiException refusal) implements Command {}

        /** Writes to ResourceClaims have ended. */
        record ClaimsWritten(DeviceBinder.Result result) implements Command {}

        /** More pods are waiting for an attempt. */
        record Continue() implements Command {}

        /** Checks the queue for pods whose waiting time has passed. */
        record Recheck() implements Command {}
    }

    public static Behavior<Command> create(
            SchedulerSettings settings,
            ObjectClient objects,
            ChangeFeed feed,
            EventRecorder events,
            InstantSource clock) {
        return create(settings, new Controller.Context(objects, feed, events, clock));
    }

    public static Behavior<Command> create(SchedulerSettings settings, Controller.Context context) {
        return Behaviors.setup(actor -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Command.Recheck(), RECHECK_INTERVAL);
            return new Scheduler(actor, settings, context);
        }));
    }

    private Scheduler(ActorContext<Command> actor, SchedulerSettings settings, Controller.Context context) {
        super(actor, Command.class, context.events());
        this.settings = settings;
        this.feed = context.feed();
        this.events = context.events();
        this.clock = context.clock();
        this.writer = new PodWriter(settings.name(), context.objects(), events, clock);
        this.view = new SchedulerView(settings, clock);
        this.limited = new LimitedWork(feed, clock);
        this.metrics = new SchedulerMetrics(settings.name(), clock);
        this.nodes = view.nodes();
        this.nominations = view.nominations();
        this.queue = view.queue();
        this.cycle = new SchedulingCycle(
                Filter.ALL,
                Score.ALL,
                settings.weights(),
                settings.percentageOfNodesToScore(),
                context.randoms().get());
        this.devices = new DeviceBinder(
                view, new ClaimWriter(context.objects(), clock), writer, clock, new DeviceOwner(actor.getSelf()));
        follow(context.feed(), List.copyOf(SchedulerView.RESOURCES), Command.Changed::new, new Command.Synced());
    }

    @Override
    protected void released() {
        metrics.stopped();
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Command.Changed(Change change) -> {
                view.changed(change);
                devices.claimChanged(change.object().key());
            }
            case Command.ClaimsWritten(DeviceBinder.Result result) -> devices.on(result);
            case Command.Synced() -> synced = true;
            case Command.Bound(PodInfo pod, String node, var attempt, var refusal) ->
                bound(pod, node, attempt, refusal);
            case Command.Continue() -> continuing = false;
            case Command.Recheck() -> {
                devices.recheck();
                queue.timePassed(clock.instant());
                metrics.pending(queue);
            }
        }
        if (synced) {
            view.updateMoves(feed, command instanceof Command.Recheck);
        }
        schedule();
    }

    private void schedule() {
        if (!synced || continuing) {
            return;
        }
        for (int i = 0; i < CYCLES_AT_ONCE; i++) {
            PodInfo pod = queue.take(clock.instant());
            if (pod == null) {
                return;
            }
            attempt(pod);
        }
        continuing = true;
        getContext().getSelf().tell(new Command.Continue());
    }

    /** A pod that makes its attempt fail or run too long stays pending, and costs the other pods nothing. */
    private void attempt(PodInfo pod) {
        try {
            limited.run(pod.key(), () -> {
                view.moves().applyFor(pod, nodes);
                schedule(pod);
            });
        } catch (RuntimeException e) {
            FAILURES.warn("schedule", pod.key(), e);
            nominations.restore();
            nominations.remove(pod.uid());
            nodes.removePod(pod.uid());
            queue.failed(pod.uid(), clock.instant());
            writer.failed(pod, "the scheduler cannot process this pod: " + Failures.text(e));
        } finally {
            view.moves().withdraw(nodes);
        }
    }

    private void schedule(PodInfo pod) {
        DeviceAttempt search = nodes.needsDevices(pod) ? nodes.devices().begin(pod) : null;
        if (search != null && search.isEarly()) {
            queue.refused(pod.uid(), EnumSet.of(ClusterEvent.DEVICES), clock.instant());
            devices.watch(pod, search);
            return;
        }
        SchedulerMetrics.Attempt attempt = metrics.begin(pod, queue);
        String nominated = nominations.nodeOf(pod.uid());
        nominations.hideFor(pod);
        int place = pick(pod, nominated);
        // A pod takes the resources that are reserved for a volume move only as a last resort, and only if it could
        // preempt the pods for which they are reserved.
        if (place == SchedulingCycle.NONE
                && pod.rank().preempts()
                && view.moves().withdrawBelow(pod.priority(), nodes)) {
            place = pick(pod, nominated);
        }
        metrics.picked(attempt);
        if (search != null && !search.error().isEmpty()) {
            nominations.restore();
            metrics.failed(attempt);
            searchFailed(pod, search);
        } else if (place != SchedulingCycle.NONE) {
            nominations.restore();
            assign(pod, place, search, attempt);
        } else {
            metrics.unschedulable(attempt);
            noNode(pod, nominated, search);
        }
    }

    private void assign(PodInfo pod, int place, @Nullable DeviceAttempt search, SchedulerMetrics.Attempt attempt) {
        String node = nodes.name(place);
        List<Claim> waiting = view.waitingClaims(pod);
        if (!waiting.isEmpty()) {
            bindVolumes(pod, waiting, node);
            return;
        }
        nominations.remove(pod.uid());
        nodes.putPod(pod, node);
        if (search == null) {
            bind(pod, node, attempt, 0);
        } else {
            devices.reserve(pod, node, search.placement(nodes, place, clock.instant()), attempt);
        }
    }

    /**
     * Handles a device selector that fails. That is an error in a claim or a DeviceClass, so the pod is not scheduled
     * even if some node would be suitable.
     */
    private void searchFailed(PodInfo pod, DeviceAttempt search) {
        nominations.remove(pod.uid());
        String message = "running \"DynamicResources\" filter plugin: " + search.error();
        if (search.toRelease().isEmpty()) {
            writer.failed(pod, message);
            queue.failed(pod.uid(), clock.instant());
        } else {
            devices.release(pod, search.toRelease(), PodWriter.ERROR, message);
        }
    }

    private void noNode(PodInfo pod, @Nullable String nominated, @Nullable DeviceAttempt search) {
        FitError error = cycle.diagnose(pod, nodes);
        String problem = Preemption.problem(pod, nodes, nominated);
        Preemption.Plan plan = problem.isEmpty() ? preemption.plan(pod, nodes, view.budgets()) : null;
        nominations.restore();
        if (plan != null) {
            preempt(pod, plan);
            refuse(pod, error.withVictims(plan.node(), plan.victims().size()), plan.node(), search);
        } else if (problem.isEmpty()) {
            nominations.remove(pod.uid());
            refuse(pod, error, null, search);
        } else {
            refuse(pod, nodes.size() == 0 ? error : error.withPreemption(problem), nominated, search);
        }
    }

    /** Other pods were deleted for this one on its nominated node, so that node comes first. */
    private int pick(PodInfo pod, @Nullable String nominated) {
        int place = nominated == null ? NodeTable.UNKNOWN : nodes.placeOf(nominated);
        return place != NodeTable.UNKNOWN && cycle.fits(pod, nodes, place) ? place : cycle.pick(pod, nodes);
    }

    /** Requests the volumes, and reserves the pod's place. The pod is tried again when its claims are bound. */
    private void bindVolumes(PodInfo pod, List<Claim> waiting, String node) {
        nominations.put(pod, node);
        queue.refused(pod.uid(), EnumSet.of(ClusterEvent.VOLUME), clock.instant());
        waiting.stream()
                .filter(claim -> !claim.selectedNode().equals(node))
                .forEach(claim -> writer.selectNode(claim.object(), node));
    }

    private void bind(PodInfo pod, String node, SchedulerMetrics.Attempt attempt, long revision) {
        ActorRef<Command> self = getContext().getSelf();
        writer.bind(pod, node, nodes.canVolumesMove(pod) ? settings.stopAfter() : null, revision)
                .whenComplete((written, failure) -> self.tell(
                        new Command.Bound(pod, node, attempt, failure == null ? null : ObjectWriter.refusal(failure))));
    }

    private void bound(PodInfo pod, String node, SchedulerMetrics.Attempt attempt, @Nullable ApiException refusal) {
        if (refusal == null) {
            metrics.scheduled(attempt);
            queue.remove(pod.uid());
            queue.happened(EnumSet.of(ClusterEvent.POD_PLACED), clock.instant());
            String message = "Successfully assigned " + pod.key().namespace() + "/"
                    + pod.key().name() + " to " + node;
            events.record(pod.object(), "", "Normal", "Scheduled", message, settings.name());
            return;
        }
        LOG.info("Binding {} to {} was refused: {}", pod.key(), node, refusal.text());
        abandon(pod, node, attempt);
        // Deleted or already bound: the feed reports it. If it does not, the pod is tried again.
        queue.failed(pod.uid(), clock.instant());
    }

    /** Takes the pod off its node, unless the feed has shown it there. */
    private void abandon(PodInfo pod, String node, SchedulerMetrics.Attempt attempt) {
        metrics.failed(attempt);
        PodInfo counted = nodes.pod(pod.uid());
        if (counted != null && counted.nodeName().isEmpty() && node.equals(nodes.nodeOf(pod.uid()))) {
            nodes.removePod(pod.uid());
            queue.happened(EnumSet.of(ClusterEvent.POD_GONE), clock.instant());
        }
    }

    /** Deletes the victims and reserves their place. The pod is tried again when they are gone. */
    private void preempt(PodInfo pod, Preemption.Plan plan) {
        LOG.info(
                "{} replaces {} pods with a lower priority on {}",
                pod.key(),
                plan.victims().size(),
                plan.node());
        for (PodInfo lower : nominations.below(pod.priority(), plan.node())) {
            nominations.remove(lower.uid());
            writer.clearNomination(lower);
        }
        nominations.put(pod, plan.node());
        plan.victims().forEach(victim -> writer.preempt(victim, pod, plan.node()));
    }

    private void refuse(PodInfo pod, FitError error, @Nullable String nominated, @Nullable DeviceAttempt search) {
        // A pod that has preempted others keeps its devices, unless one of its own claims prevents its scheduling.
        if (search != null
                && (nominated == null || !search.problem().isEmpty())
                && !search.toRelease().isEmpty()) {
            devices.release(
                    pod,
                    search.toRelease(),
                    PodWriter.UNSCHEDULABLE,
                    error.message("deallocation of ResourceClaim completed"));
            return;
        }
        int attempts = queue.attempts(pod.uid());
        if (search != null && search.isExhausted()) {
            // Cluster events must not wake the pod, because each of its attempts uses up the whole search budget.
            queue.failed(pod.uid(), clock.instant());
        } else {
            queue.refused(pod.uid(), error.helpedBy(), clock.instant());
            devices.watch(pod, search);
        }
        String message = search == null || !search.problem().isEmpty()
                ? error.message()
                : error.message("still not schedulable");
        boolean known = pod.refusal().equals(PodWriter.UNSCHEDULABLE + ": " + message);
        // After a start, do not repeat the events of the predecessor for each pending pod.
        if (!known || attempts > 1) {
            events.record(pod.object(), "", "Warning", "FailedScheduling", message, settings.name());
        }
        if (!known || !pod.nominatedNode().equals(nominated == null ? "" : nominated)) {
            writer.unschedulable(pod, message, nominated);
        }
    }

    private final class DeviceOwner implements DeviceBinder.Owner {
        private final ActorRef<Command> self;

        DeviceOwner(ActorRef<Command> self) {
            this.self = self;
        }

        @Override
        public void tell(DeviceBinder.Result result) {
            self.tell(new Command.ClaimsWritten(result));
        }

        @Override
        public void bind(PodInfo pod, String node, SchedulerMetrics.Attempt attempt, long revision) {
            Scheduler.this.bind(pod, node, attempt, revision);
        }

        @Override
        public void abandon(PodInfo pod, String node, SchedulerMetrics.Attempt attempt) {
            Scheduler.this.abandon(pod, node, attempt);
        }
    }
}
