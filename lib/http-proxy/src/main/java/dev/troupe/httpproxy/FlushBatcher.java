package dev.troupe.httpproxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.HttpConnection;

/**
 * Sends small writes when the event loop has read all its ready sockets. Vert.x would flush each part of a response by itself,
 * which costs a system call, a packet and a TLS record. Netty's {@code FlushConsolidationHandler} counts flushes and not bytes, so
 * it would make each large chunk wait, and {@link MeteredBody} would pause its sender.
 */
public final class FlushBatcher extends ChannelDuplexHandler {
    /** This much is sent at once. It fills a TLS record. */
    private static final int MAX_BYTES = 16 * 1024;

    private long unflushedBytes;
    private boolean waiting;

    FlushBatcher() {}

    /** Adds one to a new connection, between its codec and TLS. Call this after {@link ConnectionMeter#notice}. */
    public static void install(HttpConnection connection) {
        ChannelPipeline pipeline = VertxInternals.channel(connection).pipeline();
        // A connection that has switched to HTTP/2 may have one already.
        if (pipeline.get(FlushBatcher.class) == null) {
            ChannelHandlerContext tls = pipeline.context(SslHandler.class);
            pipeline.addAfter((tls == null ? pipeline.firstContext() : tls).name(), null, new FlushBatcher());
        }
    }

    /** Flushes a channel without delay; on its event loop. */
    static void flushNow(Channel channel) {
        channel.flush();
        if (channel.pipeline().context(FlushBatcher.class) instanceof ChannelHandlerContext context) {
            ((FlushBatcher) context.handler()).flushIfWaiting(context);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        unflushedBytes += message instanceof ByteBuf data ? data.readableBytes() : MAX_BYTES;
        context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (unflushedBytes >= MAX_BYTES) {
            send(context);
        } else if (!waiting) {
            waiting = true;
            context.executor().execute(() -> flushIfWaiting(context));
        }
    }

    /** If the peer has ended its input, Netty closes the channel next, and asks no handler. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        flushIfWaiting(context);
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        flushIfWaiting(context);
        context.close(promise);
    }

    private void flushIfWaiting(ChannelHandlerContext context) {
        if (waiting) {
            send(context);
        }
    }

    private void send(ChannelHandlerContext context) {
        waiting = false;
        unflushedBytes = 0;
        context.flush();
    }
}
