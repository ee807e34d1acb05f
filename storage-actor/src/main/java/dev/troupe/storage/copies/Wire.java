package dev.troupe.storage.copies;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.BitSet;

/**
 * The messages of a transfer. The receiver asks for an {@link Offer}. Then it sends its own checksums of the offered blocks, and gets
 * those that differ. The first byte of a request tells which of the two it is.
 */
final class Wire {
    static final byte OFFER = 1;
    static final byte BLOCKS = 2;
    static final int BLOCKS_AT_ONCE = 64;

    /** What the answer has for each block. Data is followed by its checksum and its bytes. */
    static final byte SAME = 0;

    static final byte ZEROS = 1;
    static final byte DATA = 2;

    /** For a receiver that has no complete version. */
    static final long NO_BASE = -1;

    private Wire() {}

    /**
     * @param attempt stays the same while the receiver waits for this offer
     * @param base the version that the receiver has
     * @param isLast whether the volume must be closed and unused
     */
    record Question(long attempt, long base, boolean isLast) {
        byte[] bytes() {
            return ByteBuffer.allocate(2 + 2 * Long.BYTES)
                    .put(OFFER)
                    .putLong(attempt)
                    .putLong(base)
                    .put((byte) (isLast ? 1 : 0))
                    .array();
        }

        static Question of(ByteBuffer rest) {
            return new Question(rest.getLong(), rest.getLong(), rest.get() == 1);
        }
    }

    /**
     * An empty answer says that the offer is not ready yet.
     *
     * @param isDelta whether the blocks are those that differ from the base. Otherwise they are all that have data
     */
    record Offer(long version, long length, boolean isDelta, BitSet blocks) {
        /** The blocks are ranges. */
        byte[] bytes() {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            out.writeBytes(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                    .putLong(version)
                    .putLong(length)
                    .put((byte) (isDelta ? 1 : 0))
                    .array());
            for (int start = blocks.nextSetBit(0); start >= 0; ) {
                int end = blocks.nextClearBit(start);
                out.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES)
                        .putInt(start)
                        .putInt(end)
                        .array());
                start = blocks.nextSetBit(end);
            }
            return out.toByteArray();
        }

        static Offer of(byte[] bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            Offer offer = new Offer(in.getLong(), in.getLong(), in.get() == 1, new BitSet());
            while (in.hasRemaining()) {
                offer.blocks.set(in.getInt(), in.getInt());
            }
            return offer;
        }
    }
}
