package dev.troupe.logarchive;

import dev.troupe.protocol.node.LogSearch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.concurrent.SubmissionPublisher;

/** Sends the lines of a search in chunks, and blocks while the receiver does not take them. */
final class SearchOutput {
    private static final int CHUNK_BYTES = 32 << 10;

    private final SubmissionPublisher<ByteBuffer> chunks;
    private final ByteArrayOutputStream chunk = new ByteArrayOutputStream();
    private long sentAt = System.nanoTime();

    SearchOutput(SubmissionPublisher<ByteBuffer> chunks) {
        this.chunks = chunks;
    }

    void line(byte[] line) {
        chunk.writeBytes(line);
        chunk.write('\n');
        if (chunk.size() >= CHUNK_BYTES) {
            flush();
        }
    }

    /** Shows that the search goes on, if nothing was sent for a while. */
    void pulse() {
        if (System.nanoTime() - sentAt > LogSearch.PULSE.toNanos()) {
            chunk.write('\n');
            flush();
        }
    }

    /** @throws CancellationException if the receiver is gone */
    void flush() {
        if (!chunks.hasSubscribers()) {
            throw new CancellationException("the client has disconnected");
        }
        chunks.submit(ByteBuffer.wrap(chunk.toByteArray()));
        chunk.reset();
        sentAt = System.nanoTime();
    }
}
