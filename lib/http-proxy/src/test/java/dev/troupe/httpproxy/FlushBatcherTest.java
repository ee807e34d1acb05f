package dev.troupe.httpproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.StreamResetException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

final class FlushBatcherTest {
    /** The size of each flush, and the end. */
    private final List<String> sent = new ArrayList<>();

    private final EmbeddedChannel channel = new EmbeddedChannel(new Recorder(), new FlushBatcher());

    private final class Recorder extends ChannelOutboundHandlerAdapter {
        private int bytes;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            bytes += ((ByteBuf) message).readableBytes();
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            sent.add(bytes + " bytes");
            bytes = 0;
        }

        @Override
        public void close(ChannelHandlerContext context, ChannelPromise promise) {
            sent.add("close");
        }
    }

    private void send(int bytes) {
        channel.pipeline().writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
    }

    @Test
    void sendsSmallWritesTogetherAfterEachRoundOfTheLoop() {
        for (int round = 0; round < 2; round++) {
            send(100);
            send(20);
            channel.runPendingTasks();
        }
        assertThat(sent).containsExactly("120 bytes", "120 bytes");
    }

    @Test
    void sendsAFullRecordAtOnce() {
        send(16_383);
        assertThat(sent).isEmpty();
        send(1);
        send(5);
        assertThat(sent).containsExactly("16384 bytes");
        channel.runPendingTasks();
        assertThat(sent).containsExactly("16384 bytes", "5 bytes");
    }

    @Test
    void sendsWhatWaitsBeforeTheChannelCanEnd() {
        send(1);
        channel.pipeline().fireChannelReadComplete();
        send(2);
        channel.pipeline().close();
        assertThat(sent).containsExactly("1 bytes", "2 bytes", "close");
    }

    @Test
    void anEvictedStreamLeavesItsConnectionOpen() throws TimeoutException {
        Vertx vertx = EventLoops.start(1);
        try {
            int port = await(vertx.createHttpServer()
                            .connectionHandler(connection -> {
                                ConnectionMeter.notice(connection);
                                FlushBatcher.install(connection);
                            })
                            .requestHandler(FlushBatcherTest::answer)
                            .listen(0, "127.0.0.1"))
                    .actualPort();
            HttpClientAgent client = vertx.createHttpClient(new HttpClientOptions()
                    .setProtocolVersion(HttpVersion.HTTP_2)
                    .setHttp2ClearTextUpgrade(false));
            HttpClientRequest greedy = await(client.request(HttpMethod.GET, port, "127.0.0.1", "/greedy"));
            assertThatThrownBy(() -> await(greedy.send())).isInstanceOf(StreamResetException.class);
            HttpClientResponse next =
                    await(client.request(HttpMethod.GET, port, "127.0.0.1", "/").compose(HttpClientRequest::send));
            assertThat(next.request().connection()).isSameAs(greedy.connection());
        } finally {
            await(vertx.close());
        }
    }

    private static void answer(HttpServerRequest request) {
        if (request.uri().equals("/greedy")) {
            Objects.requireNonNull(RequestAccount.of(request))
                    .add(Runtime.getRuntime().maxMemory());
        } else {
            request.response().end();
        }
    }

    private static <T> T await(Future<T> result) throws TimeoutException {
        return result.await(1, TimeUnit.MINUTES);
    }
}
