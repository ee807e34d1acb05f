package dev.troupe.admission.webhook;

import dev.troupe.api.Authority;
import dev.troupe.authentication.Tls;
import dev.troupe.host.network.HttpProxy;
import dev.troupe.httpproxy.EventLoops;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.httpserver.Bytes;
import dev.troupe.httpserver.DialFailure;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.ServiceEndpoints;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Sends requests to webhooks over HTTPS. Connections are kept for a moment, because writes come in groups. */
public final class WebhookClient {
    /** So many calls of one webhook may wait for an answer at the same time. */
    private static final int MAX_CONNECTIONS = 2_000;

    private static final int KEPT_SECONDS = 4;
    /** The part of the heap for answers that are not complete yet. */
    private static final int HEAP_PART = 16;

    private static final Bytes ANSWERS = new Bytes(Runtime.getRuntime().maxMemory() / HEAP_PART);

    /** Certificates change rarely; the clients of former ones are closed together. */
    private static final int MAX_AUTHORITIES = 200;

    /** In a container of the JUnit library, this proxy leads all calls to the machine of the tests. */
    private static final @Nullable Integer PROXY_OF_CONTAINER = Integer.getInteger("troupe.webhook-proxy-port");

    private final WebhookServices services;
    private final Egress egress;
    private final Map<String, HttpClient> byAuthorities;

    /** The webhooks that are not called again; null if all are. */
    private final @Nullable Map<WebhookAddress, CallFailure> failed;

    /** Started at the first call, and shared by all clients of a node. */
    private static final class Loop {
        static final Vertx VERTX = EventLoops.startForClients(1);
    }

    public WebhookClient(ChangeFeed feed, Egress egress) {
        this.egress = egress;
        this.services = new WebhookServices(feed);
        this.byAuthorities = new ConcurrentHashMap<>();
        this.failed = null;
    }

    private WebhookClient(WebhookClient shared) {
        this.egress = shared.egress;
        this.services = shared.services;
        this.byAuthorities = shared.byAuthorities;
        this.failed = new ConcurrentHashMap<>();
    }

    /**
     * A client with the same connections, which repeats the first failure of a webhook instead of calling it again. In
     * simulated time controllers retry at once, and each attempt would wait for the timeout.
     */
    public WebhookClient withoutRetries() {
        return new WebhookClient(this);
    }

    /** The complete answer. */
    record Answer(int code, byte[] body) {}

    /**
     * Sends a body and waits for the answer.
     *
     * @param traceparent the header of this name; null for none
     * @throws CallFailure if there is none in time
     */
    Answer post(WebhookAddress address, byte[] body, Duration timeout, @Nullable String traceparent) {
        CallFailure earlier = failed == null ? null : failed.get(address);
        if (earlier != null) {
            throw earlier;
        }
        long end = System.nanoTime() + timeout.toNanos();
        String what = "Post \"" + address.url(seconds(timeout)) + "\": ";
        try {
            return post(address, options(address, timeout, traceparent), body, end);
        } catch (CallFailure failure) {
            CallFailure named = new CallFailure(what + failure.reason());
            if (failed != null) {
                failed.put(address, named);
            }
            throw named;
        }
    }

    /** Rounded up, as Kubernetes tells it the webhook. */
    private static long seconds(Duration timeout) {
        return timeout.plusSeconds(1).minusNanos(1).toSeconds();
    }

