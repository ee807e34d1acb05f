package dev.troupe.api.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes protobuf. The length before a nested message is inserted when the message is complete. */
final class ProtobufBuffer {
    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int LENGTH_DELIMITED = 2;
    private static final int TAG_TYPE_BITS = 3;
    private static final int VARINT_BITS = 7;
    private static final int LOW = 0x7f;
    private static final int MORE = 0x80;
    private static final int MAX_VARINT_BYTES = 10;

    private byte[] bytes;
    private int size;

    ProtobufBuffer(int capacity) {
        bytes = new byte[Math.max(capacity, MAX_VARINT_BYTES)];
    }

    void number(int field, long value) {
        varint((long) field << TAG_TYPE_BITS | VARINT);
        varint(value);
    }

    void real(int field, double value) {
        varint((long) field << TAG_TYPE_BITS | FIXED64);
        long bits = Double.doubleToRawLongBits(value);
        reserve(Long.BYTES);
        for (int i = 0; i < Long.BYTES; i++) {
            bytes[size++] = (byte) (bits >>> (i * Byte.SIZE));
        }
    }

    void bytes(int field, byte[] value) {
        bytes(field, value, 0, value.length);
    }

    void bytes(int field, byte[] from, int start, int length) {
        varint((long) field << TAG_TYPE_BITS | LENGTH_DELIMITED);
        varint(length);
        raw(from, start, length);
    }

    /** Adds a text in UTF-8. Most are ASCII, and need no copy in between. */
    void text(int field, char[] from, int start, int length) {
        int before = size;
        varint((long) field << TAG_TYPE_BITS | LENGTH_DELIMITED);
        varint(length);
        reserve(length);
        int all = 0;
        for (int i = 0; i < length; i++) {
            all |= from[start + i];
            bytes[size + i] = (byte) from[start + i];
        }
        size += length;
        if (all > LOW) {
            size = before;
            bytes(field, new String(from, start, length).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Adds a nested message that was written separately. */
    void message(int field, ProtobufBuffer message) {
        bytes(field, message.bytes, 0, message.size);
    }

    /** Starts a nested message; {@link #close} ends it. */
    int open(int field) {
        varint((long) field << TAG_TYPE_BITS | LENGTH_DELIMITED);
        reserve(1);
        return ++size;
    }

    /**
     * @param start the result of {@link #open}
     */
    void close(int start) {
        close(start, 0);
    }

    /** @param following the bytes of the message that come after this buffer */
    void close(int start, long following) {
        int length = size - start;
        if (length + following > LOW) {
            // One byte was reserved for the length; if it needs more, the message is moved.
            int more = lengthOf(length + following) - 1;
            reserve(more);
            System.arraycopy(bytes, start, bytes, start + more, length);
            size = start - 1;
            varint(length + following);
            size += length;
        } else {
            bytes[start - 1] = (byte) (length + following);
        }
    }

    void raw(byte[] from, int start, int length) {
        reserve(length);
        System.arraycopy(from, start, bytes, size, length);
        size += length;
    }

    int size() {
        return size;
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    private static int lengthOf(long value) {
        int length = 1;
        for (long rest = value >>> VARINT_BITS; rest != 0; rest >>>= VARINT_BITS) {
            length++;
        }
        return length;
    }

    private void varint(long value) {
        reserve(MAX_VARINT_BYTES);
        long rest = value;
        while ((rest & ~LOW) != 0) {
            bytes[size++] = (byte) (rest & LOW | MORE);
            rest >>>= VARINT_BITS;
        }
        bytes[size++] = (byte) rest;
    }

    private void reserve(int more) {
        if (bytes.length - size < more) {
            bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, size + more));
        }
    }
}
