package dev.troupe.benchmarks.operations;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.troupe.api.Failures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The ways in which visitors use the site. Each method makes one attempt, and throws if a visitor would see an error. */
final class SiteVisitor implements AutoCloseable {
    private static final String HOST = "site.test";
    private static final int PORT = 443;
    static final int TIMEOUT_MILLIS = 5000;

    private final Vertx vertx;
    private final HttpClientAgent http1;
    private final HttpClientAgent http2;
    private final WebSocketClient webSockets;
    private final PrintStream log;
    private @Nullable HttpClientConnection keptAlive;
    private @Nullable WebSocket webSocket;

    SiteVisitor(String address, Path certificate, PrintStream log) {
        this.log = log;
        // The caller logs each failure. Vert.x would print it again, between the rows of the table.
        ((Logger) LoggerFactory.getLogger("io.vertx")).setLevel(Level.OFF);
        var hosts = new AddressResolverOptions().setHostsValue(Buffer.buffer(address + ' ' + HOST));
        vertx = Vertx.vertx(new VertxOptions().setAddressResolverOptions(hosts));
        var trust = new PemTrustOptions().addCertPath(certificate.toString());
        var options = new HttpClientOptions()
                .setSsl(true)
                .setTrustOptions(trust)
                .setConnectTimeout(TIMEOUT_MILLIS)
                .setTcpKeepAlive(true);
        http1 = vertx.createHttpClient(options);
        http2 = vertx.createHttpClient(
                new HttpClientOptions(options).setUseAlpn(true).setProtocolVersion(HttpVersion.HTTP_2));
        webSockets = vertx.createWebSocketClient(
                new WebSocketClientOptions().setSsl(true).setTrustOptions(trust));
    }

    void getOnNewConnection() throws IOException, TimeoutException {
        HttpClientConnection connection = connect(http1);
        try {
            await(get(connection, "/", () -> {})).expect(OperationsImage.PAGE.length());
        } finally {
            connection.close();
        }
    }

    /** Like a browser, repeats a request once if a connection that it has used before turns out to be closed. */
    void getOnKeptConnection() throws IOException, TimeoutException {
        boolean isReused = keptAlive != null;
        HttpClientConnection connection = keptAlive == null ? connect(http2) : keptAlive;
        keptAlive = connection;
        Received received;
        try {
            received = await(get(connection, "/", () -> {}));
        } catch (Exception e) { // Vert.x throws checked exceptions without declaring them
            keptAlive = null;
            connection.close();
            if (!isReused || e instanceof TimeoutException) {
                throw e;
            }
            log.println(Instant.now() + " kept alive: repeats a request on a new connection: " + Failures.text(e));
            getOnKeptConnection();
            return;
        }
        received.expect(OperationsImage.PAGE.length());
    }

    void download(Runnable onProgress) throws IOException, TimeoutException {
        HttpClientConnection connection = connect(http1);
        try {
            get(connection, "/download", onProgress).await(1, TimeUnit.MINUTES).expect(OperationsImage.DOWNLOAD_BYTES);
        } finally {
            connection.close();
        }
    }

    /** Any end of the WebSocket counts as a failure. The next call opens a new one. */
    void echo() throws TimeoutException {
        WebSocket socket = webSocket == null ? await(webSockets.connect(PORT, HOST, "/")) : webSocket;
        webSocket = null;
        try {
            Promise<String> echo = Promise.promise();
            socket.textMessageHandler(echo::tryComplete)
                    .exceptionHandler(echo::tryFail)
                    .closeHandler(_ -> echo.tryFail("closed with the code " + socket.closeStatusCode()));
            await(socket.writeTextMessage("hello").compose(_ -> echo.future()));
            webSocket = socket;
        } finally {
            if (webSocket == null) {
                socket.close();
            }
        }
    }

    private record Received(int status, long bytes, String end) {
        void expect(long expectedBytes) throws IOException {
            if (status != 200 || bytes != expectedBytes) {
                throw new IOException("status " + status + " with " + bytes + " bytes: " + end);
            }
        }
    }

    /** Fails only if no response begins. */
    private static Future<Received> get(HttpClientConnection connection, String path, Runnable onProgress) {
        AtomicLong bytes = new AtomicLong();
        return connection
                .request(new RequestOptions().setHost(HOST).setPort(PORT).setURI(path))
                .compose(request -> request.send()
                        .compose(response -> response.handler(part -> {
                                    bytes.addAndGet(part.length());
                                    if (response.statusCode() == 200) {
                                        onProgress.run();
                                    }
                                })
                                .end()
                                .map("complete")
                                .otherwise(Failures::text)
                                .map(end -> new Received(response.statusCode(), bytes.get(), end))));
    }

    private static HttpClientConnection connect(HttpClientAgent client) throws TimeoutException {
        return await(client.connect(new HttpConnectOptions().setHost(HOST).setPort(PORT)));
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
