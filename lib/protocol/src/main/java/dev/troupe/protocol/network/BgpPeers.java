package dev.troupe.protocol.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which nodes a BGPPeer concerns, and which Secrets they need for it. */
public final class BgpPeers {
    private BgpPeers() {}

    /** A peer without a selector selects all nodes. */
    public static boolean selects(JsonNode peer, NodeView node) {
        JsonNode selector = peer.at("/spec/nodeSelector");
        return !selector.isObject()
                || LabelSelector.of(selector).matches(node.metadata().labels());
    }

    /** The Secret with a peer's password; empty if it has none. */
    public static Optional<ResourceKey> secret(JsonNode peer) {
        return Optional.of(Json.text(peer.path("spec"), "passwordSecretName"))
                .filter(name -> !name.isEmpty())
                .map(name -> new ResourceKey(Resources.SECRETS, "kube-system", name));
    }

    /** The peers that select a node; none if its Node does not exist. */
    public static List<StoredObject> of(String node, ChangeFeed feed) {
        Optional<StoredObject> own = feed.find(ResourceKey.clusterScoped(Resources.NODES, node));
        return feed.list(FeedFilter.of(Resources.BGP_PEERS)).objects().stream()
                .filter(peer ->
                        own.isPresent() && selects(peer.view(), own.get().asNode()))
                .toList();
    }

    /** The Secrets of the peers that select a node. */
    public static Set<ResourceKey> secretsOf(String node, ChangeFeed feed) {
        return of(node, feed).stream()
                .flatMap(peer -> secret(peer.view()).stream())
                .collect(Collectors.toSet());
    }
}
