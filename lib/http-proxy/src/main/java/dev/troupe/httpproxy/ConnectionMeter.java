package dev.troupe.httpproxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Charges a connection of a client, or to a backend, to the {@link MemoryBudget}. It is the first handler of Netty's pipeline. The
 * sizes are estimates. The memory of the kernel and of BoringSSL counts half, because it lies outside the JVM's limits.
 */
public final class ConnectionMeter extends ChannelDuplexHandler {
    private static final int CONNECTION_BYTES = 6 * 1024;
    private static final int TLS_BYTES = 20 * 1024;
    private static final int SOCKET_BUFFER_BYTES = 64 * 1024;

    /** A head that consists of the shortest fields takes up to this many times its length. */
    private static final int HEAD_EXPANSION = 40;

    private static final ChannelOption<Long> MAX_UNSENT =
            ChannelOption.valueOf("io.netty.channel.epoll.EpollChannelOption#TCP_NOTSENT_LOWAT");

    final Channel channel;
    final MemoryBudget.Share share;
    private @Nullable Protocol protocol;
    private boolean tls;
    private boolean paused;
    private boolean shrunk;
    private long socketBytes;

    /** What the decoder has not turned into messages, of its last input and of earlier ones. */
    private long undecodedLast;

    private long undecodedEarlier;

    /** Charges the messages of a connection to their requests. */
    sealed interface Protocol permits Http1Meter, Http2Meter {
        /** The account of a client's request; null if it has ended. */
        @Nullable
        RequestAccount account(HttpServerRequest request);

        /** Charges a backend's response to this account. */
        void serve(RequestAccount account, HttpClientRequest request);

        /** What the codec holds besides undecoded input. */
        long bytes();

        /** Zero if the socket may be read. Otherwise, an upper limit of what its peer still has to send. */
        long blockedBytes();
    }

    private ConnectionMeter(Channel channel) {
        this.channel = channel;
        String peer = channel.remoteAddress() instanceof InetSocketAddress address
                ? NetUtil.toAddressString(address.getAddress())
                : "";
        this.share =
                MemoryBudget.OF_PROCESS.open(peer, () -> channel.eventLoop().execute(this::abort));
    }

    /**
     * Returns a handler for a port's pipeline, which charges each connection from the moment at which it is accepted.
     */
    public static ChannelHandler acceptor() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext port, Object accepted) {
                ((Channel) accepted).pipeline().addFirst(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel registered) {
                        on(registered);
                    }
                });
                port.fireChannelRead(accepted);
            }
        };
    }

    private static ConnectionMeter on(Channel channel) {
        ConnectionMeter meter = channel.pipeline().get(ConnectionMeter.class);
        if (meter == null) {
            meter = new ConnectionMeter(channel);
            channel.pipeline().addFirst(meter);
            if (channel.isOpen()) {
                // Unlike a small send buffer, this does not limit the data in flight.
                channel.config().setOption(MAX_UNSENT, (long) SOCKET_BUFFER_BYTES);
            }
            meter.update();
        }
        return meter;
    }

    /** Charges a new connection and its requests. Call this before {@link RequestTrailers#notice}. */
    public static void notice(HttpConnection connection) {
        ChannelHandlerContext vertx = VertxInternals.handlerContext(connection);
        ConnectionMeter meter = on(vertx.channel());
        if (vertx.pipeline().context(SslHandler.class) instanceof ChannelHandlerContext ssl) {
            meter.tls = true;
            meter.decoded(Integer.MAX_VALUE, false);
            vertx.pipeline().addAfter(ssl.name(), null, new ChannelInboundHandlerAdapter() {
                @Override
                public void channelRead(ChannelHandlerContext context, Object plain) {
                    meter.decoding(((ByteBuf) plain).readableBytes());
                    context.fireChannelRead(plain);
                }
            });
        }
        meter.protocol = vertx.handler() instanceof Http2ConnectionHandler
                ? new Http2Meter(meter, vertx)
                : new Http1Meter(meter, vertx);
    }

    /** Null if the connection is closed, or is not charged. */
    static @Nullable Protocol protocol(HttpConnection connection) {
        return of(connection) instanceof ConnectionMeter meter ? meter.protocol : null;
    }

    static @Nullable ConnectionMeter of(HttpConnection connection) {
        return VertxInternals.channel(connection).pipeline().get(ConnectionMeter.class);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        int length = ((ByteBuf) message).readableBytes();
        if (!share.admits((long) length * HEAD_EXPANSION)) {
            ReferenceCountUtil.release(message);
            abort();
            return;
        }
        if (!shrunk && MemoryBudget.OF_PROCESS.isTight() && channel.isOpen()) {
            shrunk = true;
            measureSocket();
            channel.config().setOption(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES);
        }
        socketBytes -= length;
        if (!tls) {
            decoding(length);
        }
        context.fireChannelRead(message);
        update();
    }

    private void decoding(int length) {
        undecodedEarlier += undecodedLast;
        undecodedLast = length;
    }

    /** @param collected whether the decoder may have collected the message from several inputs */
    void decoded(long length, boolean collected) {
        undecodedLast -= Math.clamp(collected ? length - undecodedEarlier : length, 0, undecodedLast);
        undecodedEarlier = 0;
    }

    /** The kernel grows the buffer of a fast transfer. One that was shrunk keeps its data until that is read. */
    private void measureSocket() {
        socketBytes = Math.max(socketBytes, channel.config().getOption(ChannelOption.SO_RCVBUF));
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        context.flush();
        if (unsentBytes() > 0) {
            update();
        }
    }

    long unsentBytes() {
        return NettyInternals.unsentBytes(channel);
    }

    void resumeIfDrained() {
        if (paused) {
            update();
        }
    }

    /** Stops or resumes reading, and charges what the connection holds now. */
    void update() {
        if (!channel.isOpen()) {
            return;
        }
        long blocked = protocol == null ? 0 : protocol.blockedBytes();

        if (blocked > 0 || paused) {
            paused = blocked > 0;
            channel.config().setAutoRead(!paused);
        }
        long unread = 0;
        if (!channel.config().isAutoRead()) {
            measureSocket();
            unread = paused ? Math.min(socketBytes, blocked) : socketBytes;
        }
        long undecoded = undecodedEarlier + undecodedLast;
        share.resize(CONNECTION_BYTES
                + (tls ? TLS_BYTES : 0)
                + (protocol == null ? 0 : protocol.bytes())
                // HTTP/2 decodes only complete heads, and its control frames are not subtracted.
                + (protocol instanceof Http2Meter
                        ? Math.min(undecoded, ReverseProxy.MAX_HEAD_BYTES)
                        : undecoded * HEAD_EXPANSION)
                + unread / 2
                + unsentBytes());
    }

    /** An orderly close would keep all unsent data until the peer reads it, both in Vert.x and in the kernel. */
    void abort() {
        if (channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            channel.pipeline().firstContext().close();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        share.close();
    }
}
