package dev.troupe.customresource.cel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cel.common.types.CelType;
import dev.cel.common.values.StructValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An object with fields in a rule. Converts a field when a rule first reads it; belongs to one thread. */
final class ObjectValue extends StructValue<String, ObjectValue> {
    @SuppressWarnings("Immutable") // does not change while rules run
    private final ObjectNode node;

    @SuppressWarnings("Immutable") // never changes
    private final RuleType type;

    @SuppressWarnings("Immutable") // a cache
    private final Map<String, Object> fields = new HashMap<>();

    ObjectValue(ObjectNode node, RuleType type) {
        this.node = node;
        this.type = type;
    }

    ObjectNode node() {
        return node;
    }

    RuleType type() {
        return type;
    }

    @Override
    public ObjectValue value() {
        return this;
    }

    @Override
    public boolean isZeroValue() {
        return node.isEmpty();
    }

    @Override
    public CelType celType() {
        return type.cel();
    }

    @Override
    public Object select(String field) {
        return find(field).orElseThrow(() -> RuleValues.noSuchKey(field));
    }

    /** The value of a field; empty if it is absent or null. */
    @Override
    public Optional<Object> find(String field) {
        Object known = fields.get(field);
        if (known == null) {
            RuleType fieldType = type.field(field);
            JsonNode value = fieldType == null ? null : node.get(FieldNames.inObject(field));
            if (fieldType == null || value == null || value.isNull()) {
                return Optional.empty();
            }
            known = RuleValues.of(value, fieldType);
            fields.put(field, known);
        }
        return Optional.of(known);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ObjectValue object && RuleEquality.same(type.schema(), node, object.node);
    }

    @Override
    public int hashCode() {
        return node.size();
    }
}
