package dev.troupe.cluster.lease;

import dev.troupe.protocol.node.LocalNodeLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Renews this node's lease: asks the voters of all control nodes. When more than half of them have agreed, the lease is
 * renewed, counted from the time of the request. Does the same for workers on their request.
 */
public final class NodeLeaseRenewer extends AbstractBehavior<NodeLeaseRenewer.Command> {
    private static final String CONTROL_ROLE = "control";

    private final String node;
    private final LocalNodeLease lease;
    private final LeaseSettings settings;
    private final Electorate electorate;
    private final LongConsumer renewed;
    private final Cluster cluster;
    private final ActorRef<NodeLeaseVoter.Renewed> answers;
    private final Map<Long, Asked> asked = new HashMap<>();
    private Set<ActorRef<NodeLeaseVoter.Command>> registries = Set.of();
    private long number;

    /** Messages of this actor. */
    public sealed interface Command {}

    /** Renews a worker's lease; {@code replyTo} receives its duration, counted from the worker's request. */
    record RenewWorker(String node, ActorRef<Duration> replyTo) implements Command {}

    /** A worker shuts down in order. */
    record WorkerLeft(String node) implements Command {}

    private record Tick() implements Command {}

    private record Registries(Set<ActorRef<NodeLeaseVoter.Command>> refs) implements Command {}

    private record Answer(long number) implements Command {}

    /** A renewal in progress. */
    private static final class Asked {
        private final long atNanos;
        private final LongConsumer granted;
        private int yes;

        /**
         * @param granted receives the time of the request when enough voters have agreed
         */
        Asked(long atNanos, LongConsumer granted) {
            this.atNanos = atNanos;
            this.granted = granted;
        }
    }

    /**
     * @param renewed receives the remaining nanoseconds of the lease at each renewal
     */
    public static Behavior<Command> create(
            String node, LocalNodeLease lease, LeaseSettings settings, Electorate electorate, LongConsumer renewed) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new NodeLeaseRenewer(context, timers, node, lease, settings, electorate, renewed)));
    }

    private NodeLeaseRenewer(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            String node,
            LocalNodeLease lease,
            LeaseSettings settings,
            Electorate electorate,
            LongConsumer renewed) {
        super(context);
        this.node = node;
        this.lease = lease;
        this.settings = settings;
        this.electorate = electorate;
        this.renewed = renewed;
        this.cluster = Cluster.get(context.getSystem());
        this.answers = context.messageAdapter(NodeLeaseVoter.Renewed.class, yes -> new Answer(yes.number()));
        ActorRef<Receptionist.Listing> listings = context.messageAdapter(
                Receptionist.Listing.class,
                listing -> new Registries(new HashSet<>(listing.getAllServiceInstances(NodeLeaseVoter.KEY))));
        context.getSystem().receptionist().tell(Receptionist.subscribe(NodeLeaseVoter.KEY, listings));
        timers.startTimerAtFixedRate(new Tick(), settings.renewInterval());
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Tick tick -> ask();
            case Registries(var refs) -> {
                registries = refs;
                ask();
            }
            case RenewWorker(String worker, ActorRef<Duration> replyTo) -> {
                long asking = begin(at -> replyTo.tell(settings.duration()));
                registries.forEach(registry -> registry.tell(new NodeLeaseVoter.RenewWorker(worker, asking, answers)));
            }
            case WorkerLeft(String worker) ->
                registries.forEach(registry -> registry.tell(new NodeLeaseVoter.WorkerLeft(worker)));
            case Answer(long answered) -> answered(answered);
        }
        return this;
    }

    private void ask() {
        long asking = begin(this::extend);
        registries.forEach(registry -> registry.tell(new NodeLeaseVoter.Renew(node, asking, answers)));
    }

    private long begin(LongConsumer granted) {
        long now = lease.now();
        asked.values().removeIf(old -> now - old.atNanos > settings.duration().toNanos());
        number++;
        asked.put(number, new Asked(now, granted));
        return number;
    }

    private void extend(long askedAt) {
        lease.extendTo(askedAt + settings.duration().toNanos());
        renewed.accept(lease.leftNanos());
    }

    private void answered(long answered) {
        Asked renewal = asked.get(answered);
        if (renewal == null) {
            return;
        }
        renewal.yes++;
        if (2 * renewal.yes > controlNodes()) {
            asked.remove(answered);
            renewal.granted.accept(renewal.atNanos);
        }
    }

    /** Includes unreachable control nodes: they may form a majority on the other side of a partition. */
    private int controlNodes() {
        int count = 0;
        for (Member member : cluster.state().getMembers()) {
            boolean counts = member.status() != MemberStatus.joining()
                    && member.status() != MemberStatus.weaklyUp()
                    && member.status() != MemberStatus.removed();
            count += counts && member.hasRole(CONTROL_ROLE) ? 1 : 0;
        }
        return Math.max(1, electorate.size(count));
    }
}
