package dev.troupe.httpserver;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** The body of a response. A long one consists of chunks that are created while it is sent. */
public interface Body extends Iterable<byte[]> {
    /** A body that is in memory already. */
    static Body of(byte[] bytes) {
        return of(List.of(bytes));
    }

    /** The same, in one or more chunks. */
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
