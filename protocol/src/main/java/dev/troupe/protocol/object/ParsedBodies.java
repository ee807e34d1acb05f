package dev.troupe.protocol.object;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The trees of the objects that were read last. A change of a pod reaches a dozen controllers within milliseconds, and
 * parsing is most of what they do with it. A tree is many times as large as its text, so the next garbage collection may
 * remove it.
 */
final class ParsedBodies {
    private static final int SLOTS = 4096;
    private static final AtomicReferenceArray<WeakReference<Parsed>> RECENT = new AtomicReferenceArray<>(SLOTS);

    private record Parsed(byte[] body, JsonNode tree) {}

    private ParsedBodies() {}

    /** The shared tree of this array; parses it if necessary. */
    static JsonNode of(byte[] body) {
        JsonNode tree = find(body);
        if (tree == null) {
            tree = Json.read(body);
            RECENT.set(slot(body), new WeakReference<>(new Parsed(body, tree)));
        }
        return tree;
    }

    /** A tree of this array that nobody else has. */
    static JsonNode copy(byte[] body) {
        JsonNode shared = find(body);
        return shared == null ? Json.read(body) : shared.deepCopy();
    }

    private static @Nullable JsonNode find(byte[] body) {
        WeakReference<Parsed> reference = RECENT.get(slot(body));
        Parsed parsed = reference == null ? null : reference.get();
        return parsed != null && parsed.body == body ? parsed.tree : null;
    }

    private static int slot(byte[] body) {
        return System.identityHashCode(body) & (SLOTS - 1);
    }
}
