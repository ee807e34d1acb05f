package dev.troupe.httpproxy;

import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards requests. A body is read no faster than the other side receives it, in both directions, so that none is
 * stored in memory. Each backend is contacted in its own protocol, whatever the client's is. The trailers of responses
 * are forwarded, and those of requests on connections that {@link RequestTrailers} has noticed.
 *
 * <p>If a backend does not accept a connection, the next one is tried. A request is sent again only if it has no body,
 * its method changes nothing (RFC 9110, 9.2.2), and the connection broke before a response began: the backend may just
 * have closed an idle connection.
 */
public final class ReverseProxy {
    /** The limit for the head of a backend's response, in every protocol. */
    public static final int MAX_HEAD_BYTES = 256 * 1024;

    private static final Logger LOG = LoggerFactory.getLogger(ReverseProxy.class);
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int HTTP2_WINDOW_BYTES = 1024 * 1024;
    /** To one backend; each handles as many requests as the backend allows. */
    private static final int MAX_HTTP2_CONNECTIONS = 16;

    private static final Duration FOR_EVER = Duration.ofDays(365);

    private final Vertx vertx;
    private final Mirrors mirrors = new Mirrors();
    private final HttpClientAgent client;
    private final HttpClientAgent http2Client;
    private final ProxySettings settings;
    private final @Nullable String serverName;

    public ReverseProxy(Vertx vertx, ProxySettings settings) {
        this(vertx, settings, options -> {});
    }

    /** Creates a proxy. It trusts every backend unless {@code security} sets certificates, which may include its own. */
    public ReverseProxy(Vertx vertx, ProxySettings settings, Consumer<HttpClientOptions> security) {
        this(vertx, settings, security, null);
    }

    /**
     * @param serverName the name that TLS requests from every backend, and that its certificate must have if
     *     {@code security} verifies hosts; null for the backend's address
     */
    public ReverseProxy(
            Vertx vertx, ProxySettings settings, Consumer<HttpClientOptions> security, @Nullable String serverName) {
        this(vertx, settings, security, serverName, false);
    }

    /** Creates a proxy whose connections to backends are charged to the memory budget; see {@link ConnectionMeter}. */
    public static ReverseProxy metered(Vertx vertx, ProxySettings settings) {
        return new ReverseProxy(vertx, settings, options -> {}, null, true);
    }

    private ReverseProxy(
            Vertx vertx,
            ProxySettings settings,
            Consumer<HttpClientOptions> security,
            @Nullable String serverName,
            boolean metered) {
        Consumer<HttpConnection> notice = connection -> {
            // A response has no time limit once it has begun, and the backend's machine can lose power.
            LostPeerWatch.start(connection);
            if (metered) {
                ConnectionMeter.notice(connection);
            }
        };
        PoolOptions pool = new PoolOptions().setMaxWaitQueueSize(metered ? settings.maxConnections() : -1);
        this.vertx = vertx;
        this.serverName = serverName;
        this.settings = settings;
        HttpClientOptions http1 = options(settings).setProtocolVersion(HttpVersion.HTTP_1_1);
        security.accept(http1);
        this.client = vertx.httpClientBuilder()
                .with(http1)
                .with(new PoolOptions(pool).setHttp1MaxSize(settings.maxConnections()))
                .withConnectHandler(connection -> {
                    acceptBareLineFeeds(connection);
                    VertxInternals.channel(connection).pipeline().addAfter("codec", null, new RawTargets());
                    notice.accept(connection);
                    Http1ReadThrottle.install(connection);
                    if (metered) {
                        FlushBatcher.install(connection);
                    }
                    connection.exceptionHandler(failure -> LOG.debug("a connection to a backend failed", failure));
                })
                .build();
        this.http2Client = vertx.httpClientBuilder()
                .with(options(settings)
                        .setProtocolVersion(HttpVersion.HTTP_2)
                        .setHttp2ClearTextUpgrade(false)
                        .setUseAlpn(true)
                        // Stalled streams must not use up the window of the others.
                        .setHttp2ConnectionWindowSize(metered ? Integer.MAX_VALUE / 2 : HTTP2_WINDOW_BYTES))
                .with(new PoolOptions(pool).setHttp2MaxSize(Math.min(MAX_HTTP2_CONNECTIONS, settings.maxConnections())))
                .withConnectHandler(connection -> {
                    notice.accept(connection);
                    Http2WritabilityWatchdog.watch(connection);
                    connection.exceptionHandler(failure -> LOG.debug("a connection to a backend failed", failure));
                })
                .build();
    }

