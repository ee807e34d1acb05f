package dev.troupe.kubeletapi.stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyGoAwayFrame;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The client side of SPDY/3.1 as container runtimes use it: streams with headers, without flow control per stream. All
 * calls must come on the connection's event loop.
 *
 * <p>Netty's codec gets only whole control frames. With data frames, its buffer would keep all output until a read happened to end with a
 * frame, which takes up to hundreds of megabytes if the client is slow.
 */
final class SpdyClient {
    /** Receives events from the other side. */
    interface Listener {
        /** The other side has accepted the stream. */
        void accepted(int stream);

        /** Gets a whole frame's data, because a runtime sends the result of a command in one. */
        void received(int stream, Buffer data);

        /** The other side has closed the stream. */
        void ended(int stream);

        /** The other side wants to close the connection. */
        void leaving();
    }

    private final EmbeddedChannel codec = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    private final Consumer<Buffer> socket;
    private final Listener listener;
    private int nextStream = 1;
    private Buffer partialFrame = Buffer.buffer();

    SpdyClient(Consumer<Buffer> socket, Listener listener) {
        this.socket = socket;
        this.listener = listener;
    }

    /** Opens a stream and returns its number. */
    int open(Map<String, String> headers) {
        int stream = nextStream;
        nextStream += 2;
        DefaultSpdySynStreamFrame frame = new DefaultSpdySynStreamFrame(stream, 0, (byte) 0);
        headers.forEach((name, value) -> frame.headers().set(name, value));
        send(frame);
        return stream;
    }

    /** @param data less than the 16 MiB that a frame can have */
    void send(int stream, Buffer data) {
        if (data.length() > 0) {
            socket.accept(SpdyFrames.data(stream, data));
        }
    }

    /** Closes this side of a stream. */
    void end(int stream) {
        socket.accept(SpdyFrames.lastData(stream, Buffer.buffer()));
    }

    private void send(Object frame) {
        codec.writeOutbound(frame);
        for (ByteBuf out = codec.readOutbound(); out != null; out = codec.readOutbound()) {
            socket.accept(Buffer.buffer(ByteBufUtil.getBytes(out)));
            out.release();
        }
    }

    /**
     * Processes received bytes.
     *
     * @throws RuntimeException if they are not SPDY
     */
    void receive(Buffer bytes) {
        Buffer frames = partialFrame.appendBuffer(bytes);
        int start = 0;
        while (codec.isOpen() && SpdyFrames.isWhole(frames, start)) {
            Buffer frame = frames.slice(start, start + SpdyFrames.frameBytes(frames, start));
            start += frame.length();
            if (SpdyFrames.isControl(frame, 0)) {
                receiveControl(frame);
            } else {
                receiveData(frame);
            }
        }
        if (start > 0) {
            partialFrame = frames.getBuffer(start, frames.length());
        }
    }

    private void receiveData(Buffer frame) {
        int stream = frame.getInt(0);
        if (frame.length() > SpdyFrames.HEADER_BYTES) {
            listener.received(stream, frame.slice(SpdyFrames.HEADER_BYTES, frame.length()));
        }
        if (SpdyFrames.isLast(frame, 0)) {
            listener.ended(stream);
        }
    }

    private void receiveControl(Buffer bytes) {
        codec.writeInbound(Unpooled.wrappedBuffer(bytes.getBytes()));
        for (Object frame = codec.readInbound(); frame != null; frame = codec.readInbound()) {
            try {
                take(frame);
            } finally {
                ReferenceCountUtil.release(frame);
            }
        }
    }

    private void take(Object frame) {
        switch (frame) {
            case SpdySynReplyFrame reply -> listener.accepted(reply.streamId());
            case SpdyRstStreamFrame reset -> listener.ended(reset.streamId());
            case SpdyPingFrame ping -> {
                if (ping.id() % 2 == 0) {
                    send(ping);
                }
            }
            case SpdyGoAwayFrame goAway -> listener.leaving();
            default -> {
                // Settings and window updates need no reaction.
            }
        }
    }

    /** Releases the codec's memory. */
    void close() {
        codec.finishAndReleaseAll();
    }
}
