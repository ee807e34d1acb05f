package dev.troupe.dns;

import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.dns.plan.CorefileException;
import dev.troupe.dns.plan.ServerBlocks;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.PublishedDnsRules;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.Omissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Gives this node's DNS server the {@link PublishedDnsRules} and the names of the nodes. */
public final class RulesFollower extends InformerBehavior<RulesFollower.Command> {
    private static final String OBJECT = "The DNS configuration";

    private final ClusterDns dns;
    private final Omissions omissions;
    private final Map<String, List<String>> nodes = new HashMap<>();
    private String text = "";
    private boolean complete;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Changed(Change change) implements Command {}

    private record Complete() implements Command {}

    /** Creates an actor that restarts with a back-off after a failure. */
    public static Behavior<Command> create(ClusterDns dns, ChangeFeed feed, Omissions omissions) {
        Behavior<Command> follower = Behaviors.setup(context -> new RulesFollower(context, dns, feed, omissions));
        return Behaviors.supervise(follower).onFailure(BackOff.HOST.restart());
    }

    private RulesFollower(ActorContext<Command> context, ClusterDns dns, ChangeFeed feed, Omissions omissions) {
        super(context, Command.class);
        this.dns = dns;
        this.omissions = omissions;
        followWith(
                feed,
                List.of(PublishedDnsRules.filter(), FeedFilter.of(Resources.NODES)),
                Changed::new,
                new Complete());
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed(Change change)
            when change.object().key().resource().equals(Resources.NODES) -> {
                if (!updateNode(change)) {
                    return;
                }
            }
            case Changed(Change change) ->
                text = change.type() == Change.Type.DELETED
                        ? ""
                        : Json.text(change.object().view().path("data"), ServerBlocks.KEY);
            case Complete _ -> complete = true;
        }
        if (!complete) {
            return;
        }
        dns.setNodes(new NodeNames(Map.copyOf(nodes)));
        try {
            dns.configure(text);
            omissions.settled(OBJECT);
        } catch (CorefileException broken) {
            omissions.leftOut(OBJECT, "is not applied, and the former one stays", broken);
        } finally {
            dns.completeRules();
        }
    }

    /** Returns whether its addresses have changed. */
    private boolean updateNode(Change change) {
        String name = change.object().key().name();
        List<String> addresses = change.object().asNode().status().internalIPs().stream()
                .filter(address -> IpAddress.read(address).isPresent())
                .toList();
        return change.type() == Change.Type.DELETED || addresses.isEmpty()
                ? nodes.remove(name) != null
                : !addresses.equals(nodes.put(name, addresses));
    }
}
