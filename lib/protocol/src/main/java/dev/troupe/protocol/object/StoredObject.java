package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.schema.EmptyParts;
import dev.troupe.api.schema.TextGaps;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.api.view.PodView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One API object as the cluster stores it. The JSON text is kept as bytes, so that watches, lists and rows can copy it
 * without parsing. It lacks {@code metadata.resourceVersion}, since the revision is known only after the commit;
 * {@link #json()} inserts it.
 *
 * @param key the key of the object
 * @param revision the position of the row that stored it, its {@code resourceVersion}; 0 before the commit
 * @param header the fields for routing and selection
 * @param body the JSON text without resourceVersion, made by {@link #of(ResourceKey, ObjectNode)}
 * @param gaps remembers the result of {@link #gaps(EmptyParts)}; is neither stored nor sent
 */
public record StoredObject(
        ResourceKey key,
        long revision,
        ObjectHeader header,
        byte[] body,
        @JsonIgnore AtomicReference<@Nullable TextGaps> gaps) {
    /** The prefix of every body. */
    private static final byte[] API_VERSION = "{\"apiVersion\":\"".getBytes(StandardCharsets.UTF_8);

    /** The text that follows the value of {@code apiVersion} in a body. */
    private static final String KIND = "\",\"kind\":\"";

    private static final byte[] RESOURCE_VERSION = "\"resourceVersion\":\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] RESOURCE_VERSION_END = "\",".getBytes(StandardCharsets.UTF_8);
    private static final int LABEL_BYTES = 120;
    private static final int OWNER_BYTES = 300;
    private static final int DECIMAL = 10;
    private static final int MAX_DIGITS = 19;

    private static final byte[] METADATA = "\"metadata\":{".getBytes(StandardCharsets.UTF_8);

    public StoredObject {
        gaps = Objects.requireNonNullElseGet(gaps, AtomicReference::new);
    }

    public StoredObject(ResourceKey key, long revision, ObjectHeader header, byte[] body) {
        this(key, revision, header, body, new AtomicReference<>());
    }

    /** Creates the object from a tree, without the tree's resourceVersion. Does not keep the tree. */
    public static StoredObject of(ResourceKey key, ObjectNode tree) {
        ObjectNode ordered = Json.object();
        ordered.set("apiVersion", tree.get("apiVersion"));
        ordered.set("kind", tree.get("kind"));
        ObjectNode metadata = Json.object();
        ObjectNode from = (ObjectNode) tree.get("metadata");
        metadata.set("name", from.get("name"));
        from.properties().forEach(e -> {
            if (!e.getKey().equals("resourceVersion")) {
                metadata.set(e.getKey(), e.getValue());
            }
        });
        ordered.set("metadata", metadata);
        tree.properties().forEach(e -> {
            if (!ordered.has(e.getKey())) {
                ordered.set(e.getKey(), e.getValue());
            }
        });
        byte[] body = Json.write(ordered);
        ParsedBodies.keep(body, Json.asParsed(ordered));
        return new StoredObject(key, 0, ObjectHeader.of(ordered), body);
    }

    /**
     * Takes the body of an object that {@link #of} has made.
     *
     * @throws IOException if the text is not such a body
     */
    public static StoredObject read(ResourceKey key, byte[] body) throws IOException {
        StoredObject object = new StoredObject(key, 0, ObjectHeader.read(body), body);
        int length = Math.min(body.length, API_VERSION.length);
        if (!Arrays.equals(body, 0, length, API_VERSION, 0, API_VERSION.length) || object.findMetadata() < 0) {
            throw new IOException("the text of " + key + " lacks its type or its metadata");
        }
        return object;
    }

    /** Returns the same object with its revision after the commit. */
    public StoredObject at(long revision) {
        return new StoredObject(key, revision, header, body, gaps);
    }

    /** Returns the version of its kind in which it is stored: {@code apps/v1}. */
    @JsonIgnore
    public String apiVersion() {
        return textAt(API_VERSION.length);
    }

    /** Returns its kind: {@code Deployment}. */
    @JsonIgnore
    public String kind() {
        return textAt(API_VERSION.length + apiVersion().length() + KIND.length());
    }

    /** The rest of a JSON string that has no escape sequences. */
    private String textAt(int start) {
        int end = start;
        while (end < body.length && body[end] != '"') {
            end++;
        }
        return new String(body, start, end - start, StandardCharsets.UTF_8);
    }

    /** Returns the JSON text with its resourceVersion. */
    @JsonIgnore
    public byte[] json() {
        return json(TextGaps.NONE);
    }

    /** Returns the JSON text with its resourceVersion and the parts that it lacks. */
    public byte[] json(TextGaps missing) {
        byte[] json = new byte[jsonLength() + missing.length()];
        copyJson(missing, json, 0);
        return json;
    }

    /**
     * Returns the empty parts that the body lacks. Only the first call searches for them.
     *
     * @param parts the empty parts of the type in which the object is stored
     */
    public TextGaps gaps(EmptyParts parts) {
        TextGaps known = parts == EmptyParts.NONE ? TextGaps.NONE : gaps.get();
        if (known == null) {
            known = parts.gapsIn(body);
            gaps.set(known);
        }
        return known;
    }

    /** Returns whether work on its tree belongs to {@link LargeWork}. */
    @JsonIgnore
    public boolean isLarge() {
        return body.length > LargeWork.BYTES;
    }

    /** Returns an estimate of the heap for its text and its header, in which short labels take ten times their text. */
    public long heapBytes() {
        return body.length
                + (long) header.labels().size() * LABEL_BYTES
                + (long) header.owners().size() * OWNER_BYTES;
    }

    /** Returns the length of {@link #json()} in bytes. */
    public int jsonLength() {
        return body.length + RESOURCE_VERSION.length + digits() + RESOURCE_VERSION_END.length;
    }

    /**
     * Copies {@link #json(TextGaps)} into a larger text, as a list.
     *
     * @param at the index of the first byte
     * @return the index after the last byte
     */
    public int copyJson(TextGaps missing, byte[] target, int at) {
        int split = metadataStart();
        return copyRest(split, missing, target, append(body, 0, split, target, at));
    }

    /** Works like {@link #copyJson}, but leaves out apiVersion and kind. */
    public int copyJsonWithoutType(TextGaps missing, byte[] target, int at) {
        target[at] = '{';
        return copyRest(metadataStart(), missing, target, append(METADATA, 0, METADATA.length, target, at + 1));
    }

    /** Returns the length of {@link #json()} without apiVersion and kind, in bytes. */
    public int jsonLengthWithoutType() {
        return jsonLength() - metadataStart() + METADATA.length + 1;
    }

    /** Copies the resourceVersion, and the body from the first field of its metadata on. */
    private int copyRest(int split, TextGaps missing, byte[] target, int at) {
        int next = append(RESOURCE_VERSION, 0, RESOURCE_VERSION.length, target, at);
        int end = next + digits();
        long rest = revision;
        for (int i = end - 1; i >= next; i--) {
            target[i] = (byte) ('0' + rest % DECIMAL);
            rest /= DECIMAL;
        }
        end = append(RESOURCE_VERSION_END, 0, RESOURCE_VERSION_END.length, target, end);
        return missing.copy(body, split, target, end);
    }

    private static int append(byte[] from, int start, int end, byte[] target, int at) {
        System.arraycopy(from, start, target, at, end - start);
        return at + end - start;
    }

    /** Returns the JSON text of the metadata of {@link #tree()}, without parsing. */
    public byte[] metadataJson() {
        int start = metadataStart() - 1;
        int end = closingBrace(start);
        byte[] last =
                (revision > 0 ? ",\"resourceVersion\":\"" + revision + "\"}" : "}").getBytes(StandardCharsets.UTF_8);
        byte[] text = new byte[end - start + last.length];
        append(last, 0, last.length, text, append(body, start, end, text, 0));
        return text;
    }

    private int closingBrace(int opening) {
        int depth = 0;
        for (int at = opening; ; at++) {
            if (body[at] == '"') {
                at++;
                while (body[at] != '"') {
                    at += body[at] == '\\' ? 2 : 1;
                }
            } else if (body[at] == '{') {
                depth++;
            } else if (body[at] == '}' && --depth == 0) {
                return at;
            }
        }
    }

    /** The number of the revision's digits. */
    private int digits() {
        int digits = 1;
        for (long limit = DECIMAL; digits < MAX_DIGITS && revision >= limit; limit *= DECIMAL) {
            digits++;
        }
        return digits;
    }

    /**
     * Returns whether the JSON text contains these ASCII characters anywhere. If not, a reader need not parse it to
     * know that a field or a value is absent.
     */
    public boolean mentions(String text) {
        return new String(body, StandardCharsets.ISO_8859_1).contains(text);
    }

    /**
     * Returns the tree without the resourceVersion. All readers share it, so none may change it or add its parts to other trees.
     */
    public JsonNode view() {
        return ParsedBodies.of(body);
    }

    /** Returns the metadata, read from the shared tree. The {@link #header} has a part of it without parsing. */
    public ObjectMetaView metadata() {
        return ObjectMetaView.of(view());
    }

    /** Returns a view of this object as a pod, which reads the shared tree. */
    public PodView asPod() {
        return PodView.of(view());
    }

    /** Returns a view of this object as a Node, which reads the shared tree. */
    public NodeView asNode() {
        return NodeView.of(view());
    }

    /** Returns a new tree with the resourceVersion; the caller may change it. */
    public ObjectNode tree() {
        ObjectNode tree = (ObjectNode) ParsedBodies.copy(body);
        if (revision > 0) {
            ((ObjectNode) tree.get("metadata")).put("resourceVersion", Long.toString(revision));
        }
        return tree;
    }

    /** Returns a copy as an instance of a model class, such as fabric8's {@code Pod}. */
    public <T> T as(Class<T> type) {
        return Json.as(tree(), type);
    }

    private int metadataStart() {
        int start = findMetadata();
        if (start < 0) {
            throw new IllegalStateException("no metadata in " + key);
        }
        return start;
    }

    /** The index after the opening brace of the metadata; negative if there is none. */
    private int findMetadata() {
        // "apiVersion" and "kind" contain no quotes or braces, so the first match is the object's own metadata.
        outer:
        for (int i = 0; i <= body.length - METADATA.length; i++) {
            for (int j = 0; j < METADATA.length; j++) {
                if (body[i + j] != METADATA[j]) {
                    continue outer;
                }
            }
            return i + METADATA.length;
        }
        return -1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredObject o
                && key.equals(o.key)
                && revision == o.revision
                && Arrays.equals(body, o.body);
    }

    @Override
    public int hashCode() {
        return Objects.hash(key, revision);
    }

    @Override
    public String toString() {
        return key + "@" + revision;
    }
}
