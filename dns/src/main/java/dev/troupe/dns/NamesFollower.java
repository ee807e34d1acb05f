package dev.troupe.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.Omissions;
import dev.troupe.service.ServiceRules;
import dev.troupe.service.plan.ServiceSpecs;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Keeps the cluster's DNS in step with Services and EndpointSlices on a node without the Service proxy, which does it otherwise. */
public final class NamesFollower extends InformerBehavior<NamesFollower.Command> {
    private final ClusterDns dns;
    private final Omissions omissions;
    private final Map<String, StoredObject> services = new HashMap<>();
    private final Map<String, Map<ResourceKey, StoredObject>> slices = new HashMap<>();
    private final Map<ResourceKey, String> owners = new HashMap<>();
    private final Set<String> marked = new HashSet<>();

    /** The Services that DNS knows; survives a restart of this actor. */
    private final Set<String> told;

    private boolean complete;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Changed(Change change) implements Command {}

    private record Complete() implements Command {}

    /** Creates an actor that restarts with a back-off after a failure. */
    public static Behavior<Command> create(ClusterDns dns, ChangeFeed feed, Omissions omissions) {
        Set<String> told = new HashSet<>();
        Behavior<Command> follower = Behaviors.setup(context -> new NamesFollower(context, dns, feed, omissions, told));
        return Behaviors.supervise(follower).onFailure(BackOff.HOST.restart());
    }

    private NamesFollower(
            ActorContext<Command> context, ClusterDns dns, ChangeFeed feed, Omissions omissions, Set<String> told) {
        super(context, Command.class);
        this.dns = dns;
        this.omissions = omissions;
        this.told = told;
        marked.addAll(told);
        List<FeedFilter> watched = List.of(FeedFilter.of(Resources.SERVICES), FeedFilter.of(Resources.ENDPOINT_SLICES));
        followWith(feed, watched, Changed::new, new Complete());
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed(Change change) -> changed(change.object(), change.type() == Change.Type.DELETED);
            case Complete _ -> complete = true;
        }
        if (complete) {
            marked.forEach(this::tell);
            marked.clear();
            dns.complete();
        }
    }

    private void changed(StoredObject object, boolean deleted) {
        ResourceKey key = object.key();
        if (key.resource().equals(Resources.SERVICES)) {
            String name = key.namespace() + '/' + key.name();
            services.compute(name, (_, _) -> deleted ? null : object);
            marked.add(name);
            return;
        }
        String before = owners.remove(key);
        if (before != null) {
            slices.computeIfPresent(before, (_, all) -> all.remove(key) != null && all.isEmpty() ? null : all);
            marked.add(before);
        }
        String owner = deleted ? "" : ServiceSpecs.owner(object.tree());
        if (!owner.isEmpty()) {
            owners.put(key, owner);
            slices.computeIfAbsent(owner, _ -> new HashMap<>()).put(key, object);
            marked.add(owner);
        }
    }

    private void tell(String name) {
        StoredObject service = services.get(name);
        List<JsonNode> own = slices.getOrDefault(name, Map.of()).values().stream()
                .<JsonNode>map(StoredObject::tree)
                .toList();
        if (service == null) {
            told.remove(name);
        } else {
            told.add(name);
        }
        ServiceRules.updateNames(dns, name, service == null ? null : service.view(), own, omissions);
    }
}
