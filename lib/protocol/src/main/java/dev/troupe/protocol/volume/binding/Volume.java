package dev.troupe.protocol.volume.binding;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.select.NodeSelectorTerm;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.VolumeAnnotations;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A PersistentVolume, parsed once for each change.
 *
 * @param modes its access modes
 * @param mode {@code Filesystem} or {@code Block}
 * @param claim the claim that has it or is to have it; null for none
 * @param boundByController whether the binder selected the claim
 * @param nodes the nodes that can use it, of which one term must match; null for all
 * @param policy {@code Delete}, {@code Retain} or {@code Recycle}
 * @param provisioner who created it; empty for an administrator
 * @param driver its CSI driver; empty for other types
 */
public record Volume(
        StoredObject object,
        Quantity capacity,
        Set<String> modes,
        String mode,
        String className,
        String attributesClass,
        @Nullable ClaimReference claim,
        boolean boundByController,
        @Nullable List<NodeSelectorTerm> nodes,
        String policy,
        String provisioner,
        String driver,
        String phase) {

    /** @param uid empty if the claim was named before it existed */
    public record ClaimReference(String namespace, String name, String uid) {}

    public static Volume of(StoredObject object) {
        JsonNode tree = object.tree();
        JsonNode spec = tree.path("spec");
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        JsonNode claim = spec.path("claimRef");
        JsonNode required = spec.path("nodeAffinity").path("required");
        Quantity capacity = Quantity.parseOrNull(spec.at("/capacity/storage").asText());
        return new Volume(
                object,
                capacity == null ? Quantity.ZERO : capacity,
                Set.copyOf(Json.texts(spec.path("accessModes"))),
                Claim.volumeMode(spec),
                OldAnnotations.storageClass(tree),
                Json.text(spec, "volumeAttributesClassName"),
                claim.isObject()
                        ? new ClaimReference(
                                Json.text(claim, "namespace"), Json.text(claim, "name"), Json.text(claim, "uid"))
                        : null,
                metadata.annotations().containsKey(VolumeAnnotations.BOUND_BY_CONTROLLER),
                required.isObject() ? NodeSelectorTerm.listOf(required.path("nodeSelectorTerms")) : null,
                Json.text(spec, "persistentVolumeReclaimPolicy"),
                metadata.annotation(VolumeAnnotations.PROVISIONED_BY),
                Json.text(spec.path("csi"), "driver"),
                Json.text(tree.path("status"), "phase"));
    }

    public String name() {
        return object.key().name();
    }

    /** Whether it is reserved for or bound to this claim, and not to an earlier one with the same name. */
    public boolean isFor(Claim other) {
        return claim != null
                && claim.namespace().equals(other.object().key().namespace())
                && claim.name().equals(other.object().key().name())
                && (claim.uid().isEmpty()
                        || claim.uid().equals(other.object().header().uid()));
    }

    /** Whether pods on this node can use it. */
    public boolean isUsableOn(String node, Map<String, String> labels) {
        return nodes == null || nodes.stream().anyMatch(term -> term.matches(node, labels));
    }
}
