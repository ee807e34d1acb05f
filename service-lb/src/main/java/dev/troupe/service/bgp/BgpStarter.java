package dev.troupe.service.bgp;

import dev.troupe.api.Resources;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.service.bgp.plan.SessionConditions;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Starts the {@link BgpSpeaker} when the cluster has a BGPPeer, or an earlier run has left something to remove. So a
 * cluster without BGP does not pay for following Services once more.
 */
public final class BgpStarter extends InformerBehavior<BgpStarter.Event> {
    private final BgpSpeaker.Parts parts;
    private boolean started;

    /** Messages of this actor. */
    public enum Event {
        PEER_SEEN,
        COMPLETE
    }

    /** Runs on each node. */
    public static Behavior<Event> create(BgpSpeaker.Parts parts) {
        return Behaviors.setup(context -> new BgpStarter(context, parts));
    }

    private BgpStarter(ActorContext<Event> context, BgpSpeaker.Parts parts) {
        super(context, Event.class);
        this.parts = parts;
        follow(parts.feed(), List.of(Resources.BGP_PEERS), _ -> Event.PEER_SEEN, Event.COMPLETE);
    }

    @Override
    protected void on(Event event) {
        if (!started && (event == Event.PEER_SEEN || hasLeftovers())) {
            started = true;
            getContext().spawn(BgpSpeaker.create(parts), "speaker");
        }
    }

    private boolean hasLeftovers() {
        return parts.daemon().wasStarted()
                || parts.feed()
                        .find(parts.nodeKey())
                        .filter(node -> !SessionConditions.of(node.asNode()).isEmpty())
                        .isPresent();
    }
}
