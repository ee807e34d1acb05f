package dev.troupe.apiserver.http;

import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;

/** The body of a response. A long one consists of chunks that are created while it is sent. */
public interface Body extends Iterable<byte[]> {
    /** A body that is in memory already. */
    static Body of(byte[] bytes) {
        return new Body() {
            @Override
            public long length() {
                return bytes.length;
            }

            @Override
            public Iterator<byte[]> iterator() {
                return List.of(bytes).iterator();
            }

            @Override
            public byte[] bytes() {
                return bytes;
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
