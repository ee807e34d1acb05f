package dev.troupe.apiserver.watch;

import dev.troupe.api.codec.ProtobufEncoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.nio.charset.StandardCharsets;

/** The encoding of watch events. */
enum WatchFormat {
    /** One event per line. */
    JSON("application/json") {
        @Override
        void append(Buffer out, String type, byte[] object) {
            out.appendBytes(TYPE)
                    .appendBytes(type.getBytes(StandardCharsets.US_ASCII))
                    .appendBytes(OBJECT)
                    .appendBytes(object)
                    .appendBytes(END);
        }

        @Override
        void send(ServerWebSocket to, String type, byte[] object) {
            Buffer line = Buffer.buffer();
            append(line, type, object);
            to.writeTextMessage(line.toString(StandardCharsets.UTF_8));
        }
    },
    /** Each event after its length. */
    PROTOBUF(ProtobufEncoder.MEDIA_TYPE + ";stream=watch") {
        @Override
        void append(Buffer out, String type, byte[] object) {
            out.appendBytes(ProtobufEncoder.event(type, object));
        }

        @Override
        byte[] encode(byte[] json) {
            return ENCODINGS.encode(json);
        }

        @Override
        void send(ServerWebSocket to, String type, byte[] object) {
            Buffer event = Buffer.buffer();
            append(event, type, object);
            // A message has its own length.
            to.writeBinaryMessage(event.slice(Integer.BYTES, event.length()));
        }
    };

    private static final byte[] TYPE = "{\"type\":\"".getBytes(StandardCharsets.UTF_8);
    private static final byte[] OBJECT = "\",\"object\":".getBytes(StandardCharsets.UTF_8);
    private static final byte[] END = "}\n".getBytes(StandardCharsets.UTF_8);
    private static final SharedEncodings ENCODINGS = new SharedEncodings();

    private final String contentType;

    WatchFormat(String contentType) {
        this.contentType = contentType;
    }

    String contentType() {
        return contentType;
    }

    /** Converts an object to this format; may run on any thread. */
    byte[] encode(byte[] json) {
        return json;
    }

    /** @param object the result of {@link #encode} */
    abstract void append(Buffer out, String type, byte[] object);

    /**
     * Sends an event as one message.
     *
     * @param object the result of {@link #encode}
     */
    abstract void send(ServerWebSocket to, String type, byte[] object);
}
