package dev.troupe.kubeletapi.stream;

import static dev.troupe.kubeletapi.stream.SpdyFrames.HEADER_BYTES;
import static dev.troupe.kubeletapi.stream.SpdyFrames.frameBytes;
import static dev.troupe.kubeletapi.stream.SpdyFrames.isControl;
import static dev.troupe.kubeletapi.stream.SpdyFrames.isLast;
import static dev.troupe.kubeletapi.stream.SpdyFrames.isWhole;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the SPDY of exec or attach through, and makes sure that the client gets a result. kubectl takes a connection that just
 * ends for a success, so a failure is sent in the runtime's place. That needs the number of the stream for errors, and a client
 * that has got only whole frames.
 */
final class SpdyCommand implements StreamRelay.Protocol {
    private static final Logger LOG = LoggerFactory.getLogger(SpdyCommand.class);

    /** Clients open their streams before they send anything else. */
    private static final int MAX_OPENING_BYTES = 16 * 1024;

    private static final int TYPE_OFFSET = 2;
    private static final int RST_STREAM = 3;
    private static final int GOAWAY = 7;

    private enum State {
        /** The client has not opened its stream for errors. */
        OPENING,
        AWAITED,
        /** The client has its result, or its data cannot be understood. */
        SETTLED
    }

    private final NetSocket client;
    private final NetSocket backend;
    private final boolean endsWithStatus;
    private final EmbeddedChannel opening = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
    private State state = State.OPENING;
    private int openingBytes;
    private int errorStream;
    private Buffer partialFrame = Buffer.buffer();

    /** @param endsWithStatus whether the protocol also reports a success; older ones just close the stream for errors */
    SpdyCommand(NetSocket client, NetSocket backend, boolean endsWithStatus) {
        this.client = client;
        this.backend = backend;
        this.endsWithStatus = endsWithStatus;
    }

    @Override
    public void fromClient(Buffer bytes) {
        if (state == State.OPENING) {
            readOpening(bytes);
        }
        backend.write(bytes);
    }

    private void readOpening(Buffer bytes) {
        try {
            findErrorStream(bytes);
        } catch (RuntimeException e) {
            LOG.debug("a client does not speak SPDY", e);
            state = State.SETTLED;
        }
        openingBytes += bytes.length();
        if (state == State.OPENING && openingBytes > MAX_OPENING_BYTES) {
            state = State.SETTLED;
        }
    }

    private void findErrorStream(Buffer bytes) {
        opening.writeInbound(Unpooled.wrappedBuffer(bytes.getBytes()));
        for (Object frame = opening.readInbound(); frame != null; frame = opening.readInbound()) {
            if (frame instanceof SpdySynStreamFrame opened
                    && Channels.ERROR_TYPE.equals(opened.headers().getAsString(Channels.TYPE))) {
                errorStream = opened.streamId();
                state = State.AWAITED;
            }
            ReferenceCountUtil.release(frame);
        }
    }

    @Override
    public void fromBackend(Buffer bytes) {
        if (state != State.AWAITED) {
            client.write(bytes);
            return;
        }
        Buffer frames = partialFrame.appendBuffer(bytes);
        int start = 0;
        while (isWhole(frames, start) && !concernsResult(frames, start)) {
            start += frameBytes(frames, start);
        }
        if (start > 0) {
            client.write(frames.slice(0, start));
            partialFrame = frames.getBuffer(start, frames.length());
        }
        if (isWhole(partialFrame, 0)) {
            settle(partialFrame);
        }
    }

    /** @param frames begin with the result, or with the end of the stream for errors */
    private void settle(Buffer frames) {
        boolean isResult = !isControl(frames, 0) && frameBytes(frames, 0) > HEADER_BYTES;
        if (endsWithStatus && !isResult) {
            failIfIncomplete(Channels.NO_RESULT);
        }
        state = State.SETTLED;
        client.write(frames);
    }

    @Override
    public void failIfIncomplete(String why) {
        if (state == State.AWAITED) {
            state = State.SETTLED;
            byte[] failure = Channels.failure(why, endsWithStatus);
            client.write(SpdyFrames.lastData(errorStream, Buffer.buffer(failure)));
        }
    }

    @Override
    public void release() {
        state = State.SETTLED;
        opening.close();
        opening.releaseInbound();
    }

    private boolean concernsResult(Buffer frames, int start) {
        if (isControl(frames, start)) {
            int type = frames.getUnsignedShort(start + TYPE_OFFSET);
            return type == GOAWAY || (type == RST_STREAM && frames.getInt(start + HEADER_BYTES) == errorStream);
        }
        boolean hasData = frameBytes(frames, start) > HEADER_BYTES;
        return frames.getInt(start) == errorStream && (hasData || isLast(frames, start));
    }
}
