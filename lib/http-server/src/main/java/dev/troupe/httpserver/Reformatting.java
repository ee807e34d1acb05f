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
import java.util.Enumeration;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** Writes JSON in another format. It builds no tree, which for a long list would be many times as large as the text. */
final class Reformatting {
    private static final int CHUNK_BYTES = 128 * 1024;

    private Reformatting() {}

    static Body of(Body json, ObjectWriter format) {
        return Body.measured(() -> new Chunks(json, format), json);
    }

    /** Reads as much of the JSON as the next chunk needs. It has only memory, so nobody need close it. */
    private static final class Chunks implements Iterator<byte[]> {
        private final ByteArrayOutputStream text = new ByteArrayOutputStream();
        private final JsonParser in;
        private final JsonGenerator out;

        Chunks(Body json, ObjectWriter format) {
            try {
                in = Json.mapper().createParser(stream(json.iterator()));
                out = format.createGenerator(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public boolean hasNext() {
            return !out.isClosed();
        }

        @Override
        public byte[] next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            text.reset();
            try {
                while (hasNext() && text.size() < CHUNK_BYTES) {
                    if (in.nextToken() == null) {
                        in.close();
                        out.close();
                    } else {
                        out.copyCurrentEventExact(in);
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return text.toByteArray();
        }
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
