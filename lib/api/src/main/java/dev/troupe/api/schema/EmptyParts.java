package dev.troupe.api.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.JsonEquality;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a type that Kubernetes writes even if they are empty, as {@code {}}, null, 0, false or {@code ""}. Clients
 * rely on them: generated ones refuse an object without a required field, and a JSON patch can only add below a part that
 * exists. Stored objects may lack them, so they are added to what clients see. Thread-safe.
 */
public final class EmptyParts {
    /** The value for types that have no empty parts, such as custom kinds. */
    public static final EmptyParts NONE = new EmptyParts(List.of());

    private static final Map<String, EmptyParts> BY_TYPE = new ConcurrentHashMap<>();

    private final List<Field> fields;

    /** A field that is always written, or contains such fields, or both. */
    static final class Field {
        final String name;
        final byte[] nameText;
        /** Null if Go omits the field. */
        final @Nullable JsonNode zero;
        /** {@code "name":zero}. */
        final byte[] asFirst;
        /** The same after a comma. */
        final byte[] asNext;
        /** The number of lists and maps around the objects in the field. */
        final int collections;

        private final String typeName;
        /** Found at its first use, because types may contain themselves. */
        private @Nullable EmptyParts inner;

        private Field(FieldSchema field, @Nullable JsonNode zero, String typeName) {
            this.name = field.fieldName();
            this.nameText = name.getBytes(StandardCharsets.UTF_8);
            this.zero = zero;
            this.asNext = (",\"" + name + "\":" + zero).getBytes(StandardCharsets.UTF_8);
            this.asFirst = Arrays.copyOfRange(asNext, 1, asNext.length);
            this.typeName = typeName;
            int depth = 0;
            for (FieldSchema items = field.items(); items != null; items = items.items()) {
                depth++;
            }
            this.collections = depth;
        }

        /** The empty parts of the objects in the field. */
        EmptyParts inner() {
            EmptyParts known = inner;
            if (known == null) {
                known = of(typeName);
                inner = known;
            }
            return known;
        }
    }

    private EmptyParts(List<Field> fields) {
        this.fields = fields;
    }

    /** Returns the empty parts of a type, such as {@code io.k8s.api.core.v1.Pod}. An unknown type has none. */
    public static EmptyParts of(String typeName) {
        EmptyParts known = BY_TYPE.get(typeName);
        return known != null ? known : BY_TYPE.computeIfAbsent(typeName, EmptyParts::read);
    }

    private static EmptyParts read(String typeName) {
        TypeSchema type = Schemas.builtIn().findType(typeName);
        if (type == null) {
            return NONE;
        }
        JsonNode zeros = WrittenFields.zero(type);
        List<Field> fields = new ArrayList<>();
        for (FieldSchema field : type.fields()) {
            TypeSchema inner = field.innermost().target();
            String innerName = inner != null && WrittenFields.anyIn(inner, new HashSet<>()) ? inner.name() : "";
            if (zeros.has(field.fieldName()) || !innerName.isEmpty()) {
                fields.add(new Field(field, zeros.get(field.fieldName()), innerName));
            }
        }
        return fields.isEmpty() ? NONE : new EmptyParts(List.copyOf(fields));
    }

    List<Field> fields() {
        return fields;
    }

    /** Adds the missing parts to {@code object}, and returns it. */
    public ObjectNode add(ObjectNode object) {
        for (Field field : fields) {
            JsonNode value = object.get(field.name);
            if (value != null) {
                field.inner().add(value, field.collections);
            } else if (field.zero != null) {
                object.set(field.name, field.zero.deepCopy());
            }
        }
        return object;
    }

    private void add(JsonNode value, int collections) {
        if (collections > 0 && this != NONE) {
            value.forEach(element -> add(element, collections - 1));
        } else if (value instanceof ObjectNode object) {
            add(object);
        }
    }

    /**
     * Removes from {@code next} the empty parts that {@code before} lacks at the same place. So an object that a client
     * has read and sends back is no change, and the hash of its pod template stays the same.
     */
    public void removeAdded(JsonNode before, ObjectNode next) {
        for (Field field : fields) {
            JsonNode value = next.get(field.name);
            JsonNode old = before.get(field.name);
            if (value != null && old != null) {
                field.inner().removeAdded(old, value, field.collections);
            } else if (value != null && isZero(field, value)) {
                next.remove(field.name);
            }
        }
    }

    private void removeAdded(JsonNode before, JsonNode next, int collections) {
        if (this == NONE) {
            return;
        }
        if (collections > 0) {
            for (int i = 0; next.isArray() && i < next.size(); i++) {
                removeAdded(before.path(i), next.get(i), collections - 1);
            }
            next.forEachEntry((key, value) -> removeAdded(before.path(key), value, collections - 1));
        } else if (before.isObject() && next instanceof ObjectNode object) {
            removeAdded(before, object);
        }
    }

    private static boolean isZero(Field field, JsonNode value) {
        if (field.zero instanceof ObjectNode && value instanceof ObjectNode object) {
            ObjectNode rest = Json.object().setAll(object);
            field.inner().removeAdded(Json.object(), rest);
            return rest.isEmpty();
        }
        return field.zero != null && JsonEquality.same(field.zero, value);
    }

    /** The parts that a text lacks. It must be one JSON object without white space, as {@link Json#write} writes it. */
    public TextGaps gapsIn(byte[] json) {
        return this == NONE ? TextGaps.NONE : new GapScanner(json).scan(this);
    }
}
