package dev.troupe.protocol.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The difference between two JSON texts: {@code parts} has the new text as strings and as {@code [offset, length]} of bytes in the old
 * one, and {@code checksum} its CRC-32C. Applying it only copies bytes.
 */
public final class TextDelta {
    /** Texts are compared in pieces that end with it, so an unchanged element of a list is found wherever it has moved. */
    private static final String PIECE_END = "},";

    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private TextDelta() {}

    /** The delta that turns {@code base} into {@code target}. */
    public static ObjectNode between(byte[] base, byte[] target) {
        String old = new String(base, StandardCharsets.ISO_8859_1);
        Map<String, Integer> offsets = new HashMap<>();
        for (int at = 0; at < old.length(); at = pieceEnd(old, at)) {
            offsets.putIfAbsent(old.substring(at, pieceEnd(old, at)), at);
        }
        ObjectNode delta = Json.object().put("checksum", checksum(target));
        ArrayNode parts = delta.putArray("parts");
        String text = new String(target, StandardCharsets.ISO_8859_1);
        int at = 0;
        while (at < text.length()) {
            int end = pieceEnd(text, at);
            Integer offset = offsets.get(text.substring(at, end));
            if (offset == null) {
                parts.add(new String(target, at, end - at, StandardCharsets.UTF_8));
            } else {
                while (end < text.length()
                        && old.regionMatches(offset + end - at, text, end, pieceEnd(text, end) - end)) {
                    end = pieceEnd(text, end);
                }
                parts.addArray().add(offset).add(end - at);
            }
            at = end;
        }
        return delta;
    }

    private static int pieceEnd(String text, int start) {
        int found = text.indexOf(PIECE_END, start);
        return found < 0 ? text.length() : found + PIECE_END.length();
    }

    /** The new text; empty if the delta was not made for this base. */
    public static Optional<byte[]> apply(JsonNode delta, byte[] base) {
        ByteArrayOutputStream text = new ByteArrayOutputStream(base.length);
        for (JsonNode part : delta.path("parts")) {
            if (part.isTextual()) {
                text.writeBytes(part.textValue().getBytes(StandardCharsets.UTF_8));
                continue;
            }
            int offset = part.path(0).asInt(-1);
            int length = part.path(1).asInt(-1);
            if (offset < 0 || length < 0 || length > base.length - offset || text.size() > MAX_BYTES) {
                return Optional.empty();
            }
            text.write(base, offset, length);
        }
        return Optional.of(text.toByteArray())
                .filter(result -> checksum(result) == delta.path("checksum").asLong(-1));
    }

    private static long checksum(byte[] text) {
        CRC32C sum = new CRC32C();
        sum.update(text);
        return sum.getValue();
    }
}
