package dev.troupe.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The file with the keys of a backup's Secrets: one JSON object in each line, with the key's id and the key. */
public final class SecretKeysFile {
    private SecretKeysFile() {}

    /** The usual place: beside the backup. */
    public static Path of(Path backup) {
        return backup.resolveSibling(backup.getFileName() + ".keys");
    }

    /** @throws IOException if the file cannot be read, or is no such file */
    public static Map<String, byte[]> read(Path file) throws IOException {
        Map<String, byte[]> keys = new LinkedHashMap<>();
        try {
            for (String line :
                    TextFile.read(file).lines().filter(text -> !text.isBlank()).toList()) {
                JsonNode key = Json.read(line);
                keys.put(Json.text(key, "id"), key.path("key").binaryValue());
            }
        } catch (UncheckedIOException e) {
            throw new IOException(file + " is not a file with keys that troupe backup wrote", e);
        }
        return keys;
    }
}
