package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.NormalForm;
import dev.troupe.api.schema.Schema;
import dev.troupe.api.schema.Schemas;
import dev.troupe.api.view.ObjectMetaView;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.TreeMap;

/** Compares pod templates, and computes the hash in the names of ReplicaSets. */
public final class Templates {
    /** The label that distinguishes a Deployment's ReplicaSets and their pods. */
    public static final String HASH_LABEL = "pod-template-hash";

    /** The directive in a ControllerRevision that makes {@code kubectl rollout undo} replace the template instead of merging both. */
    public static final String PATCH = "$patch";

    private static final Schema SCHEMA =
            Objects.requireNonNull(Schemas.builtIn().find("io.k8s.api.core.v1.PodTemplateSpec"));

    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private Templates() {}

    /** Whether both templates are equal, without the hash label. */
    public static boolean same(ObjectNode one, ObjectNode other) {
        return canonical(one).equals(canonical(other));
    }

    /** A text that is equal for two templates exactly if they are the {@link #same}. */
    public static String digest(ObjectNode template) {
        return Digests.of(Json.write(canonical(template)));
    }

    /**
     * A hash of the template's content, independent of the order of its fields (FNV-1a with 32 bits).
     *
     * @param collisions the number of hash collisions of this Deployment; each number results in another hash
     */
    public static String hash(ObjectNode template, int collisions) {
        int hash = fnv(FNV_OFFSET, Json.write(canonical(template)));
        if (collisions > 0) {
            hash = fnv(hash, Integer.toString(collisions).getBytes(StandardCharsets.UTF_8));
        }
        StringBuilder name = new StringBuilder();
        for (char digit : Integer.toUnsignedString(hash).toCharArray()) {
            name.append(PodFactory.ALPHABET.charAt(digit % PodFactory.ALPHABET.length()));
        }
        return name.toString();
    }

    private static int fnv(int hash, byte[] bytes) {
        for (byte b : bytes) {
            hash = (hash ^ (b & 0xff)) * FNV_PRIME;
        }
        return hash;
    }

    private static JsonNode canonical(ObjectNode template) {
        ObjectNode copy = template.deepCopy();
        // Templates stored before normalization existed may contain empty values.
        NormalForm.apply(copy, SCHEMA);
        if (ObjectMetaView.of(copy).labels().containsKey(HASH_LABEL)) {
            Json.child(Json.child(copy, "metadata"), "labels").remove(HASH_LABEL);
        }
        return sorted(copy);
    }

    /** Fields sorted by name, without nulls and empty objects, which have no meaning. */
    private static JsonNode sorted(JsonNode node) {
        return switch (node) {
            case ObjectNode object -> {
                TreeMap<String, JsonNode> fields = new TreeMap<>();
                object.properties().forEach(field -> {
                    JsonNode value = sorted(field.getValue());
                    if (!value.isNull()
                            && !(value.isObject()
                                    && value.isEmpty()
                                    && field.getKey().equals("metadata"))) {
                        fields.put(field.getKey(), value);
                    }
                });
                ObjectNode sorted = Json.object();
                fields.forEach(sorted::set);
                yield sorted;
            }
            case ArrayNode array -> {
                ArrayNode sorted = Json.array();
                array.forEach(element -> sorted.add(sorted(element)));
                yield sorted;
            }
            case JsonNode value -> value;
        };
    }
}
