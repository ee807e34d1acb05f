package dev.troupe.apiserver.worker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.node.TextDelta;
import dev.troupe.protocol.node.WorkerPaths;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.trace.Tracing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.Set;

/** Encodes the lines of a worker's feed; {@link WorkerPaths} describes them. */
final class FeedLines {
    /** The start of a line that {@link #afterType} completes. */
    static final byte[] ADDED = bytes("{\"type\":\"ADDED\"");

    static final byte[] MODIFIED = bytes("{\"type\":\"MODIFIED\"");

    /** A line without effect on workers of any version: no Node can have this name. */
    static final byte[] SIGN_OF_LIFE = deleted(ResourceKey.clusterScoped(Resources.NODES, "-"));

    private FeedLines() {}

    static byte[] afterType(StoredObject object) {
        String cause = Tracing.causeOf(object.revision());
        byte[] start = bytes(",\"resource\":\"" + object.key().resource() + "\",\"object\":");
        byte[] json = object.json();
        byte[] end = bytes(cause == null ? "}\n" : ",\"traceparent\":\"" + cause + "\"}\n");
        return ByteBuffer.allocate(start.length + json.length + end.length)
                .put(start)
                .put(json)
                .put(end)
                .array();
    }

    /** The object was deleted, or does not concern the worker any more. */
    static byte[] deleted(ResourceKey key) {
        return line(about(Change.Type.DELETED.name(), key));
    }

    static byte[] delta(StoredObject base, StoredObject object) {
        ObjectNode line = about(WorkerPaths.DELTA_LINE, object.key())
                .put("base", base.revision())
                .put("revision", object.revision());
        line.set("delta", TextDelta.between(base.body(), object.body()));
        String cause = Tracing.causeOf(object.revision());
        return line(cause == null ? line : line.put("traceparent", cause));
    }

    static byte[] begin(long revision, BitSet buckets) {
        return line(Json.object()
                .put("type", WorkerPaths.BEGIN_LINE)
                .put("revision", revision)
                .put("buckets", Base64.getEncoder().encodeToString(buckets.toByteArray())));
    }

    /** {@code SYNCED} or {@code HEAD}. */
    static byte[] reached(String type, long revision, Set<ResourceKey> unreadable) {
        ObjectNode line = Json.object().put("type", type).put("revision", revision);
        unreadable.forEach(key -> line.withArrayProperty(WorkerPaths.UNREADABLE).add(key.path()));
        return line(line);
    }

    private static ObjectNode about(String type, ResourceKey key) {
        ObjectNode line = Json.object().put("type", type).put("resource", key.resource());
        line.putObject("object")
                .putObject("metadata")
                .put("namespace", key.namespace())
                .put("name", key.name());
        return line;
    }

    private static byte[] line(ObjectNode tree) {
        byte[] json = Json.write(tree);
        byte[] line = Arrays.copyOf(json, json.length + 1);
        line[json.length] = '\n';
        return line;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
