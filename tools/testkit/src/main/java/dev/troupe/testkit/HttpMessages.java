package dev.troupe.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/**
 * The JSON that nodes of other versions send and expect by HTTP: one of each message in {@code messages/http-1.json}.
 * Only add to this file.
 */
public final class HttpMessages {
    private HttpMessages() {}

    /** A sample by its name in the file. */
    public static JsonNode sample(String name) {
        try (InputStream in = Objects.requireNonNull(HttpMessages.class.getResourceAsStream("/messages/http-1.json"))) {
            JsonNode sample = Json.read(in.readAllBytes()).get(name);
            return Objects.requireNonNull(sample, name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
