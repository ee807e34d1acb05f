package dev.troupe.protocol.journal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a {@link JournalEntry}, version 1: three lines of UTF-8, so that a row can be read with plain SQL.
 *
 * <pre>
 * U pods/default/web                      the change (C, U, D) and the object
 * {"facts":[…],"patch":…,"user":…,…}      the event
 * {"apiVersion":"v1",…}                   the object after it; the line ends with the row
 * </pre>
 *
 * The feed needs the object only and never parses the second line. That of a traced write begins with the field
 * {@code traceparent}. Readers skip fields of the event that they do not know, as earlier versions do with {@code cause}.
 */
public final class EntryCodec {
    /** The manifest of rows in this format. */
    public static final String VERSION = "1";

    /** The manifest of rows in this format whose event has no patch and whose object has only its metadata. */
    public static final String ERASED = "1 erased";

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final byte NEW_LINE = '\n';
    private static final int EVENT_BYTES_GUESS = 256;
    private static final String TRACEPARENT = "traceparent";
    private static final byte[] TRACED = ("{\"" + TRACEPARENT + "\":\"").getBytes(StandardCharsets.UTF_8);
    private static final Pattern USER = Pattern.compile("\"user\":(\"(?:[^\"\\\\]++|\\\\.)*+\")");

    private EntryCodec() {}

    /** The parts of an entry that the feed needs. */
    public record Change(ChangeType type, StoredObject object) {}

    /** Returns the bytes of an entry. */
    public static byte[] encode(JournalEntry entry) {
        StoredObject object = entry.object();
        String path = object.key().path();
        if (path.indexOf(NEW_LINE) >= 0) {
            throw new IllegalArgumentException("a key with a line break: " + path);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(EVENT_BYTES_GUESS + path.length());
        out.write(letter(entry.type()));
        out.write(' ');
        out.writeBytes(path.getBytes(StandardCharsets.UTF_8));
        out.write(NEW_LINE);
        try {
            writeEvent(entry, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.write(NEW_LINE);
        byte[] row = Arrays.copyOf(out.toByteArray(), out.size() + object.body().length);
        System.arraycopy(object.body(), 0, row, out.size(), object.body().length);
        return row;
    }

    /** Returns the entry without its revision. */
    public static JournalEntry decode(byte[] bytes, String version) {
        Change change = decodeChange(bytes, version);
        return new JournalEntry(change.type(), decodeEvent(bytes), change.object());
    }

    static ObjectEvent decodeEvent(byte[] bytes) {
        int start = lineEnd(bytes, 0) + 1;
        return readEvent(Json.read(Arrays.copyOfRange(bytes, start, lineEnd(bytes, start))));
    }

    /** Returns the object and the type of its change, without the revision. */
    public static Change decodeChange(byte[] bytes, String version) {
        if (!version.equals(VERSION) && !version.equals(ERASED)) {
            throw new IllegalArgumentException("a journal entry of version " + version + ", known is " + VERSION);
        }
        int keyEnd = lineEnd(bytes, 0);
        int eventEnd = lineEnd(bytes, keyEnd + 1);
        ResourceKey key = ResourceKey.parse(new String(bytes, 2, keyEnd - 2, StandardCharsets.UTF_8));
        byte[] body = Arrays.copyOfRange(bytes, eventEnd + 1, bytes.length);
        try {
            return new Change(type(bytes[0]), StoredObject.read(key, body));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the span that caused the write, or null if it is not traced. */
    public static @Nullable String traceparent(byte[] bytes) {
        int begin = lineEnd(bytes, 0) + 1;
        int value = begin + TRACED.length;
        if (value > bytes.length || !Arrays.equals(bytes, begin, value, TRACED, 0, TRACED.length)) {
            return null;
        }
        int end = value;
        while (end < bytes.length && bytes[end] != '"') {
            end++;
        }
        return new String(bytes, value, end - value, StandardCharsets.UTF_8);
    }

    /** Returns the author of an entry from its first bytes, or an empty string if these do not contain it. */
    public static String user(byte[] begin) {
        String text = new String(begin, StandardCharsets.UTF_8);
        Matcher user = USER.matcher(text);
        try {
            return user.find() ? Json.read(user.group(1)).asText() : "";
        } catch (UncheckedIOException damaged) {
            return "";
        }
    }

    private static void writeEvent(JournalEntry entry, ByteArrayOutputStream target) throws IOException {
        ObjectEvent event = entry.event();
        try (JsonGenerator out = FACTORY.createGenerator(target)) {
            out.setCodec(Json.mapper());
            out.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            out.writeStartObject();
            if (entry.traceparent() != null) {
                out.writeStringField(TRACEPARENT, entry.traceparent());
            }
            out.writeStringField("at", Timestamps.formatExactly(event.at()));
            out.writeStringField("verb", event.verb());
            out.writeStringField("user", event.by().user());
            out.writeArrayFieldStart("groups");
            for (String group : event.by().groups()) {
                out.writeString(group);
            }
            out.writeEndArray();
            out.writeArrayFieldStart("facts");
            for (DomainEvent fact : event.facts()) {
                FactCodec.write(fact, out);
            }
            out.writeEndArray();
            if (event.cause() != null) {
                writeCause(event.cause(), out);
            }
            JsonNode patch = event.mergePatch();
            if (patch != null) {
                out.writeFieldName("patch");
                out.writeTree(patch);
            }
            out.writeEndObject();
        }
    }

    private static void writeCause(Cause cause, JsonGenerator out) throws IOException {
        out.writeObjectFieldStart("cause");
        out.writeStringField("reason", cause.reason());
        if (cause.revision() != 0) {
            out.writeNumberField("revision", cause.revision());
        }
        if (!cause.note().isEmpty()) {
            out.writeStringField("note", cause.note());
        }
        out.writeEndObject();
    }

    private static @Nullable Cause readCause(JsonNode json) {
        return json.isObject()
                ? new Cause(Json.text(json, "reason"), json.path("revision").asLong(), Json.text(json, "note"))
                : null;
    }

    private static ObjectEvent readEvent(JsonNode json) {
        List<DomainEvent> facts = new ArrayList<>();
        json.path("facts").forEach(fact -> facts.add(FactCodec.read(fact)));
        List<String> groups = new ArrayList<>();
        json.path("groups").forEach(group -> groups.add(group.asText()));
        ObjectNode patch = json.get("patch") instanceof ObjectNode node ? node : null;
        return new ObjectEvent(
                facts,
                patch,
                new UserInfo(Json.text(json, "user"), groups),
                Json.text(json, "verb"),
                Instant.parse(Json.text(json, "at")),
                readCause(json.path("cause")));
    }

    private static int lineEnd(byte[] bytes, int from) {
        for (int i = from; i < bytes.length; i++) {
            if (bytes[i] == NEW_LINE) {
                return i;
            }
        }
        throw new IllegalArgumentException("a journal entry that lacks a line: " + bytes.length + " bytes");
    }

    private static char letter(ChangeType type) {
        return switch (type) {
            case CREATED -> 'C';
            case UPDATED -> 'U';
            case DELETED -> 'D';
        };
    }

    private static ChangeType type(byte letter) {
        return switch (letter) {
            case 'C' -> ChangeType.CREATED;
            case 'U' -> ChangeType.UPDATED;
            case 'D' -> ChangeType.DELETED;
            default -> throw new IllegalArgumentException("unknown change type: " + (char) letter);
        };
    }
}