    /**
     * Some backends end the lines of a response's head with LF alone. The client gets them with CRLF, so the two cannot
     * disagree on a message's end. Vert.x has no option for this; its decoder is replaced before it has read anything.
     */
    private static void acceptBareLineFeeds(HttpConnection connection) {
        HttpDecoderConfig lenient = new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                .setMaxHeaderSize(MAX_HEAD_BYTES)
                .setMaxChunkSize(CHUNK_BYTES)
                .setStrictLineParsing(false);
        ChannelPipeline pipeline = VertxInternals.channel(connection).pipeline();
        pipeline.replace("codec", "codec", new HttpClientCodec(lenient, false, false));
    }

    private static HttpClientOptions options(ProxySettings settings) {
        int connectMillis = Math.toIntExact(settings.connectTimeout().toMillis());
        int keepAliveSeconds = Math.toIntExact(settings.keepAlive().toSeconds());
        HttpClientOptions options = new HttpClientOptions();
        options.getInitialSettings().setMaxHeaderListSize(MAX_HEAD_BYTES);
        return options.setKeepAlive(true)
                .setKeepAliveTimeout(keepAliveSeconds)
                .setHttp2KeepAliveTimeout(keepAliveSeconds)
                .setMaxHeaderSize(MAX_HEAD_BYTES)
                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                .setMaxChunkSize(CHUNK_BYTES)
                .setDecompressionSupported(false)
                .setConnectTimeout(connectMillis)
                .setSslHandshakeTimeout(connectMillis)
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setTcpNoDelay(true)
                .setTcpKeepAlive(true)
                .setTrustAll(true)
                .setVerifyHost(false);
    }

    /** Forwards a request, which must be paused. Call this on the event loop of the request. */
    public void pass(HttpServerRequest request, ProxyRequest passage) {
        Context context = vertx.getOrCreateContext();
        new ProxyExchange(context, this, settings, request, passage).begin();
    }

    /**
     * As {@link #pass(HttpServerRequest, ProxyRequest)}, with a time limit in the place of the usual one.
     *
     * @param limit the time until the end of the response or until an upgrade, or zero for no limit
     */
    public void pass(HttpServerRequest request, ProxyRequest passage, Duration limit) {
        ProxySettings patient = new ProxySettings(
                settings.connectTimeout(),
                limit.isZero() ? FOR_EVER : limit,
                settings.keepAlive(),
                settings.maxConnections());
        ProxyExchange exchange = new ProxyExchange(vertx.getOrCreateContext(), this, patient, request, passage);
        if (!limit.isZero()) {
            long timer = vertx.setTimer(limit.toMillis(), fired -> exchange.expire());
            ResponseTracker.whenEnded(request, () -> vertx.cancelTimer(timer));
        }
        exchange.begin();
    }

    /** As {@link #pass(HttpServerRequest, ProxyRequest)}, with other timeouts than those of the settings. */
    public void pass(HttpServerRequest request, ProxyRequest passage, Duration connect, Duration answer) {
        ProxySettings own = new ProxySettings(connect, answer, settings.keepAlive(), settings.maxConnections());
        new ProxyExchange(vertx.getOrCreateContext(), this, own, request, passage).begin();
    }

    /** The head of a response. */
    public record Head(int code, MultiMap headers) {}

