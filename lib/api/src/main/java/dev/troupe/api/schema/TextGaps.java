package dev.troupe.api.schema;

/** The {@link EmptyParts} that the JSON text of one object lacks, and their places. With them, a copy needs no parser. */
public final class TextGaps {
    /** The gaps of a text that lacks nothing. */
    public static final TextGaps NONE = new TextGaps(new int[0], new byte[0][]);

    private final int[] offsets;
    private final byte[][] texts;
    private final int length;

    /** @param offsets ascending; where in the object's text each of {@code texts} belongs */
    TextGaps(int[] offsets, byte[][] texts) {
        this.offsets = offsets;
        this.texts = texts;
        int sum = 0;
        for (byte[] text : texts) {
            sum += text.length;
        }
        this.length = sum;
    }

    /** The number of bytes that are missing. */
    public int length() {
        return length;
    }

    /**
     * Copies the rest of the text with the missing parts.
     *
     * @param from an index in {@code json} before the first gap
     * @param at the index of the first byte in {@code target}
     * @return the index after the last byte
     */
    public int copy(byte[] json, int from, byte[] target, int at) {
        int read = from;
        int written = at;
        for (int i = 0; i < offsets.length; i++) {
            System.arraycopy(json, read, target, written, offsets[i] - read);
            written += offsets[i] - read;
            read = offsets[i];
            System.arraycopy(texts[i], 0, target, written, texts[i].length);
            written += texts[i].length;
        }
        System.arraycopy(json, read, target, written, json.length - read);
        return written + json.length - read;
    }

    /** The text with the missing parts; the same array if it lacks nothing. */
    public byte[] filled(byte[] json) {
        if (length == 0) {
            return json;
        }
        byte[] filled = new byte[json.length + length];
        copy(json, 0, filled, 0);
        return filled;
    }
}
