package dev.troupe.api.validation.common;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The warnings of one kind. Objects are valid; no value in them may cause an exception. */
public interface KindWarnings {
    KindWarnings NONE = new KindWarnings() {};

    /** For all uses of the kind; empty unless it is deprecated. */
    default List<String> deprecation() {
        return List.of();
    }

    /** About a new object as the client sent it, without defaults. */
    default List<String> sent(ObjectNode object) {
        return List.of();
    }

    /** About any object with its defaults, new or changed. */
    default void content(ObjectNode object, List<String> warnings) {}

    /** About a new object; these precede those of {@link #content}. */
    default void create(ObjectNode object, List<String> warnings) {}

    /** About a change; these precede those of {@link #content}. */
    default void update(ObjectNode old, ObjectNode next, List<String> warnings) {}

    /** @param propagation the policy in the request, null for none */
    default List<String> delete(@Nullable String propagation) {
        return List.of();
    }

    /** A kind that only has {@link #content}. */
    static KindWarnings ofContent(BiConsumer<ObjectNode, List<String>> check) {
        return new KindWarnings() {
            @Override
            public void content(ObjectNode object, List<String> warnings) {
                check.accept(object, warnings);
            }
        };
    }
}
