package dev.troupe.customresource.value;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.customresource.schema.Structural;
import org.jspecify.annotations.Nullable;

/**
 * Whether a part of an object changed. Errors of unchanged parts do not count. For a part without a counterpart in the
 * old object, that of the nearest part around it counts.
 */
public final class CorrelatedObject {
    /** For new objects. */
    public static final CorrelatedObject CREATED = new CorrelatedObject(null, null, null);

    private final @Nullable Structural schema;
    private final @Nullable JsonNode old;
    private final @Nullable JsonNode next;

    private CorrelatedObject(@Nullable Structural schema, @Nullable JsonNode old, @Nullable JsonNode next) {
        this.schema = schema;
        this.old = old;
        this.next = next;
    }

    public static CorrelatedObject of(Structural schema, JsonNode old, JsonNode next) {
        return new CorrelatedObject(schema, old, next);
    }

    public CorrelatedObject part(@Nullable Structural partSchema, @Nullable JsonNode partOld, JsonNode partNext) {
        return schema == null || partSchema == null || partOld == null
                ? this
                : new CorrelatedObject(partSchema, partOld, partNext);
    }

    public boolean isUnchanged() {
        return schema != null && old != null && next != null && schema.isSame(old, next);
    }
}
