package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.gates.NewerApi;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.OwnerReferenceView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.ClusterFeature;
import dev.troupe.protocol.node.ClusterVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps objects from beginning to use the {@link NewerApi} while a node runs an older Troupe. What an object uses already stays, and
 * so does what controllers derive from it: an older worker that joins later must not cost new pods their certificates.
 */
public final class UpgradeGate {
    /** For objects that no node reads. */
    public static final UpgradeGate OPEN = new UpgradeGate(List::of);

    private static final Set<String> MADE_FROM_TEMPLATES =
            Set.of(Resources.JOBS, Resources.PODS, Resources.REPLICA_SETS);
    private static final int NAMED_NODES = 5;

    private final Supplier<List<String>> olderNodes;

    UpgradeGate(Supplier<List<String>> olderNodes) {
        this.olderNodes = olderNodes;
    }

    /** Returns the gate for the Nodes in a feed. It reads them only for a write that begins to use something new. */
    public static UpgradeGate of(ChangeFeed feed) {
        return new UpgradeGate(() -> ClusterVersion.nodesWithout(ClusterFeature.KUBERNETES_1_37, feed));
    }

    /** @throws ApiException 403 if a node is too old for objects of this kind */
    public void checkCreation(ResourceKey key) {
        if (NewerApi.isNewKind(key.resource())) {
            List<String> older = olderNodes.get();
            if (!older.isEmpty()) {
                throw ApiException.forbidden(key, "this kind " + needsUpgradeOf(older));
            }
        }
    }

    /**
     * Removes the fields that the object may not begin to use.
     *
     * @param before the current object, null for a new one
     * @return warnings for the client, which has no other sign of the removal
     * @throws ApiException 403 for a value that older releases refuse too
     */
    List<String> drop(KindDefinition kind, ResourceKey key, @Nullable JsonNode before, ObjectNode next) {
        List<String> warnings = new ArrayList<>();
        for (NewerApi.Field field : NewerApi.fieldsOf(kind)) {
            boolean beginsToUse = field.isUsedBy(next) && (before == null || !field.isUsedBy(before));
            if (!beginsToUse || isMadeFromTemplate(kind, next)) {
                continue;
            }
            List<String> older = olderNodes.get();
            if (older.isEmpty()) {
                break;
            }
            if (field.earlier() == NewerApi.Earlier.REFUSED) {
                throw ApiException.forbidden(key, "this value of " + field + ' ' + needsUpgradeOf(older));
            }
            field.removeFrom(next);
            warnings.add(field + ": left out, because it " + needsUpgradeOf(older));
        }
        return warnings;
    }

    private static boolean isMadeFromTemplate(KindDefinition kind, JsonNode object) {
        return MADE_FROM_TEMPLATES.contains(kind.resource())
                && ObjectMetaView.of(object).ownerReferences().stream().anyMatch(OwnerReferenceView::controller);
    }

    private static String needsUpgradeOf(List<String> older) {
        String names = String.join(", ", older.subList(0, Math.min(older.size(), NAMED_NODES)));
        String more = older.size() > NAMED_NODES ? " and " + (older.size() - NAMED_NODES) + " more" : "";
        return "needs Troupe " + NewerApi.RELEASE + " on all nodes; upgrade or remove " + names + more;
    }
}
