package dev.troupe.apiserver.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ConditionView;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.EncryptionKeys;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.Set;

/**
 * Filters Node objects for a worker: its own is complete. Others contain only their addresses and pod subnets, and are
 * sent only when these change. Their conditions, taints, images and owners are confidential, except whether a
 * control node can relay encrypted packets.
 */
final class NodeFilter implements ChangeFeed.Subscriber {
    private static final Set<String> METADATA = Set.of("name", "uid", "creationTimestamp", "resourceVersion");
    private static final Set<String> LABELS = Set.of(
            NodeKeys.CONTROL_LABEL,
            "topology.kubernetes.io/zone",
            "topology.kubernetes.io/region",
            "node.kubernetes.io/exclude-from-external-load-balancers");
    private static final Set<String> SPEC = Set.of("podCIDR", "podCIDRs");
    private static final List<String> OF_RELAYS = List.of("Ready", EncryptionKeys.CONDITION);
    private static final String ANNOTATIONS = "troupe.dev/";

    private final String worker;
    private final ChangeFeed.Subscriber next;

    /**
     * @param next receives the filtered changes
     */
    NodeFilter(String worker, ChangeFeed.Subscriber next) {
        this.worker = worker;
        this.next = next;
    }

    @Override
    public void changed(Change change) {
        StoredObject previous = change.previous();
        boolean news = change.type() != Change.Type.MODIFIED
                || previous == null
                || change.object().key().name().equals(worker)
                || !withoutRevision(change.object()).equals(withoutRevision(previous));
        if (news) {
            next.changed(change);
        }
    }

    @Override
    public void synced(long revision) {
        next.synced(revision);
    }

    @Override
    public void bookmark(long revision) {
        next.bookmark(revision);
    }

    private static ObjectNode withoutRevision(StoredObject node) {
        ObjectNode tree = reduced(node);
        Json.child(tree, "metadata").remove("resourceVersion");
        return tree;
    }

    /** The object with the fields that this worker may see. */
    static StoredObject toldTo(String worker, StoredObject node) {
        return node.key().name().equals(worker)
                ? node
                : StoredObject.of(node.key(), reduced(node)).at(node.revision());
    }

    private static ObjectNode reduced(StoredObject node) {
        ObjectNode full = node.tree();
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "Node");
        ObjectNode metadata = tree.putObject("metadata");
        copy(full.path("metadata"), METADATA, metadata);
        copy(full.path("metadata").path("labels"), LABELS, metadata.putObject("labels"));
        ObjectNode annotations = metadata.putObject("annotations");
        full.path("metadata").path("annotations").properties().forEach(entry -> {
            if (entry.getKey().startsWith(ANNOTATIONS)) {
                annotations.set(entry.getKey(), entry.getValue());
            }
        });
        copy(full.path("spec"), SPEC, tree.putObject("spec"));
        ObjectNode status = tree.putObject("status");
        copy(full.path("status"), Set.of("addresses"), status);
        if (metadata.path("labels").has(NodeKeys.CONTROL_LABEL) && annotations.has(EncryptionKeys.PUBLIC_KEY)) {
            ArrayNode conditions = status.putArray("conditions");
            OF_RELAYS.stream()
                    .map(node.asNode().status()::condition)
                    .filter(ConditionView::exists)
                    .forEach(told ->
                            conditions.addObject().put("type", told.type()).put("status", told.status()));
        }
        return tree;
    }

    private static void copy(JsonNode from, Set<String> fields, ObjectNode to) {
        for (String field : fields) {
            if (from.has(field)) {
                to.set(field, from.get(field));
            }
        }
    }
}
