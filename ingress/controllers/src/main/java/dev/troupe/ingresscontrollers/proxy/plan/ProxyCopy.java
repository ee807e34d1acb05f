package dev.troupe.ingresscontrollers.proxy.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.IngressClasses;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The parts of an object that the proxy reads, and the memory that they take there. */
final class ProxyCopy {
    private final StoredObject original;
    private final Set<SecretUse> uses;
    private final long bytes;

    /** Made on demand, so that the node keeps no second copy of what exceeds a budget. */
    private @Nullable StoredObject reduced;

    /** What the proxy does with a Secret. */
    enum SecretUse {
        CERTIFICATE,
        PASSWORD_FILE,
        PASSWORD_MAP;

        boolean reads(String key) {
            return switch (this) {
                case CERTIFICATE -> key.equals("tls.crt") || key.equals("tls.key");
                case PASSWORD_FILE -> key.equals("auth");
                case PASSWORD_MAP -> true;
            };
        }
    }

    /**
     * @param uses empty unless it is a Secret
     * @param tableBytes for what the proxy builds from a route
     */
    ProxyCopy(StoredObject original, Set<SecretUse> uses, long tableBytes) {
        this.original = original;
        this.uses = uses;
        JsonNode tree = reduce();
        long certificateBytes = uses.contains(SecretUse.CERTIFICATE) ? RouteWeights.ofCertificates(tree) : 0;
        this.bytes = RouteWeights.ofObject(tree) + certificateBytes + tableBytes;
    }

    ResourceKey key() {
        return original.key();
    }

    StoredObject original() {
        return original;
    }

    long bytes() {
        return bytes;
    }

    StoredObject object() {
        if (reduced == null) {
            reduced = StoredObject.of(key(), reduce()).at(original.revision());
        }
        return reduced;
    }

    private ObjectNode reduce() {
        ObjectNode tree = original.tree().without("status");
        List<String> metadata = new ArrayList<>(List.of("name", "namespace", "uid", "creationTimestamp"));
        switch (key().resource()) {
            case Resources.INGRESSES -> {
                metadata.add("annotations");
                tree.withObject("/metadata/annotations").remove("kubectl.kubernetes.io/last-applied-configuration");
            }
            case Resources.SECRETS -> Json.child(tree, "data").properties().removeIf(entry -> !isRead(entry.getKey()));
            case Resources.ENDPOINT_SLICES -> {
                metadata.add("labels");
                tree.path("endpoints").forEach(ProxyCopy::reduceEndpoint);
            }
            case Resources.SERVICES -> {
                metadata.add("labels");
                if (!IngressClasses.authNamespaces(original.metadata()).isEmpty()) {
                    metadata.add("annotations");
                    tree.withObject("/metadata/annotations").retain(IngressClasses.AUTH_NAMESPACES);
                }
            }
            case Resources.NAMESPACES -> metadata.add("labels");
            default -> {}
        }
        Json.child(tree, "metadata").retain(metadata);
        return tree;
    }

    private boolean isRead(String key) {
        return uses.stream().anyMatch(use -> use.reads(key));
    }

    private static void reduceEndpoint(JsonNode endpoint) {
        ((ObjectNode) endpoint).retain("addresses", "conditions", "nodeName");
    }
}
