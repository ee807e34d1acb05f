package dev.troupe.httpserver;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The body of a response. A long one consists of chunks that are created while it is sent. */
public interface Body extends Iterable<byte[]> {
    /** Up to this length, keeping what was created is better than creating it again. Enough for a page of 500 pods. */
    int KEPT_BYTES = 4 << 20;

    /** A body that is in memory already. */
    static Body of(byte[] bytes) {
        return of(List.of(bytes));
    }

    /** Returns a body that consists of these chunks. */
    static Body of(List<byte[]> chunks) {
        return new Body() {
            @Override
            public long length() {
                long length = 0;
                for (byte[] chunk : chunks) {
                    length += chunk.length;
                }
                return length;
            }

            @Override
            public Iterator<byte[]> iterator() {
                return chunks.iterator();
            }

            @Override
            public byte[] bytes() {
                return chunks.size() == 1 ? chunks.getFirst() : Body.super.bytes();
            }
        };
    }

    /**
     * A body whose chunks take time to create. They are created now for their length, and unless they are few, once more while they
     * are sent. Blocks for long ones.
     *
     * @param chunks the same each time; at least one
     * @param source the body from which they are created
     */
    static Body measured(Iterable<byte[]> chunks, Body source) {
        List<byte[]> kept = new ArrayList<>();
        long length = 0;
        for (byte[] chunk : chunks) {
            length += chunk.length;
            if (length <= KEPT_BYTES) {
                kept.add(chunk);
            } else {
                // Virtual threads are not preempted.
                Thread.yield();
            }
        }
        return length <= KEPT_BYTES ? of(kept) : new StreamedBody(chunks, length, source.held());
    }

    /** The memory that it takes until it is sent, in bytes. */
    default long held() {
        return length();
    }

    /** The number of bytes in all chunks. */
    long length();

    /** The chunks from the beginning; there is at least one. */
    @Override
    Iterator<byte[]> iterator();

    /** All chunks in one array. */
    default byte[] bytes() {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(length()));
        forEach(all::put);
        return all.array();
    }
}
