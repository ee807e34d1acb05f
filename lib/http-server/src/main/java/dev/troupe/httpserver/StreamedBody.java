package dev.troupe.httpserver;

import java.util.Iterator;

/** A body whose chunks are created when they are asked for. */
record StreamedBody(Iterable<byte[]> chunks, long length, long held) implements Body {
    /** One more chunk, and then a body. */
    static Body after(byte[] first, Body rest) {
        Iterable<byte[]> chunks = () -> new Iterator<>() {
            private final Iterator<byte[]> others = rest.iterator();
            private boolean begun;

            @Override
            public boolean hasNext() {
                return !begun || others.hasNext();
            }

            @Override
            public byte[] next() {
                byte[] chunk = begun ? others.next() : first;
                begun = true;
                return chunk;
            }
        };
        return new StreamedBody(chunks, first.length + rest.length(), first.length + rest.held());
    }

    @Override
    public Iterator<byte[]> iterator() {
        return chunks.iterator();
    }
}
