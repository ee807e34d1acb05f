package dev.troupe.admission;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.patch.MergePatch;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.node.OldestRelease;
import dev.troupe.protocol.object.StoredObject;

/** Keeps a worker older than the {@link OldestRelease} from becoming Ready, because it would ignore much of what this version asks of a node. */
final class RetiredNodes {
    private RetiredNodes() {}

    /** Refuses a write in which such a node reports that it is Ready. */
    static void check(ResourceKey key, ObjectNode written, ChangeFeed feed) {
        if (!NodeView.of(written).status().isReady()) {
            return;
        }
        // A patch has only the fields that change. That of an upgraded node replaces the stored version.
        ObjectNode stored = feed.find(key).map(StoredObject::tree).orElseGet(Json::object);
        if (ClusterVersion.isRetired(NodeView.of(MergePatch.apply(stored, written)))) {
            throw NodeRestriction.refused(
                    key,
                    "this node runs " + OldestRelease.OLDER + "; stop it, and install the cluster's version. "
                            + OldestRelease.WAY);
        }
    }
}
