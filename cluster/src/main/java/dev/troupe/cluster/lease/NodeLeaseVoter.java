package dev.troupe.cluster.lease;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.troupe.protocol.WireMessage;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.receptionist.Receptionist;
import org.apache.pekko.actor.typed.receptionist.ServiceKey;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.typed.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * The vote of a control node on leases; one actor runs on each. It agrees to a renewal unless the node is an
 * unreachable member or fenced. A majority fences a node that it considers lost, so that the node's exclusive pods can
 * be replaced. Two majorities have a member in common, so a node that a majority has fenced finds no majority that
 * renews its lease.
 */
public final class NodeLeaseVoter extends AbstractBehavior<NodeLeaseVoter.Command> {
    /** The receptionist key of the voters. */
    public static final ServiceKey<Command> KEY = WireMessage.serviceKey("troupe-leases");

    /** Prefix of the member role that contains the node's name. */
    private static final String NAME_ROLE = "name-";

    private final Cluster cluster;
    private final WorkerHeartbeats workers;
    private final NodeLeaseRenewals renewals;
    private final FencedNodes fences;
    private final Electorate electorate;

    /** Messages of this actor. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Renew.class, name = "renew"),
        @JsonSubTypes.Type(value = RenewWorker.class, name = "renew-worker"),
        @JsonSubTypes.Type(value = WorkerLeft.class, name = "worker-left"),
        @JsonSubTypes.Type(value = Fence.class, name = "fence"),
        @JsonSubTypes.Type(value = Unfence.class, name = "unfence")
    })
    public sealed interface Command extends WireMessage {}

    /** Requests the renewal of a node's lease. */
    public record Renew(String node, long number, ActorRef<Renewed> replyTo) implements Command {}

    /**
     * Requests the renewal for a node that is no member, sent through one of the control nodes. The request also serves
     * as the worker's heartbeat.
     */
    public record RenewWorker(String node, long number, ActorRef<Renewed> replyTo) implements Command {}

    /** A node that is no member shuts down in order and will return. */
    public record WorkerLeft(String node) implements Command {}

    /**
     * Stops renewals for this node until {@link Unfence}, or until this message has not been repeated for some time.
     */
    public record Fence(String node, ActorRef<Fenced> replyTo) implements Command {}

    /** The node's exclusive pods have been replaced, and the node has been informed; its lease may be renewed again. */
    public record Unfence(String node) implements Command {}

    /** Agrees to a renewal. */
    public record Renewed(long number) implements WireMessage {}

    /**
     * Agrees to a fence.
     *
     * @param registry the voter that agrees
     */
    public record Fenced(String node, String registry) implements WireMessage {}

    private NodeLeaseVoter(
            ActorContext<Command> context,
            WorkerHeartbeats workers,
            NodeLeaseRenewals renewals,
            Electorate electorate,
            Duration fenceLasting) {
        super(context);
        this.electorate = electorate;
        this.workers = workers;
        this.renewals = renewals;
        this.fences = new FencedNodes(fenceLasting, System::nanoTime);
        this.cluster = Cluster.get(context.getSystem());
        context.getSystem().receptionist().tell(Receptionist.register(KEY, context.getSelf()));
    }

    /**
     * @param workers records the heartbeats of workers
     * @param renewals records the renewals that were agreed to
     */
    public static Behavior<Command> create(
            LeaseSettings settings, WorkerHeartbeats workers, NodeLeaseRenewals renewals, Electorate electorate) {
        return Behaviors.setup(
                context -> new NodeLeaseVoter(context, workers, renewals, electorate, settings.fenceLasting()));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Renew renew -> {
                if (!fences.hold(renew.node()) && isHere(renew.node())) {
                    agree(renew.node(), renew.number(), renew.replyTo());
                }
            }
            case RenewWorker renew -> {
                if (member(renew.node()) == null) {
                    workers.seen(renew.node());
                    if (!fences.hold(renew.node())) {
                        agree(renew.node(), renew.number(), renew.replyTo());
                    }
                }
            }
            case WorkerLeft left -> workers.left(left.node());
            case Fence fence -> {
                fences.set(fence.node());
                if (electorate.votes()) {
                    fence.replyTo()
                            .tell(new Fenced(
                                    fence.node(), cluster.selfMember().address().toString()));
                }
            }
            case Unfence unfence -> fences.remove(unfence.node());
        }
        return this;
    }

    private void agree(String node, long number, ActorRef<Renewed> replyTo) {
        renewals.agreed(node);
        if (electorate.votes()) {
            replyTo.tell(new Renewed(number));
        }
    }

    /** If others cannot reach a node, it will soon be replaced, even if this node can still reach it. */
    private boolean isHere(String node) {
        Member member = member(node);
        return member != null && !electorate.isUnreachable(member, cluster.state());
    }

    private @Nullable Member member(String node) {
        for (Member member : cluster.state().getMembers()) {
            if (member.hasRole(NAME_ROLE + node)) {
                return member;
            }
        }
        return null;
    }
}
