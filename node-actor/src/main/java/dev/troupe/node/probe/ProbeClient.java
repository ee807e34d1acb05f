package dev.troupe.node.probe;

import dev.troupe.api.Failures;
import dev.troupe.httpproxy.EventLoops;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.ssl.NotSslRecordException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Vert.x's client for one probe: a new connection for each request, no proxy, and any certificate. Its methods block
 * until the probe's deadline, and closing it ends all its connections. The first one starts the event loop of all.
 */
final class ProbeClient implements AutoCloseable {
    private static final Vertx VERTX = EventLoops.startForClients(1);
    private static final Context LOOP = VERTX.getOrCreateContext();
    private static final int MAX_BODY_BYTES = 10 * 1024;
    private static final int MAX_HEAD_BYTES = 1024 * 1024;

    private final HttpClientAgent client;
    private final long deadlineNanos;

    /** @param body its beginning */
    record Response(int status, @Nullable String location, Future<String> body) {}

    ProbeClient(Duration timeout) {
        // Later than the deadline, so that all timeouts have one message.
        int limitMillis = (int) Math.min(timeout.plusSeconds(1).toMillis(), Integer.MAX_VALUE);
        this.client = VERTX.createHttpClient(
                new HttpClientOptions()
                        .setKeepAlive(false)
                        .setTrustAll(true)
                        .setVerifyHost(false)
                        .setConnectTimeout(limitMillis)
                        .setSslHandshakeTimeout(limitMillis)
                        .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS),
                new PoolOptions().setHttp1MaxSize(HttpCheck.MAX_REDIRECTS));
        this.deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    static int port(URI url) {
        if (url.getPort() > 0) {
            return url.getPort();
        }
        return "https".equals(url.getScheme()) ? 443 : 80;
    }

    /** Returns as soon as the head of the response is there. */
    Response get(URI url, Map<String, String> headers) throws IOException, TimeoutException {
        // The host's resolver, as for the other kinds of probes.
        InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(url.getHost()), port(url));

        String path = url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        // Vert.x refuses a server whose name is an IPv6 address without brackets.
        SocketAddress server = url.getHost().startsWith("[")
                ? SocketAddress.inetSocketAddress(port(url), url.getHost())
                : SocketAddress.inetSocketAddress(address);
        RequestOptions request = new RequestOptions()
                .setServer(server)
                .setSsl("https".equals(url.getScheme()))
                .setURI(url.getRawQuery() == null ? path : path + '?' + url.getRawQuery());
        headers.forEach((name, value) -> request.putHeader(name, asOctets(value.strip())));
        Promise<Response> response = Promise.promise();
        // On the loop, the request is written before anything is read: some servers answer without waiting for it.
        LOOP.runOnContext(_ -> Future.succeededFuture(request)
                .compose(client::request)
                .compose(prepared -> {
                    prepared.connection().exceptionHandler(response::tryFail);
                    return send(prepared);
                })
                .onComplete(response::tryComplete, response::tryFail));
        return await(response.future());
    }

    /** Vert.x sends one byte for each character. */
    private static String asOctets(String value) {
        return new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /**
     * Simple servers end their lines without CR, or send two headers for the length of a body. A kubelet accepts that, and a
     * failed probe would kill a healthy container. Vert.x has no options for it.
     */
    private static Future<Response> send(HttpClientRequest request) {
        HttpDecoderConfig lenient = new HttpDecoderConfig()
                .setStrictLineParsing(false)
                .setAllowDuplicateContentLengths(true)
                .setUseRfc9112TransferEncoding(false)
                .setValidateHeaders(false)
                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                .setMaxHeaderSize(MAX_HEAD_BYTES);
        ((ConnectionBase) request.connection())
                .channel()
                .pipeline()
                .replace(HttpClientCodec.class, "codec", new HttpClientCodec(lenient, false, false));
        return request.send().map(head -> new Response(head.statusCode(), head.getHeader("Location"), body(head)));
    }

    /** The body until it ends, breaks off or reaches the limit. */
    private static Future<String> body(HttpClientResponse response) {
        Promise<String> body = Promise.promise();
        Buffer received = Buffer.buffer();
        Runnable end = () -> body.tryComplete(received.toString(StandardCharsets.UTF_8));
        response.handler(chunk -> {
            received.appendBuffer(chunk, 0, Math.min(chunk.length(), MAX_BODY_BYTES - received.length()));
            if (received.length() == MAX_BODY_BYTES) {
                end.run();
                response.request().connection().close();
            }
        });
        response.endHandler(_ -> end.run()).exceptionHandler(_ -> end.run());
        return body.future();
    }

    <T> T await(Future<T> result) throws IOException, TimeoutException {
        try {
            return result.toCompletionStage()
                    .toCompletableFuture()
                    .get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw inKubeletsWords(Failures.cause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static IOException inKubeletsWords(Throwable failure) {
        if (failure instanceof NotSslRecordException || failure.getCause() instanceof NotSslRecordException) {
            return new IOException("http: server gave HTTP response to HTTPS client");
        }
        return switch (failure) {
            case IOException network -> network;
            case HttpClosedException closed -> new IOException("EOF");
            default -> new IOException("net/http: HTTP/1.x transport connection broken: " + Failures.text(failure));
        };
    }

    @Override
    public void close() {
        client.close();
    }
}
