package dev.troupe.persistence.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.host.file.StrictGzipInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/** Reads a backup line by line, and verifies at the end that it is complete. */
final class BackupReader implements AutoCloseable {
    private final BufferedReader reader;
    private final MessageDigest digest = BackupLines.digest();
    private final long after;
    private final long head;
    private final long compacted;
    private final Map<String, byte[]> keys = new LinkedHashMap<>();
    private final JournalMark atAfter;
    private final JournalMark atHead;
    private long rows;

    /**
     * Reads the first line.
     *
     * @throws IOException if it is no backup, or one of another version
     */
    BackupReader(InputStream source) throws IOException {
        this(source, BackupFormat.NAME);
    }

    /** @param format the expected one */
    BackupReader(InputStream source, String format) throws IOException {
        this.reader = new BufferedReader(new InputStreamReader(unzip(source), StandardCharsets.UTF_8));
        JsonNode first = parse(next());
        if (!Json.text(first, "format").equals(format) || first.path("version").asInt() != BackupFormat.VERSION) {
            throw new IOException("not a backup that this version of Troupe can read");
        }
        this.after = first.path("after").asLong();
        this.head = first.path("head").asLong();
        this.compacted = first.path("compacted").asLong();
        String journal = Json.text(first, BackupFormat.JOURNAL);
        this.atAfter = new JournalMark(journal, after, Json.text(first, BackupFormat.AFTER_ROW));
        this.atHead = new JournalMark(journal, head, Json.text(first, BackupFormat.HEAD_ROW));
        for (Map.Entry<String, JsonNode> key : first.path(BackupFormat.KEYS).properties()) {
            keys.put(key.getKey(), key.getValue().binaryValue());
        }
    }

    /** The keys of Secrets, as they are in the database. */
    Map<String, byte[]> keys() {
        return keys;
    }

    /** The revision after which its rows begin; 0 for a whole backup. */
    long after() {
        return after;
    }

    /** The newest revision in it. */
    long head() {
        return head;
    }

    JournalMark atAfter() {
        return atAfter;
    }

    JournalMark atHead() {
        return atHead;
    }

    /** The revision up to which the journal was compacted. */
    long compacted() {
        return compacted;
    }

    /**
     * The next row; null at the end of a complete backup.
     *
     * @throws IOException if the backup ends too early, is damaged, or has data after its end
     */
    @Nullable
    JsonNode row() throws IOException {
        String line = line();
        if (line == null) {
            throw new IOException("the backup ends too early");
        }
        JsonNode node = parse(line);
        if (!node.has("sha256")) {
            update(line);
            rows++;
            return node;
        }
        String sum = HexFormat.of().formatHex(digest.digest());
        if (node.path("rows").asLong() != rows || !Json.text(node, "sha256").equals(sum)) {
            throw new IOException("the backup is damaged: its checksum does not match its " + rows + " rows");
        }
        if (line() != null) {
            throw new IOException("data follows the end of the backup. It is damaged, or several files were joined");
        }
        return null;
    }

    /** The payload of a row. */
    static byte[] payload(JsonNode row) {
        return row.has("text")
                ? row.path("text").asText().getBytes(StandardCharsets.UTF_8)
                : Base64.getDecoder().decode(row.path("base64").asText());
    }

    private static InputStream unzip(InputStream source) throws IOException {
        try {
            return new StrictGzipInputStream(source);
        } catch (EOFException | ZipException e) {
            throw new IOException("not a backup: it is no gzip file", e);
        }
    }

    private @Nullable String line() throws IOException {
        try {
            return reader.readLine();
        } catch (EOFException e) {
            throw new IOException("the backup ends too early", e);
        } catch (ZipException e) {
            throw new IOException("the backup is damaged: " + Failures.text(e), e);
        }
    }

    private String next() throws IOException {
        String line = line();
        if (line == null) {
            throw new IOException("the backup is empty");
        }
        update(line);
        return line;
    }

    private void update(String line) {
        digest.update(line.getBytes(StandardCharsets.UTF_8));
        digest.update((byte) '\n');
    }

    private static JsonNode parse(String line) throws IOException {
        try {
            return Json.read(line);
        } catch (UncheckedIOException e) {
            throw new IOException("the backup is damaged: a line is not JSON", e);
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
