package dev.troupe.httpproxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2ConnectionAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Charges the streams of HTTP/2. Their windows hold back the sender, so the socket is always read. */
final class Http2Meter extends Http2FrameListenerDecorator implements ConnectionMeter.Protocol {
    private static final int CODEC_BYTES = 12 * 1024;
    private static final int MAX_UNWANTED_BYTES = 1024 * 1024;

    private final ConnectionMeter connection;
    private final ChannelHandlerContext vertx;
    private final Http2ConnectionHandler codec;
    private final Map<Integer, RequestAccount> streams = new HashMap<>();

    /** Whether a body of HTTP/1.1 is still arriving, which no reset can stop. */
    private boolean switching;

    /** What has arrived of that body after its response. */
    private long unwantedBytes;

    Http2Meter(ConnectionMeter connection, ChannelHandlerContext vertx) {
        super(((Http2ConnectionHandler) vertx.handler()).decoder().frameListener());
        this.connection = connection;
        this.vertx = vertx;
        this.codec = (Http2ConnectionHandler) vertx.handler();
        codec.decoder().frameListener(this);
        // The body of a request that has switched from HTTP/1.1 bypasses the decoder, and has no window.
        vertx.pipeline().addBefore(vertx.name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof Http2DataFrame frame) {
                    switching = !frame.isEndStream();
                    arrived(1, frame.content());
                    if (codec.connection().stream(1) == null) {
                        unwantedBytes += frame.content().readableBytes();
                        if (unwantedBytes > MAX_UNWANTED_BYTES) {
                            connection.abort();
                        }
                    }
                }
                context.fireChannelRead(message);
            }
        });
        codec.connection().addListener(new Http2ConnectionAdapter() {
            @Override
            public void onStreamClosed(Http2Stream stream) {
                if (streams.remove(stream.id()) instanceof RequestAccount account
                        && codec.connection().isServer()) {
                    account.end();
                }
                if (streams.isEmpty()) {
                    connection.share.assign(MemoryBudget.NO_SITE, connection.share.client());
                }
            }
        });
    }

    @Override
    public @Nullable RequestAccount account(HttpServerRequest request) {
        return account((int) request.streamId());
    }

    private @Nullable RequestAccount account(int id) {
        return codec.connection().isServer() && codec.connection().stream(id) != null
                ? streams.computeIfAbsent(id, _ -> new RequestAccount(connection, () -> evict(id)))
                : streams.get(id);
    }

    /** A stream has no number before its head is sent. */
    @Override
    public void serve(RequestAccount account, HttpClientRequest request) {

        request.response().onSuccess(response -> {
            if (codec.connection().stream((int) request.streamId()) != null) {
                streams.put((int) request.streamId(), account);
                account.addHead(response.headers().size(), RequestAccount.length(response.headers()));
            }
        });
    }

    /** Netty keeps a stream until its reset has been sent. */
    private void evict(int id) {
        codec.resetStream(vertx, id, Http2Error.ENHANCE_YOUR_CALM.code(), vertx.newPromise());
        FlushBatcher.flushNow(vertx.channel());
        if (streams.containsKey(id) || switching) {
            connection.abort();
        }
    }

    /** Streams to a backend that reads nothing cannot be reset, and so outlive their requests. */
    @Override
    public long bytes() {
        boolean stuck = !codec.connection().isServer() && connection.unsentBytes() > 0;
        return CODEC_BYTES
                + (stuck ? 2L * MeteredBody.MAX_BYTES * codec.connection().numActiveStreams() : 0);
    }

    @Override
    public long blockedBytes() {
        return 0;
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean last)
            throws Http2Exception {
        arrived(id, data);
        return super.onDataRead(context, id, data, padding, last);
    }

    private void arrived(int id, ByteBuf data) {
        connection.decoded(data.readableBytes(), false);
        if (streams.get(id) instanceof RequestAccount account) {
            (codec.connection().isServer() ? account.upload : account.download).arrived(data.readableBytes());
        }
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int id,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last)
            throws Http2Exception {
        connection.decoded(0, false);
        if (account(id) instanceof RequestAccount account) {
            account.addHead(headers.size(), RequestAccount.length(headers));
        }
        super.onHeadersRead(context, id, headers, dependency, weight, exclusive, padding, last);
    }
}
