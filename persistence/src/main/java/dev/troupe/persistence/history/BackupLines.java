package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.JournalRange;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** Writes the lines of a backup, and at the end their checksum. */
final class BackupLines {
    private final GZIPOutputStream out;
    private final MessageDigest digest = digest();
    private long rows;

    BackupLines(OutputStream target, JsonNode first) throws IOException {
        this.out = new GZIPOutputStream(target, 1 << 16);
        line(first);
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance(BackupFormat.DIGEST);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The first line of a whole backup. */
    static ObjectNode first(Instant at, JournalRange extent, Map<String, byte[]> keys) {
        ObjectNode first = Json.object()
                .put("format", BackupFormat.NAME)
                .put("version", BackupFormat.VERSION)
                .put("at", at.toString())
                .put("head", extent.head())
                .put("compacted", extent.compacted());
        if (!keys.isEmpty()) {
            keys.forEach(first.putObject(BackupFormat.KEYS)::put);
        }
        return first;
    }

    void row(JsonNode row) throws IOException {
        rows++;
        line(row);
    }

    /** The target stays open. */
    void finish() throws IOException {
        String sum = HexFormat.of().formatHex(digest.digest());
        line(Json.object().put("rows", rows).put("sha256", sum));
        out.finish();
    }

    private void line(JsonNode line) throws IOException {
        byte[] bytes = Json.write(line);
        digest.update(bytes);
        digest.update((byte) '\n');
        out.write(bytes);
        out.write('\n');
    }
}
