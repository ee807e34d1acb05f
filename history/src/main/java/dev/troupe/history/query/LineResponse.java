package dev.troupe.history.query;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** A response with one JSON document in each line. */
public final class LineResponse {
    public static final String TYPE = "application/x-ndjson";
    private static final byte[] NEW_LINE = {'\n'};

    private LineResponse() {}

    /** Writes a response. */
    @FunctionalInterface
    public interface Writer {
        void write(OutputStream out) throws IOException;
    }

    /** Writes one line. */
    public static void line(OutputStream out, JsonNode line) {
        line(out, Json.write(line));
    }

    /** Writes a record as one line. */
    public static void line(OutputStream out, Record line) {
        try {
            line(out, Json.mapper().writeValueAsBytes(line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends the head and all lines so far. Unlike a flush, it fails if the client is gone although nothing is new. */
    public static void touch(OutputStream out) throws IOException {
        if (out instanceof StreamingResponse response) {
            response.touch();
        }
    }

    static void line(OutputStream out, byte[] line) {
        try {
            out.write(line);
            out.write(NEW_LINE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
