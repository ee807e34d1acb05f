package dev.troupe.httpproxy;

import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;

/**
 * Detects that the other side of a connection has lost its power or its network. Streams may be quiet for hours, and
 * the kernel by default starts to probe after two.
 *
 * <p>Vert.x's public API has keep-alive times only for native sockets, so this uses the connection's Netty channel. A channel ignores
 * options that it does not know, so those of epoll's and of the JDK's sockets are both set.
 */
public final class TcpKeepAlive {
    private static final int IDLE_SECONDS = 15;
    private static final int INTERVAL_SECONDS = 5;

    /** A connection ends after a minute of silence, and survives an outage of 40 seconds whenever that begins. */
    private static final int PROBES = 9;

    private static final int FAREWELL_SECONDS = 2;

    private TcpKeepAlive() {}

    /** Turns on keep-alive probes for a socket of Vert.x, or for a connection of its HTTP server or client. */
    public static void notice(Object connection) {
        if (VertxInternals.findChannel(connection) instanceof Channel channel && channel.isOpen()) {
            ChannelConfig config = channel.config();
            config.setOption(ChannelOption.SO_KEEPALIVE, true);
            config.setOption(epoll("TCP_KEEPIDLE"), IDLE_SECONDS);
            config.setOption(epoll("TCP_KEEPINTVL"), INTERVAL_SECONDS);
            config.setOption(epoll("TCP_KEEPCNT"), PROBES);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), INTERVAL_SECONDS);
            config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), PROBES);
        }
    }

    /** Closes a connection, even if the other side has not received everything. */
    public static void cut(Object connection) {
        if (VertxInternals.findChannel(connection) instanceof Channel channel) {
            cut(channel);
        }
    }

    /** As {@link #cut(Object)}. Vert.x and TLS first send a closing message, and would wait for it for ever. */
    public static void cut(Channel channel) {
        channel.close();
        ScheduledFuture<?> end = channel.eventLoop()
                .schedule(() -> NettyInternals.closeAtOnce(channel), FAREWELL_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> end.cancel(false));
    }

    /** The option with this name; its class is not available when this module is compiled. */
    private static ChannelOption<Integer> epoll(String name) {
        return ChannelOption.valueOf("io.netty.channel.epoll.EpollChannelOption#" + name);
    }
}
