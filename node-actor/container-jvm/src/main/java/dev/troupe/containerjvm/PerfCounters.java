package dev.troupe.containerjvm;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The content of HotSpot's file of performance counters, {@code hsperfdata}, which {@code jstat} reads too. A container can write anything
 * into it, so what does not fit the format ends the parsing, and numbers are kept in a range whose sums cannot overflow.
 */
record PerfCounters(Map<String, Long> numbers, Map<String, String> texts) {
    /** HotSpot's default is 64 KiB at most. */
    static final int MAX_BYTES = 256 << 10;

    private static final long MAX_NUMBER = 1L << 56;
    private static final int MAX_TEXT_BYTES = 128;

    // The file's header.
    static final int MAGIC = 0xcafec0c0;
    private static final int ORDER_AT = 4;
    private static final int MAJOR_VERSION_AT = 5;
    private static final int ACCESSIBLE_AT = 7;
    private static final int FIRST_ENTRY_AT = 24;
    private static final int HEADER_BYTES = 32;

    // The header of each entry, which begins with its length.
    private static final int NAME_AT = 4;
    private static final int VECTOR_LENGTH_AT = 8;
    private static final int TYPE_AT = 12;
    private static final int DATA_AT = 16;
    private static final int ENTRY_HEADER_BYTES = 20;

    /** Empty if it is no such file, or if its JVM is still starting. */
    static Optional<PerfCounters> parse(byte[] content) {
        ByteBuffer file = ByteBuffer.wrap(content);
        if (content.length < HEADER_BYTES
                || file.getInt(0) != MAGIC
                || content[MAJOR_VERSION_AT] != 2
                || content[ACCESSIBLE_AT] == 0) {
            return Optional.empty();
        }
        ByteOrder order = content[ORDER_AT] == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        PerfCounters counters = new PerfCounters(new HashMap<>(), new HashMap<>());
        int at = file.order(order).getInt(FIRST_ENTRY_AT);
        while (at >= HEADER_BYTES && at <= content.length - ENTRY_HEADER_BYTES) {
            int length = file.getInt(at);
            if (length < ENTRY_HEADER_BYTES || length > content.length - at) {
                break;
            }
            counters.add(file.slice(at, length).order(order));
            at += length;
        }
        return Optional.of(counters);
    }

    private void add(ByteBuffer entry) {
        String name = text(entry, entry.getInt(NAME_AT));
        int data = entry.getInt(DATA_AT);
        boolean isVector = entry.getInt(VECTOR_LENGTH_AT) != 0;
        if (entry.get(TYPE_AT) == 'B' && isVector) {
            texts.put(name, text(entry, data));
        } else if (entry.get(TYPE_AT) == 'J' && !isVector && data >= 0 && data <= entry.limit() - Long.BYTES) {
            numbers.put(name, Math.clamp(entry.getLong(data), 0, MAX_NUMBER));
        }
    }

    private static String text(ByteBuffer entry, int from) {
        StringBuilder text = new StringBuilder();
        for (int at = from;
                at >= 0 && at < entry.limit() && entry.get(at) != 0 && text.length() < MAX_TEXT_BYTES;
                at++) {
            text.append((char) entry.get(at));
        }
        return text.toString();
    }

    /** 0 if the JVM has no such counter. */
    long number(String name) {
        return numbers.getOrDefault(name, 0L);
    }
}
