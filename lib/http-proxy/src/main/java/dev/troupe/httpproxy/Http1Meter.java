package dev.troupe.httpproxy;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Charges the messages of HTTP/1.1, and the bytes after an upgrade, before they reach Vert.x's queues. */
final class Http1Meter extends ChannelDuplexHandler implements ConnectionMeter.Protocol {
    /** One read can hold thousands of requests, and the decoder cannot be stopped between them. */
    private static final int MAX_PIPELINED = 128;

    private final ConnectionMeter connection;

    /** A client's request in progress, followed by those that it has pipelined. */
    private final Deque<RequestAccount> requests = new ArrayDeque<>(2);

    /** The request whose response a backend has not completed. */
    private @Nullable RequestAccount served;

    private @Nullable MeteredBody arriving;
    private long expectedBytes;
    private long longestHead;
    private boolean informational;

    Http1Meter(ConnectionMeter connection, ChannelHandlerContext vertx) {
        this.connection = connection;
        vertx.pipeline().addBefore(vertx.name(), null, this);
    }

    @Override
    public @Nullable RequestAccount account(HttpServerRequest request) {
        return requests.peekFirst();
    }

    @Override
    public void serve(RequestAccount account, HttpClientRequest request) {
        served = account;
        arriving = account.download.from(connection);

        account.whenEnded(() -> {
            if (served == account && !account.upgraded && connection.unsentBytes() > 0) {
                connection.abort();
            }
        });
    }

    /** The decoder never shrinks its buffer for lines. */
    @Override
    public long bytes() {
        return 2 * longestHead;
    }

    @Override
    public long blockedBytes() {
        boolean full = arriving != null && arriving.isFull();
        return requests.size() > 1 || (full && expectedBytes <= 0) ? Long.MAX_VALUE : full ? expectedBytes : 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (requests.size() > MAX_PIPELINED) {
            ReferenceCountUtil.release(message);
            connection.decoded(Integer.MAX_VALUE, false);
            connection.abort();
            return;
        }
        if (message instanceof HttpMessage head) {
            begin(head);
        }
        if ((message instanceof HttpContent content ? content.content() : message) instanceof ByteBuf data) {
            connection.decoded(data.readableBytes(), false);
            expectedBytes -= data.readableBytes();
            if (arriving != null && data.isReadable()) {
                arriving.arrived(data.readableBytes());
            }
        }
        if (message instanceof LastHttpContent last) {
            if (!last.trailingHeaders().isEmpty()) {
                charge(last.trailingHeaders().size(), RequestAccount.length(last.trailingHeaders()));
            }
            if (served != null && !informational) {
                served = null;
                arriving = null;
            }
        }
        context.fireChannelRead(message);
    }

    private void begin(HttpMessage head) {
        if (head instanceof HttpResponse response) {
            informational = response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
        } else {
            requests.addLast(new RequestAccount(connection, connection::abort));
            requests.getLast().share.assign(connection.share.site(), connection.share.client());
            arriving = requests.getLast().upload.from(connection);
        }
        if (head.decoderResult() instanceof HttpMessageDecoderResult sizes) {
            int fields = head.headers().size();
            expectedBytes = HttpUtil.getContentLength(head, 0L);
            connection.decoded(sizes.totalSize() + 2L * (fields + 2), true);
            charge(fields, sizes.totalSize());
        }
    }

    private void charge(int fields, long length) {
        longestHead = Math.max(longestHead, length);
        if ((served == null ? requests.peekLast() : served) instanceof RequestAccount account) {
            account.addHead(fields, length);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof HttpResponse response) {
            informational = response.status().codeClass() == HttpStatusClass.INFORMATIONAL;
        }
        context.write(message, promise);
        if (message instanceof LastHttpContent && !informational && !requests.isEmpty()) {
            requests.removeFirst().end();
            if (requests.isEmpty()) {
                arriving = null;
                connection.share.assign(MemoryBudget.NO_SITE, connection.share.client());
            }
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        requests.forEach(RequestAccount::end);
        requests.clear();
    }
}
