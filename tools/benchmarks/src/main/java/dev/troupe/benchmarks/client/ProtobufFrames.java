package dev.troupe.benchmarks.client;

import java.nio.charset.StandardCharsets;

/** Reads the name of the object in a watch event in protobuf, without decoding the rest. */
final class ProtobufFrames {
    static final String MEDIA_TYPE = "application/vnd.kubernetes.protobuf";

    private static final int MAGIC_BYTES = 4;
    private static final int TYPE_BITS = 3;
    private static final int SEVEN_BITS = 0x7f;

    private final byte[] frame;
    private int at;
    private int end;

    private ProtobufFrames(byte[] frame) {
        this.frame = frame;
        this.end = frame.length;
    }

    /** WatchEvent.object.raw is a magic number and an Unknown, whose raw starts with the object's metadata and its name. */
    static String name(byte[] frame) {
        ProtobufFrames in = new ProtobufFrames(frame);
        in.enter(2);
        in.enter(1);
        in.at += MAGIC_BYTES;
        in.enter(2);
        in.enter(1);
        in.enter(1);
        return new String(frame, in.at, in.end - in.at, StandardCharsets.UTF_8);
    }

    /** Skips the fields before this one; all of them have a length. */
    private void enter(int field) {
        while (at < end) {
            int number = number() >>> TYPE_BITS;
            int length = number();
            if (number == field) {
                end = at + length;
                return;
            }
            at += length;
        }
    }

    private int number() {
        int value = 0;
        for (int shift = 0; ; shift += Byte.SIZE - 1) {
            byte next = frame[at++];
            value |= (next & SEVEN_BITS) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }
}
