package dev.troupe.apiserver.render;

import dev.troupe.httpserver.Body;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The JSON text of a list. It copies the items only when their chunk is needed.
 *
 * @param <T> the source of an item's text
 */
final class ListBody<T> implements Body {
    /** A chunk ends after the item that reaches this length. */
    private static final int CHUNK_BYTES = 128 * 1024;

    private static final byte[] ITEMS = ",\"items\":[".getBytes(StandardCharsets.UTF_8);
    private static final byte[] END = "]}".getBytes(StandardCharsets.UTF_8);

    private final byte[] head;
    private final List<T> items;
    private final Text<T> text;
    private final long length;

    /** The JSON text of items. */
    interface Text<T> {
        int length(T item);

        /** Returns the index after the last byte. */
        int copy(T item, byte[] target, int at);
    }

    /** @param withoutItems the JSON object with the other fields of the list */
    ListBody(byte[] withoutItems, List<T> items, Text<T> text) {
        this.head = new byte[withoutItems.length - 1 + ITEMS.length];
        System.arraycopy(withoutItems, 0, head, 0, withoutItems.length - 1);
        System.arraycopy(ITEMS, 0, head, withoutItems.length - 1, ITEMS.length);
        this.items = items;
        this.text = text;
        long sum = (long) head.length + END.length;
        for (int i = 0; i < items.size(); i++) {
            sum += lengthOf(i);
        }
        this.length = sum;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public Iterator<byte[]> iterator() {
        return new Chunks();
    }

    /** With the comma before it. */
    private int lengthOf(int item) {
        return text.length(items.get(item)) + (item == 0 ? 0 : 1);
    }

    private final class Chunks implements Iterator<byte[]> {
        private int next;
        private boolean ended;

        @Override
        public boolean hasNext() {
            return !ended;
        }

        @Override
        public byte[] next() {
            if (ended) {
                throw new NoSuchElementException();
            }
            int at = next == 0 ? head.length : 0;
            int size = 0;
            int end = next;
            while (end < items.size() && size < CHUNK_BYTES) {
                size += lengthOf(end++);
            }
            ended = end == items.size();
            byte[] chunk = new byte[at + size + (ended ? END.length : 0)];
            System.arraycopy(head, 0, chunk, 0, at);
            for (; next < end; next++) {
                if (next > 0) {
                    chunk[at++] = ',';
                }
                at = text.copy(items.get(next), chunk, at);
            }
            System.arraycopy(END, 0, chunk, at, chunk.length - at);
            return chunk;
        }
    }
}
