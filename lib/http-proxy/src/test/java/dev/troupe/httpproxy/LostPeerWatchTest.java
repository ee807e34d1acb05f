package dev.troupe.httpproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.unix.RawUnixChannelOption;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The server never reads. It loses its power through a socket filter that drops all packets. */
@EnabledOnOs(OS.LINUX)
final class LostPeerWatchTest {
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration HANG = Duration.ofMinutes(1);
    private static final int MORE_THAN_ALL_BUFFERS = 32 << 20;

    private static final int SOL_SOCKET = 1;
    private static final int SO_ATTACH_FILTER = 26;

    /** The instruction {@code ret #0} of BPF, on a little-endian machine. */
    private static final long DROP = 6;

    private final Vertx vertx = EventLoops.start(1);
    private final NetClient client = vertx.createNetClient();
    private final HttpClientAgent httpClient = vertx.createHttpClient();
    private final List<Channel> accepted = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final Channel listener = new ServerBootstrap()
            .group(VertxInternals.eventLoops(vertx))
            .channelFactory(EpollServerSocketChannel::new)
            .childOption(ChannelOption.AUTO_READ, false)
            .childHandler(new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel channel) {
                    accepted.add(channel);
                }
            })
            .bind("127.0.0.1", 0)
            .syncUninterruptibly()
            .channel();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private int port() {
        return ((InetSocketAddress) listener.localAddress()).getPort();
    }

    private NetSocket connect() {
        NetSocket socket = client.connect(port(), "127.0.0.1").await();
        socket.closeHandler(_ -> isClosed.set(true));
        await().atMost(HANG).until(() -> !accepted.isEmpty());
        return socket;
    }

    private void cutPower() {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment code = memory.allocateFrom(ValueLayout.JAVA_LONG, DROP);
            ByteBuffer program = ByteBuffer.wrap(memory.allocateFrom(ValueLayout.JAVA_LONG, 1, code.address())
                    .toArray(ValueLayout.JAVA_BYTE));
            var filter =
                    new RawUnixChannelOption("SO_ATTACH_FILTER", SOL_SOCKET, SO_ATTACH_FILTER, program.remaining());
            for (Channel channel : List.of(listener, accepted.getFirst())) {
                assertThat(channel.config().setOption(filter, program.duplicate()))
                        .isTrue();
            }
        }
    }

    @Test
    void closesAConnectionWhoseDataIsNotAcknowledged() {
        NetSocket socket = connect();
        cutPower();
        socket.write("input");
        LostPeerWatch.start(socket, INTERVAL);

        await().atMost(HANG).untilTrue(isClosed);
    }

    @Test
    void closesAStalledConnectionOnlyWhenItsServerIsLost() {
        NetSocket socket = connect();
        socket.write(Buffer.buffer(new byte[MORE_THAN_ALL_BUFFERS]));
        LostPeerWatch.start(socket, INTERVAL);
        await("the silent server answers many probes").atMost(HANG).until(() -> accepted.size() > 10);
        assertThat(isClosed).isFalse();

        cutPower();

        await().atMost(HANG).untilTrue(isClosed);
    }

    @Test
    void closesAnHttpConnectionOutsideOfAPool() {
        HttpClientConnection connection = httpClient
                .connect(new HttpConnectOptions().setHost("127.0.0.1").setPort(port()))
                .await();
        connection.closeHandler(_ -> isClosed.set(true));
        await().atMost(HANG).until(() -> !accepted.isEmpty());
        cutPower();
        LostPeerWatch.start(connection, INTERVAL);

        await().atMost(HANG).untilTrue(isClosed);
    }

    @Test
    void keepsAConnectionWhoseServerRefusesNewOnes() {
        NetSocket socket = connect();
        listener.close().syncUninterruptibly();
        LostPeerWatch.start(socket, INTERVAL);

        await().during(INTERVAL.multipliedBy(12)).atMost(HANG).untilFalse(isClosed);
    }
}
