package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The path of a field, converted to text only for error messages: {@code spec.containers[0].name}. */
public final class Path {
    /** The object itself. */
    public static final Path ROOT = root("");

    public static final Path METADATA = root("metadata");
    public static final Path SPEC = root("spec");
    public static final Path TEMPLATE = root("template");
    public static final Path STATUS = root("status");

    private enum Step {
        CHILD,
        INDEX,
        KEY
    }

    private final @Nullable Path parent;
    private final Step step;
    private final String name;
    private final int index;

    private Path(@Nullable Path parent, Step step, String name, int index) {
        this.parent = parent;
        this.step = step;
        this.name = name;
        this.index = index;
    }

    public static Path root(String name) {
        return new Path(null, Step.CHILD, name, 0);
    }

    public Path child(String field) {
        return new Path(this, Step.CHILD, field, 0);
    }

    public Path index(int position) {
        return new Path(this, Step.INDEX, "", position);
    }

    /** Returns the path of an entry in this map: {@code data[key]}. */
    public Path key(String key) {
        return new Path(this, Step.KEY, key, 0);
    }

    /** Returns the values at this path, with all elements of a list in place of each index. */
    Stream<JsonNode> in(JsonNode root) {
        Stream<JsonNode> parents = parent == null ? Stream.of(root) : parent.in(root);
        return switch (step) {
            case CHILD, KEY -> parents.map(node -> node.path(name));
            case INDEX -> parents.flatMap(JsonNode::valueStream);
        };
    }

    /** Returns the same text for all paths that have the same values {@link #in} an object. */
    String withoutIndices() {
        return (parent == null ? "" : parent.withoutIndices()) + (step == Step.INDEX ? "[]" : "." + name);
    }

    /** Returns the path as an error shows it. For the object itself, that is Go's text for a missing path. */
    public String field() {
        return this == ROOT ? "<nil>" : toString();
    }

    /** Returns the path, or an empty string for the object itself. */
    @Override
    public String toString() {
        StringBuilder out = new StringBuilder();
        write(out);
        return out.toString();
    }

    private void write(StringBuilder out) {
        if (parent != null) {
            parent.write(out);
        }
        switch (step) {
            case CHILD -> out.append(out.isEmpty() ? "" : ".").append(name);
            case INDEX -> out.append('[').append(index).append(']');
            case KEY -> out.append('[').append(name).append(']');
        }
    }
}
