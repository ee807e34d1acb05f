package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.node.plan.eviction.EvictionRanking;
import dev.troupe.node.plan.eviction.EvictionRanking.Candidate;
import dev.troupe.node.plan.eviction.EvictionRanking.Shortage;
import dev.troupe.node.plan.eviction.EvictionRanking.Urgency;
import dev.troupe.node.plan.eviction.EvictionRanking.Victim;
import dev.troupe.node.pod.EvictionMetrics;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;

/**
 * Evicts pods while memory, process ids or disk space of the node are scarce: one at a time, so that each can have its
 * effect before the next one is chosen.
 */
final class PressureEviction extends AbstractBehavior<PressureEviction.Command> {
    /** The same interval as a kubelet. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** How long to wait for the end of an evicted pod after its grace period, as a kubelet does. */
    private static final Duration LONGEST_END = Duration.ofSeconds(30);

    private final NodeAgent.Parts parts;
    private final MachineFacts machine;
    private final EvictionCandidates candidates;
    private final ActorRef<Victim> agent;
    private @Nullable Leaving leaving;
    private int evictions;

    /** Messages of this actor. */
    sealed interface Command {}

    private record Check() implements Command {}

    /** @param evictions the number of evictions at the time when the measurement began */
    private record Measured(Shortage shortage, List<Candidate> candidates, int evictions) implements Command {}

    private record NotMeasured(Throwable why) implements Command {}

    private record Leaving(String uid, Instant until, Urgency urgency) {}

    /** @param agent receives the pods to evict */
    static Behavior<Command> create(NodeAgent.Parts parts, MachineFacts machine, ActorRef<Victim> agent) {
        Behavior<Command> behavior = Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Check(), INTERVAL);
            return new PressureEviction(context, parts, machine, agent);
        }));
        return Behaviors.supervise(behavior).onFailure(BackOff.HOST.restart());
    }

    private PressureEviction(
            ActorContext<Command> context, NodeAgent.Parts parts, MachineFacts machine, ActorRef<Victim> agent) {
        super(context);
        this.parts = parts;
        this.machine = machine;
        this.candidates = new EvictionCandidates(parts);
        this.agent = agent;
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Check check -> check();
            case Measured measured -> evict(measured);
            case NotMeasured(var why) ->
                getContext().getLog().warn("cannot choose a pod to evict: {}", Failures.text(why));
        }
        return this;
    }

    private void check() {
        if (leaving != null) {
            // A hard threshold does not wait for the grace period that a soft one has given.
            boolean overtaken = leaving.urgency() == Urgency.SOFT
                    && machine.shortage()
                            .filter(found -> found.urgency() == Urgency.HARD)
                            .isPresent();
            if (overtaken) {
                leaving = null;
                machine.shortage().ifPresent(this::measure);
                return;
            }
            if (isPresent(leaving.uid()) && parts.clock().instant().isBefore(leaving.until())) {
                return;
            }
            leaving = null;
            machine.podLeft();
        }
        machine.shortage().ifPresent(this::measure);
    }

    /** Whether a pod still runs here, or has files on the node's disks. */
    private boolean isPresent(String uid) {
        FeedFilter ours = FeedFilter.of(Resources.PODS).onNode(parts.settings().name());
        return parts.volumes().mountedPods().contains(uid)
                || parts.feed().list(ours).objects().stream()
                        .anyMatch(pod -> pod.header().uid().equals(uid)
                                && !pod.asPod().status().isFinished());
    }

    private void measure(Shortage shortage) {
        int before = evictions;
        getContext()
                .pipeToSelf(
                        candidates.of(shortage.resource()),
                        (found, failure) ->
                                failure == null ? new Measured(shortage, found, before) : new NotMeasured(failure));
    }

    private void evict(Measured measured) {
        if (measured.evictions() != evictions) {
            return; // A slow measurement from before the last eviction, which may have ended the shortage.
        }
        Shortage shortage = measured.shortage();
        EvictionRanking.first(
                        measured.candidates(),
                        shortage,
                        parts.settings().storage().soft().maxPodGrace())
                .ifPresentOrElse(
                        victim -> evict(victim, shortage),
                        () -> getContext()
                                .getLog()
                                .warn("{} is scarce, and there is no pod to evict", shortage.resource()));
    }

    private void evict(Victim victim, Shortage shortage) {
        evictions++;
        EvictionMetrics.evicted(shortage);
        getContext().getLog().warn("evicting pod {}: {}", victim.uid(), victim.message());
        Duration grace = Duration.ofSeconds(shortage.urgency() == Urgency.HARD ? 0 : victim.graceSeconds());
        leaving = new Leaving(victim.uid(), parts.clock().instant().plus(grace).plus(LONGEST_END), shortage.urgency());
        agent.tell(victim);
    }
}
