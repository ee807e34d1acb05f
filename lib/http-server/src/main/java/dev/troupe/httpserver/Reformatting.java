package dev.troupe.httpserver;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.ObjectWriter;
import dev.troupe.api.Json;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;

/** Writes JSON in another format. It builds no tree, which for a long list would be many times as large as the text. */
final class Reformatting {
    private static final int CHUNK_BYTES = 128 * 1024;

    private Reformatting() {}

    static Body of(Body json, ObjectWriter format) {
        List<byte[]> chunks = new ArrayList<>();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonParser in = Json.mapper().createParser(stream(json.iterator()));
                JsonGenerator out = format.createGenerator(text)) {
            while (in.nextToken() != null) {
                if (text.size() >= CHUNK_BYTES) {
                    chunks.add(text.toByteArray());
                    text.reset();
                }
                out.copyCurrentEventExact(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        chunks.add(text.toByteArray());
        return Body.of(chunks);
    }

    private static InputStream stream(Iterator<byte[]> chunks) {
        return new SequenceInputStream(new Enumeration<>() {
            @Override
            public boolean hasMoreElements() {
                return chunks.hasNext();
            }

            @Override
            public InputStream nextElement() {
                return new ByteArrayInputStream(chunks.next());
            }
        });
    }
}
