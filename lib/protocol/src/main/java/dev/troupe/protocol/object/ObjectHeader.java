package dev.troupe.protocol.object;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.OwnerReferenceView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields of an object for routing and label selection, so that these need not parse it.
 *
 * @param uid the object's uid
 * @param labels its labels
 * @param owners its owner references
 * @param terminating whether it has a deletionTimestamp
 * @param nodeName {@code spec.nodeName}; empty if absent
 */
public record ObjectHeader(
        String uid, Map<String, String> labels, List<Owner> owners, boolean terminating, String nodeName) {

    private static final int FEW_LABELS = 100;

    /** An owner reference. */
    public record Owner(
            String apiVersion, String kind, String name, String uid, boolean controller, boolean blocksDeletion) {}

    /** Returns the controlling owner, or empty for an orphan. */
    public Optional<Owner> controller() {
        return owners.stream().filter(Owner::controller).findFirst();
    }

    /** Returns the uid of the controlling owner, or an empty string for an orphan. */
    public String controllerUid() {
        for (Owner owner : owners) {
            if (owner.controller()) {
                return owner.uid();
            }
        }
        return "";
    }

    /**
     * Reads the header from an object's JSON text and skips everything else. Starting nodes spend most of their time
     * here.
     *
     * @throws IOException if the text is no JSON object
     */
    public static ObjectHeader read(byte[] json) throws IOException {
        try (JsonParser in = Json.byteParser(json)) {
            ObjectNode found = Json.object();
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String field = in.currentName();
                in.nextToken();
                if (field.equals("metadata")) {
                    keep(in, Set.of("uid", "labels", "ownerReferences", "deletionTimestamp"), found.putObject(field));
                } else if (field.equals("spec")) {
                    keep(in, Set.of("nodeName"), found.putObject(field));
                } else {
                    in.skipChildren();
                }
            }
            if (in.nextToken() != null) {
                throw new IOException("text follows the object");
            }
            return of(found);
        }
    }

    private static void keep(JsonParser in, Set<String> fields, ObjectNode target) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            in.skipChildren();
            return;
        }
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String field = in.currentName();
            in.nextToken();
            if (fields.contains(field)) {
                target.set(field, in.<JsonNode>readValueAsTree());
            } else {
                in.skipChildren();
            }
        }
    }

    /** Reads the header from an object's tree. */
    public static ObjectHeader of(JsonNode tree) {
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        List<Owner> owners = new ArrayList<>();
        for (OwnerReferenceView owner : metadata.ownerReferences()) {
            owners.add(new Owner(
                    owner.apiVersion(),
                    owner.kind(),
                    owner.name(),
                    owner.uid(),
                    owner.controller(),
                    owner.blockOwnerDeletion()));
        }
        return new ObjectHeader(
                metadata.uid(),
                copy(metadata.labels()),
                List.copyOf(owners),
                metadata.isTerminating(),
                tree.path("spec").path("nodeName").asText(""));
    }

    /** The compact maps of the JDK take quadratic time for many similar keys. */
    private static Map<String, String> copy(Map<String, String> labels) {
        return labels.size() <= FEW_LABELS ? Map.copyOf(labels) : Collections.unmodifiableMap(new HashMap<>(labels));
    }
}
