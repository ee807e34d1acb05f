package dev.troupe.apiserver.node;

import dev.troupe.apiserver.FakeRuntime;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdyGoAwayFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * A streaming server that uses SPDY as a container runtime does. It echoes stdin on stdout, and a port's data on the
 * same stream; the end of the input ends the command or the port.
 */
public final class SpdyRuntime implements AutoCloseable {
    static final String SUCCESS = "{\"metadata\":{},\"status\":\"Success\"}";

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    public final BlockingQueue<String> heads = new LinkedBlockingQueue<>();
    public final BlockingQueue<String> resizes = new LinkedBlockingQueue<>();
    /** For each connection that a client has ended, how many of its streams the client had ended before. */
    final BlockingQueue<Integer> disconnections = new LinkedBlockingQueue<>();
    /** The output of a command that ends by itself; if empty, it runs until the end of its input. */
    public volatile String output = "";

    /** As a runtime that has given up waiting for the streams. */
    volatile boolean ignoresStreams;

    public SpdyRuntime() throws IOException {
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = listener.accept();
                Thread.ofVirtual().start(() -> serve(socket));
            }
        } catch (IOException e) {
            // Closed by the test.
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            InputStream in = socket.getInputStream();
            OutputStream out = socket.getOutputStream();
            heads.add(FakeRuntime.head(in));
            out.write("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            EmbeddedChannel codec = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1));
            Map<String, Integer> streams = new HashMap<>();
            byte[] buffer = new byte[100_000];
            int endedStreams = 0;
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                codec.writeInbound(Unpooled.copiedBuffer(buffer, 0, n));
                for (Object frame = codec.readInbound(); frame != null; frame = codec.readInbound()) {
                    take(frame, streams, codec);
                    if (frame instanceof SpdyDataFrame data && data.isLast()) {
                        endedStreams++;
                    }
                }
                for (ByteBuf sent = codec.readOutbound(); sent != null; sent = codec.readOutbound()) {
                    out.write(ByteBufUtil.getBytes(sent));
                }
            }
            disconnections.add(endedStreams);
        } catch (IOException e) {
            // The other side has disconnected.
        }
    }

    private void take(Object frame, Map<String, Integer> streams, EmbeddedChannel codec) {
        if (ignoresStreams) {
            return;
        }
        if (frame instanceof SpdySynStreamFrame opened) {
            streams.put(
                    opened.headers().getAsString("streamtype")
                            + opened.headers().getAsString("port"),
                    opened.streamId());
            codec.writeOutbound(new DefaultSpdySynReplyFrame(opened.streamId()));
            if (!output.isEmpty() && Integer.valueOf(opened.streamId()).equals(streams.get("stdoutnull"))) {
                codec.writeOutbound(data(opened.streamId(), output));
                end(streams, codec);
            }
        } else if (frame instanceof SpdyDataFrame data) {
            if (Integer.valueOf(data.streamId()).equals(streams.get("resizenull"))) {
                resizes.add(data.content().toString(StandardCharsets.UTF_8));
                return;
            }
            int back = streams.getOrDefault("stdoutnull", data.streamId());
            codec.writeOutbound(new DefaultSpdyDataFrame(back, data.content().retain()));
            if (data.isLast() && streams.containsKey("errornull")) {
                end(streams, codec);
            } else if (data.isLast()) {
                int errorsOfPort = data.streamId() - 2;
                codec.writeOutbound(
                        data(data.streamId(), "").setLast(true),
                        data(errorsOfPort, "").setLast(true));
            }
        }
    }

    private static void end(Map<String, Integer> streams, EmbeddedChannel codec) {
        codec.writeOutbound(
                data(Objects.requireNonNull(streams.get("errornull")), SUCCESS), new DefaultSpdyGoAwayFrame(0));
    }

    private static DefaultSpdyDataFrame data(int stream, String text) {
        return new DefaultSpdyDataFrame(stream, Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
    }

    public URI uri(String path) {
        return URI.create("http://127.0.0.1:" + listener.getLocalPort() + path);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
