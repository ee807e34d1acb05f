package dev.troupe.kubeletapi.stream;

import io.vertx.core.buffer.Buffer;

/** Finds the frames in a stream of SPDY/3.1, and writes data frames. {@code start} is the offset of a frame's header. */
final class SpdyFrames {
    static final int HEADER_BYTES = 8;

    private static final int FLAGS_OFFSET = 4;
    private static final int LENGTH_OFFSET = 5;
    private static final byte NO_FLAGS = 0;
    private static final byte FIN = 1;

    private SpdyFrames() {}

    static Buffer data(int stream, Buffer data) {
        return dataFrame(stream, NO_FLAGS, data);
    }

    /** This frame also closes the sender's side of the stream. */
    static Buffer lastData(int stream, Buffer data) {
        return dataFrame(stream, FIN, data);
    }

    private static Buffer dataFrame(int stream, byte flags, Buffer data) {
        return Buffer.buffer(HEADER_BYTES + data.length())
                .appendInt(stream)
                .appendByte(flags)
                .appendMedium(data.length())
                .appendBuffer(data);
    }

    static boolean isWhole(Buffer frames, int start) {
        int left = frames.length() - start;
        return left >= HEADER_BYTES && left >= frameBytes(frames, start);
    }

    /** The length with the header. */
    static int frameBytes(Buffer frames, int start) {
        return HEADER_BYTES + frames.getUnsignedMedium(start + LENGTH_OFFSET);
    }

    static boolean isControl(Buffer frames, int start) {
        return frames.getByte(start) < 0;
    }

    static boolean isLast(Buffer frames, int start) {
        return (frames.getByte(start + FLAGS_OFFSET) & FIN) != 0;
    }
}
