package dev.troupe.apiserver.render;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.schema.EmptyParts;
import dev.troupe.httpserver.Body;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;
import java.util.function.Function;

/** Common parts of lists in all formats. */
final class Lists {
    private static final ListBody.Text<byte[]> WRITTEN = new ListBody.Text<>() {
        @Override
        public int length(byte[] item) {
            return item.length;
        }

        @Override
        public int copy(byte[] item, byte[] target, int at) {
            System.arraycopy(item, 0, target, at, item.length);
            return at + item.length;
        }
    };

    private record Stored(EmptyParts parts, boolean withType) implements ListBody.Text<StoredObject> {
        @Override
        public int length(StoredObject item) {
            return (withType ? item.jsonLength() : item.jsonLengthWithoutType())
                    + item.gaps(parts).length();
        }

        @Override
        public int copy(StoredObject item, byte[] target, int at) {
            return withType
                    ? item.copyJson(item.gaps(parts), target, at)
                    : item.copyJsonWithoutType(item.gaps(parts), target, at);
        }
    }

    /** Marks the end of the initial events of a streaming list. */
    private static final String INITIAL_EVENTS_END = "k8s.io/initial-events-end";

    private Lists() {}

    /** A list whose items are created now, one by one. */
    static Body write(ObjectNode head, Page page, Function<StoredObject, byte[]> each) {
        List<byte[]> items = page.objects().stream().map(each).toList();
        return new ListBody<>(Json.write(head), items, WRITTEN);
    }

    /**
     * A list of objects as they are stored, with their empty parts.
     *
     * @param withType whether the items have apiVersion and kind
     */
    static Body writeStored(ObjectNode head, Page page, EmptyParts parts, boolean withType) {
        return new ListBody<>(Json.write(head), page.objects(), new Stored(parts, withType));
    }

    /** The list without its items. */
    static ObjectNode head(String apiVersion, String listKind, Page page) {
        return Json.object().put("kind", listKind).put("apiVersion", apiVersion).set("metadata", metadata(page));
    }

    static ObjectNode metadata(Page page) {
        ObjectNode metadata = Json.object();
        if (page.revision() > 0) {
            metadata.put("resourceVersion", Long.toString(page.revision()));
        }
        if (!page.continueToken().isEmpty()) {
            metadata.put("continue", page.continueToken());
        }
        if (page.remaining() != null) {
            metadata.put("remainingItemCount", page.remaining());
        }
        return metadata;
    }

    /** A bookmark as an object of that kind. */
    static byte[] bookmark(String apiVersion, String kind, long revision, boolean initialEventsEnd) {
        ObjectNode object = Json.object().put("kind", kind).put("apiVersion", apiVersion);
        ObjectNode metadata = object.putObject("metadata").put("resourceVersion", Long.toString(revision));
        metadata.putNull("creationTimestamp");
        if (initialEventsEnd) {
            metadata.putObject("annotations").put(INITIAL_EVENTS_END, "true");
        }
        return Json.write(object);
    }
}
