package dev.troupe.httpproxy;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection to a server whose machine has not answered for about a minute.
 *
 * <p>Keep-alive probes cover only idle connections. With data to send, the kernel tries for a quarter of an hour or more.
 * {@code TCP_USER_TIMEOUT} would shorten that, but also ends a connection whose server just does not read. Such a connection can be
 * silent for two minutes, so silence alone proves nothing either. Therefore a silent server is asked for a second connection, which its
 * kernel accepts or refuses however slow the program is.
 *
 * <p>Everything runs on the connection's event loop.
 */
public final class LostPeerWatch {
    private static final Logger LOG = LoggerFactory.getLogger(LostPeerWatch.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** An idle connection is never silent for so many intervals, because its keep-alive probes are answered. */
    private static final int SILENT_INTERVALS = 3;

    private static final int UNANSWERED_PROBES = 3;

    private final EpollSocketChannel channel;
    private final long intervalMillis;
    private int unanswered;

    private LostPeerWatch(EpollSocketChannel channel, Duration interval) {
        this.channel = channel;
        this.intervalMillis = interval.toMillis();
    }

    /** Watches a socket or an HTTP connection of a client of Vert.x. The JDK's sockets only get {@link TcpKeepAlive}. */
    public static void start(Object connection) {
        start(connection, INTERVAL);
    }

    static void start(Object connection, Duration interval) {
        TcpKeepAlive.notice(connection);
        if (VertxInternals.findChannel(connection) instanceof EpollSocketChannel channel) {
            LostPeerWatch watch = new LostPeerWatch(channel, interval);
            ScheduledFuture<?> checks = channel.eventLoop()
                    .scheduleWithFixedDelay(
                            watch::check, watch.intervalMillis, watch.intervalMillis, TimeUnit.MILLISECONDS);
            channel.closeFuture().addListener(_ -> checks.cancel(false));
        }
    }

    private void check() {
        if (silenceMillis() < SILENT_INTERVALS * intervalMillis) {
            unanswered = 0;
        } else if (unanswered < UNANSWERED_PROBES) {
            unanswered++;
            probe();
        } else {
            LOG.warn(
                    "closing a connection to {}, which has not answered for {} s",
                    channel.remoteAddress(),
                    silenceMillis() / 1000);
            // Otherwise the kernel would keep the unsent data, and deliver it if the server comes back.
            channel.config().setSoLinger(0);
            NettyInternals.closeAtOnce(channel);
        }
    }

    /** The kernel's view, which does not depend on whether this process reads. */
    private long silenceMillis() {
        EpollTcpInfo info = channel.tcpInfo();
        return Math.min(info.lastAckRecv(), info.lastDataRecv());
    }

    private void probe() {
        ChannelFuture attempt = new Bootstrap()
                .group(channel.eventLoop())
                .channelFactory(EpollSocketChannel::new)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, Math.toIntExact(intervalMillis))
                .handler(new ChannelInboundHandlerAdapter())
                .connect(channel.remoteAddress());
        attempt.addListener(_ -> {
            if (!isUnreachable(attempt.cause())) {
                unanswered = 0;
            }
            attempt.channel().close();
        });
    }

    /** False for a refusal, which is an answer, and for a failure of this process, such as a lack of file descriptors. */
    private static boolean isUnreachable(@Nullable Throwable failure) {
        return failure instanceof ConnectTimeoutException || failure instanceof NoRouteToHostException;
    }
}
