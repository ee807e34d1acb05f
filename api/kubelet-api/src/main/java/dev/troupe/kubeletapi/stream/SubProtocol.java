package dev.troupe.kubeletapi.stream;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.ServerWebSocket;
import java.util.Base64;
import java.util.List;

/** Kubernetes' protocols over WebSocket. In most of them, messages start with the channel's number. */
enum SubProtocol {
    V5("v5.channel.k8s.io", false),
    V4("v4.channel.k8s.io", false),
    V4_BASE64("v4.base64.channel.k8s.io", true),
    CHANNEL("channel.k8s.io", false),
    CHANNEL_BASE64("base64.channel.k8s.io", true),
    /** SPDY within WebSocket messages. */
    TUNNEL("SPDY/3.1+portforward.k8s.io", false),
    BINARY("binary.k8s.io", false),
    BINARY_BASE64("base64.binary.k8s.io", true),
    UNNAMED("", false);

    static final List<SubProtocol> COMMANDS = List.of(V5, V4, V4_BASE64, CHANNEL, CHANNEL_BASE64, UNNAMED);
    static final List<SubProtocol> PORTS = List.of(TUNNEL, V4, V4_BASE64, UNNAMED);
    static final List<SubProtocol> LOGS = List.of(BINARY, BINARY_BASE64, UNNAMED);

    private final String text;
    private final boolean base64;

    SubProtocol(String text, boolean base64) {
        this.text = text;
        this.base64 = base64;
    }

    /** The name in headers. */
    String text() {
        return text;
    }

    /**
     * Whether the result of a command is sent as a Status object; older protocols send a sentence, and only after a
     * failure.
     */
    boolean endsWithStatus() {
        return this == V5 || this == V4 || this == V4_BASE64;
    }

    /** Whether clients can close a single channel. */
    boolean closesChannels() {
        return this == V5;
    }

    /** Sends a message without a channel. */
    void send(ServerWebSocket to, byte[] data) {
        if (base64) {
            to.writeTextMessage(Base64.getEncoder().encodeToString(data));
        } else {
            to.writeBinaryMessage(Buffer.buffer(data));
        }
    }

    /** Sends a message on a channel. */
    void send(ServerWebSocket to, int channel, Buffer data) {
        if (base64) {
            to.writeTextMessage((char) ('0' + channel) + Base64.getEncoder().encodeToString(data.getBytes()));
        } else {
            to.writeBinaryMessage(
                    Buffer.buffer(data.length() + 1).appendByte((byte) channel).appendBuffer(data));
        }
    }

    /** The channel of a message, which must not be empty. */
    int channel(Buffer message) {
        return base64 ? message.getByte(0) - '0' : message.getUnsignedByte(0);
    }

    /**
     * The content after the channel's number.
     *
     * @throws IllegalArgumentException if it must be base64 and is not
     */
    Buffer content(Buffer message) {
        Buffer content = message.slice(1, message.length());
        return base64 ? Buffer.buffer(Base64.getDecoder().decode(content.getBytes())) : content;
    }
}