    private RequestOptions options(WebhookAddress address, Duration timeout, @Nullable String traceparent) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setHost(Authority.bracketed(address.host()))
                .setPort(address.port())
                .setURI(address.uri(seconds(timeout)))
                .putHeader("Content-Type", "application/json")
                .putHeader("Accept", "application/json, */*")
                .putHeader("User-Agent", "kube-apiserver-admission");
        if (address.service() != null) {
            ServiceEndpoints.Address endpoint = services.endpoint(address.service(), address.port());
            options.setServer(SocketAddress.inetSocketAddress(endpoint.port(), Authority.bracketed(endpoint.host())));
        }
        if (PROXY_OF_CONTAINER != null) {
            options.setProxyOptions(new ProxyOptions().setHost("127.0.0.1").setPort(PROXY_OF_CONTAINER));
        } else {
            proxy(address).ifPresent(proxy -> options.setProxyOptions(options(proxy)));
        }
        if (traceparent != null) {
            options.putHeader("traceparent", traceparent);
        }
        return options;
    }

    /** A Service is inside the cluster. */
    private Optional<HttpProxy> proxy(WebhookAddress address) {
        return address.service() == null
                ? egress.proxies().proxyFor(true, address.host(), address.port())
                : Optional.empty();
    }

    private static ProxyOptions options(HttpProxy proxy) {
        ProxyOptions options = new ProxyOptions().setHost(proxy.host()).setPort(proxy.port());
        return proxy.user().isEmpty()
                ? options
                : options.setUsername(proxy.user()).setPassword(proxy.password());
    }

    private Answer post(WebhookAddress address, RequestOptions options, byte[] body, long end) {
        HttpClient client = client(address.authorities());
        Throwable failure = null;
        // The server may close a kept connection just when the request is sent.
        for (int attempt = 0; attempt < 2; attempt++) {
            AtomicReference<@Nullable HttpClientRequest> sent = new AtomicReference<>();
            CompletableFuture<Answer> answer = send(client, options, body, sent);
            try {
                return answer.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException | InterruptedException late) {
                answer.cancel(false);
                reset(sent.get());
                throw new CallFailure("context deadline exceeded");
            } catch (ExecutionException failed) {
                failure = failed.getCause();
                if (!(failure instanceof HttpClosedException)) {
                    break;
                }
            }
        }
        throw new CallFailure(text(address, failure));
    }

    private static CompletableFuture<Answer> send(
            HttpClient client, RequestOptions options, byte[] body, AtomicReference<@Nullable HttpClientRequest> sent) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        // On the event loop: otherwise the answer may have ended before anything reads it.
        Loop.VERTX.runOnContext(started -> client.request(options)
                .compose(request -> {
                    sent.set(request);
                    if (answer.isDone()) {
                        reset(request);
                        return Future.failedFuture("too late");
                    }
                    return request.send(Buffer.buffer(body));
                })
                .compose(WebhookClient::read)
                .onComplete(answer::complete, answer::completeExceptionally));
        return answer;
    }

    private static Future<Answer> read(HttpClientResponse response) {
        AnswerBody body = new AnswerBody(ANSWERS);
        response.handler(part -> {
            if (!body.add(part)) {
                reset(response.request());
            }
        });
        return response.end().transform(ended -> {
            byte[] bytes = body.end();
            return ended.succeeded()
                    ? Future.succeededFuture(new Answer(response.statusCode(), bytes))
                    : Future.failedFuture(ended.cause());
        });
    }

    private static void reset(@Nullable HttpClientRequest request) {
        if (request != null) {
            request.reset();
        }
    }

    private HttpClient client(String authorities) {
        if (byAuthorities.size() > MAX_AUTHORITIES) {
            byAuthorities.values().removeIf(client -> {
                client.shutdown(1, TimeUnit.MINUTES);
                return true;
            });
        }
        return byAuthorities.computeIfAbsent(authorities, trusted -> {
            HttpClientOptions options = new HttpClientOptions()
                    .setSsl(true)
                    .setVerifyHost(true)
                    .setMaxHeaderSize(ReverseProxy.MAX_HEAD_BYTES)
                    .setTcpNoDelay(true)
                    .setTcpKeepAlive(true)
                    .setKeepAliveTimeout(KEPT_SECONDS);
            options.setTrustOptions(Tls.trust(trusted, egress));
            return Loop.VERTX.createHttpClient(options, new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS));
        });
    }

    private String text(WebhookAddress address, @Nullable Throwable failure) {
        String untrusted = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            untrusted = switch (cause) {
                case CertificateExpiredException late -> "certificate has expired or is not yet valid";
                case CertificateNotYetValidException early -> "certificate has expired or is not yet valid";
                case CertPathBuilderException unknown -> "certificate signed by unknown authority";
                case CertPathValidatorException unknown -> "certificate signed by unknown authority";
                case CertificateException other
                when other.getCause() == null -> "certificate is not valid for " + address.host();
                default -> untrusted;
            };
        }
        if (!untrusted.isEmpty()) {
            return "tls: failed to verify certificate: x509: " + untrusted;
        }
        Optional<HttpProxy> proxy = proxy(address);
        if (proxy.isPresent() && (failure instanceof ConnectException || failure instanceof UnknownHostException)) {
            return "proxyconnect tcp: " + DialFailure.text(proxy.get().toString(), failure);
        }
        return failure == null || failure instanceof HttpClosedException
                ? "EOF"
                : DialFailure.text(Authority.of(address.host(), address.port()), failure);
    }
}
