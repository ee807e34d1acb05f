package dev.troupe.service.bgp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.bgp.plan.SessionConditions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Sums up the Nodes' conditions in the status of each BGPPeer, which no node may write. */
public final class BgpPeerStatusController implements Reconciler<ResourceKey> {
    private final Controller.Context parts;
    private final ObjectWriter writer;
    private final Set<ResourceKey> peers = new HashSet<>();

    /** Runs once in a cluster. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context parts) {
        return Behaviors.setup(_ -> ReconcileLoop.create(parts, new BgpPeerStatusController(parts)));
    }

    private BgpPeerStatusController(Controller.Context parts) {
        this.parts = parts;
        this.writer = new ObjectWriter(parts, "bgp-peer-controller");
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.NODES), FeedFilter.of(Resources.BGP_PEERS));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.NODES)) {
            if (!peers.isEmpty() && matters(change)) {
                peers.forEach(queue);
            }
        } else if (change.type() == Change.Type.DELETED) {
            peers.remove(key);
        } else {
            peers.add(key);
            queue.accept(key);
        }
    }

    private static boolean matters(Change change) {
        StoredObject before = change.previous();
        return change.type() != Change.Type.MODIFIED
                || before == null
                || !relevant(before.asNode()).equals(relevant(change.object().asNode()));
    }

    private static List<Object> relevant(NodeView node) {
        return List.of(
                node.metadata().labels(),
                SessionConditions.of(node).stream()
                        .map(each -> List.of(each.type(), each.status(), each.reason(), each.message()))
                        .toList());
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject peer = parts.feed().find(key).orElse(null);
        if (peer == null) {
            return ReconcileResult.nothing();
        }
        List<NodeView> nodes = parts.feed().list(FeedFilter.of(Resources.NODES)).objects().stream()
                .map(StoredObject::asNode)
                .toList();
        ObjectNode status =
                SessionConditions.peerStatus(peer.view(), nodes, parts.clock().instant());
        if (status.equals(peer.view().path("status"))) {
            return ReconcileResult.nothing();
        }
        return ReconcileResult.of(writer.status(key, Json.object().set("status", status)));
    }
}
