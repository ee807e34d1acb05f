package dev.troupe.apicommands.ca;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.pki.CaRotation;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.node.ClusterFeature;
import dev.troupe.protocol.node.ClusterVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a Node says about rotations of the CA.
 *
 * @param follows whether its version of Troupe takes part in them
 * @param text see {@link CaRotation#done} and {@link CaRotation#failed}
 */
record NodeReport(String name, boolean follows, boolean ready, String text) {
    static List<NodeReport> of(JsonNode nodes) {
        List<NodeReport> all = new ArrayList<>();
        for (JsonNode node : nodes.path("items")) {
            ObjectMetaView metadata = ObjectMetaView.of(node);
            all.add(new NodeReport(
                    metadata.name(),
                    ClusterVersion.of(NodeView.of(node)).has(ClusterFeature.CA_ROTATION),
                    Conditions.isTrue(node, "Ready"),
                    metadata.annotation(CaRotationKeys.REPORT_ANNOTATION)));
        }
        return all;
    }

    /** @throws IOException if a rotation would lock out one of these nodes */
    static void requireSupport(List<NodeReport> nodes) throws IOException {
        List<String> old = nodes.stream()
                .filter(node -> !node.follows())
                .map(NodeReport::name)
                .toList();
        if (!old.isEmpty()) {
            throw new IOException("the version of Troupe on " + String.join(", ", old)
                    + " cannot replace its CA; upgrade all nodes first");
        }
    }

    /** What keeps this node from its step in the rotation with this id, if anything is known. */
    Optional<String> trouble(String id) {
        return ready ? CaRotation.failure(id, text) : Optional.of("not Ready");
    }
}
