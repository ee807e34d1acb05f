package dev.troupe.api.codec;

import dev.troupe.api.schema.FieldSchema;
import dev.troupe.api.schema.TypeSchema;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The reader's position in a document. Cheap to change; converted to text only for error messages. */
final class DocumentPosition {
    private static final int INITIAL_DEPTH = 32;

    /** A {@link FieldSchema}, a map's key, or null for an index. */
    private @Nullable Object[] steps = new @Nullable Object[INITIAL_DEPTH];

    private @Nullable TypeSchema[] owners = new @Nullable TypeSchema[INITIAL_DEPTH];
    private int[] indexes = new int[INITIAL_DEPTH];
    private int depth;

    void enterField(TypeSchema owner, FieldSchema field) {
        push(field, owner);
    }

    void enterKey(String key) {
        push(key, null);
    }

    void enterList() {
        push(null, null);
        indexes[depth - 1] = 0;
    }

    void nextElement() {
        indexes[depth - 1]++;
    }

    void leave() {
        depth--;
    }

    private void push(@Nullable Object step, @Nullable TypeSchema owner) {
        if (depth == steps.length) {
            steps = Arrays.copyOf(steps, depth * 2);
            owners = Arrays.copyOf(owners, depth * 2);
            indexes = Arrays.copyOf(indexes, depth * 2);
        }
        steps[depth] = step;
        owners[depth] = owner;
        depth++;
    }

    /** The full path of a field at this position: {@code spec.containers[0].image}. */
    String path(String field) {
        String parent = path();
        return parent.isEmpty() ? field : parent + '.' + field;
    }

    /** The full path of this position. Empty at the root. */
    String path() {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < depth; i++) {
            Object step = steps[i];
            if (step == null) {
                out.append('[').append(indexes[i]).append(']');
            } else {
                separate(out);
                out.append(step instanceof FieldSchema known ? known.fieldName() : step);
            }
        }
        return out.toString();
    }

    /** Only the struct fields, as in Go's type errors: {@code spec.containers.image}. Empty at the root. */
    String fields() {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < depth; i++) {
            if (steps[i] instanceof FieldSchema known) {
                separate(out);
                out.append(known.fieldName());
            }
        }
        return out.toString();
    }

    /** The innermost type with a field on this path, null at the root. */
    @Nullable
    TypeSchema struct() {
        for (int i = depth - 1; i >= 0; i--) {
            TypeSchema owner = owners[i];
            if (owner != null) {
                return owner;
            }
        }
        return null;
    }

    private static void separate(StringBuilder out) {
        if (!out.isEmpty()) {
            out.append('.');
        }
    }
}
