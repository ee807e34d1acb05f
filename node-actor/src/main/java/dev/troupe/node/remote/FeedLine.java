package dev.troupe.node.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.TextDelta;
import dev.troupe.protocol.node.WorkerPaths;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.util.Base64;
import java.util.BitSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A line of a worker's feed, see {@link WorkerPaths}. It depends only on its text, so workers in one JVM can share it. */
public sealed interface FeedLine {

    /** The objects of these buckets follow; the worker has the others already. Nobody may change the set. */
    record Begin(long revision, BitSet buckets) implements FeedLine {}

    /** All existing objects have been sent. */
    record Synced(long revision, Set<ResourceKey> unreadable) implements FeedLine {}

    /** All changes up to this revision have been sent. */
    record Head(long revision, Set<ResourceKey> unreadable) implements FeedLine {}

    /** A new or changed object, and the span that caused the change. */
    record Exists(StoredObject object, @Nullable String traceparent) implements FeedLine {}

    /** An object that was deleted, or does not concern this node any more. */
    record Gone(ResourceKey key, @Nullable String traceparent) implements FeedLine {}

    /** A change of an object that the worker has. */
    final class Delta implements FeedLine {
        final ResourceKey key;
        final long revision;
        final @Nullable String traceparent;
        private final long base;
        private final JsonNode text;
        private volatile @Nullable StoredObject result;

        private Delta(ResourceKey key, JsonNode line) {
            this.key = key;
            this.revision = line.path("revision").asLong();
            this.traceparent = line.path("traceparent").textValue();
            this.base = line.path("base").asLong();
            this.text = line.path("delta");
        }

        /** The new version; all callers get the same. */
        StoredObject applyTo(@Nullable StoredObject held) throws IOException {
            if (held == null || held.revision() != base) {
                throw new Mismatch(key);
            }
            StoredObject known = result;
            if (known == null) {
                byte[] body = TextDelta.apply(text, held.body()).orElseThrow(() -> new Mismatch(key));
                known = new StoredObject(held.key(), revision, ObjectHeader.read(body), body);
                result = known;
            }
            return known;
        }
    }

    /** A delta was made for another version than the worker has. */
    final class Mismatch extends IOException {
        private static final long serialVersionUID = 1;

        private Mismatch(ResourceKey key) {
            super("a change of " + key + " does not fit the version that this worker has");
        }
    }

    /** Throws a RuntimeException if the text is malformed. */
    static FeedLine decode(String text) {
        JsonNode line = Json.read(text);
        long revision = line.path("revision").asLong();
        String traceparent = line.path("traceparent").textValue();
        return switch (Json.text(line, "type")) {
            case WorkerPaths.BEGIN_LINE ->
                new Begin(revision, BitSet.valueOf(Base64.getDecoder().decode(Json.text(line, "buckets"))));
            case WorkerPaths.SYNCED_LINE -> new Synced(revision, unreadable(line));
            case WorkerPaths.HEAD_LINE -> new Head(revision, unreadable(line));
            case WorkerPaths.DELTA_LINE -> new Delta(key(line), line);
            case "DELETED" -> new Gone(key(line), traceparent);
            default -> {
                ObjectNode object = (ObjectNode) line.path("object");
                long version = Long.parseLong(Json.text(object.path("metadata"), "resourceVersion"));
                yield new Exists(StoredObject.of(key(line), object).at(version), traceparent);
            }
        };
    }

    private static Set<ResourceKey> unreadable(JsonNode line) {
        return Json.texts(line.path(WorkerPaths.UNREADABLE)).stream()
                .map(ResourceKey::parse)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static ResourceKey key(JsonNode line) {
        JsonNode metadata = line.path("object").path("metadata");
        return new ResourceKey(
                Json.text(line, "resource"), Json.text(metadata, "namespace"), Json.text(metadata, "name"));
    }
}