    /**
     * Sends a request without a body to the first server that answers in time, and discards the body of the response.
     *
     * @param front the request that needs the answer; its end cancels the question
     */
    public Future<Head> ask(
            HttpServerRequest front, List<Backend> servers, HttpMethod method, String uri, MultiMap headers) {
        Backend first = servers.getFirst();
        long millis = settings.answerTimeout().toMillis();
        // A connect timeout in the options would keep the request in memory until it expires.
        return connect(front, first, options(first, method, "/"))
                .map(request -> {
                    request.setURI(uri).headers().setAll(headers);
                    if (RequestAccount.of(front) instanceof RequestAccount account) {
                        account.asks(request);
                    }
                    return request;
                })
                .compose(request -> request.exceptionHandler(
                                failure -> LOG.debug("a request to {} failed", first.authority(), failure))
                        .send()
                        .compose(answer -> answer.end().map(new Head(answer.statusCode(), answer.headers())))
                        .timeout(millis, TimeUnit.MILLISECONDS)
                        .onFailure(late -> request.reset()))
                .recover(failure -> servers.size() == 1
                                || failure instanceof TimeoutException
                                || front.response().closed()
                        ? Future.failedFuture(failure)
                        : ask(front, servers.subList(1, servers.size()), method, uri, headers));
    }

    /** The pool cannot cancel a wait, and keeps the options until its end. So they should have neither URI nor headers. */
    Future<HttpClientRequest> connect(HttpServerRequest front, Backend backend, RequestOptions options) {
        return RequestAccount.during(
                front,
                client(backend).request(options),
                unused -> unused.exceptionHandler(reset -> {}).reset());
    }

    /** Sends a copy of a request, and discards the response. Copies are dropped while too many wait; on the event loop. */
    public void mirror(Backend backend, ProxyRequest passage, Buffer body) {
        mirrors.send(client(backend), backend, passage, body);
    }

    /** Other requests may use the same HTTP/2 connection. */
    static void closeOrReset(HttpClientRequest request) {
        if (request.version() == HttpVersion.HTTP_2) {
            request.reset();
        } else {
            request.connection().close();
        }
    }

    /** Where and how to send a request. */
    RequestOptions options(Backend backend, HttpMethod method, String uri) {
        boolean tls = backend.protocol().isTls();
        RequestOptions options = new RequestOptions()
                .setHost(backend.bracketed())
                .setPort(backend.port())
                .setSsl(tls)
                .setMethod(method)
                .setURI(uri);
        if (backend.trust() instanceof TrustOptions trust) {
            // These options are a part of the pool's key, so no connection that was not verified is reused.
            options.setSslOptions(new ClientSSLOptions()
                    .setTrustOptions(trust)
                    .setHostnameVerificationAlgorithm("HTTPS")
                    .setSslHandshakeTimeout(settings.connectTimeout().toMillis())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS));
        }
        boolean named = tls && !backend.name().isEmpty() && HostAndPort.parseAuthority(backend.name(), -1) != null;
        String name = named ? backend.name() : serverName;
        return name == null
                ? options
                : options.setServer(SocketAddress.inetSocketAddress(backend.port(), backend.bracketed()))
                        .setHost(name);
    }

    /** Closes the connections to backends; requests in progress fail. */
    public void close() {
        client.close();
        http2Client.close();
    }

    /** The client for a backend. */
    HttpClientAgent client(Backend backend) {
        return backend.protocol().isHttp2() ? http2Client : client;
    }

    /**
     * Returns whether a request asks for another protocol on its connection. An upgrade to HTTP/2 is not counted: its later
     * requests would bypass all checks here.
     */
    public static boolean asksForUpgrade(HttpServerRequest request) {
        String connection = request.getHeader(HttpHeaders.CONNECTION);
        String upgrade = request.getHeader(HttpHeaders.UPGRADE);
        return request.version() == HttpVersion.HTTP_1_1
                && upgrade != null
                && !upgrade.toLowerCase(Locale.ROOT).contains("h2c")
                && connection != null
                && connection.toLowerCase(Locale.ROOT).contains("upgrade");
    }
}
