package dev.troupe.apiserver;

import dev.troupe.api.Authority;
import dev.troupe.api.Failures;
import dev.troupe.apiserver.audit.SourceAddresses;
import dev.troupe.authentication.Authenticator;
import dev.troupe.authentication.Tokens;
import dev.troupe.authorization.Impersonation;
import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * Lets the handler of a request call this server's own API as that request's user (ADR 64). The calls are ordinary requests,
 * so authorization, impersonation, flow control, admission and the audit log treat them as those of the client.
 */
public final class Loopback implements Tokens {
    private static final String PREFIX = "troupe-loopback.";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Map<String, UserInfo> users = new ConcurrentHashMap<>();
    private final String host;
    private final ApiServerPorts ports;
    private final Supplier<Authenticator> authenticators;

    /** @param host on which the server listens */
    Loopback(String host, ApiServerPorts ports, Supplier<Authenticator> authenticators) {
        this.host = host.equals("0.0.0.0") || host.equals("::") ? "127.0.0.1" : host;
        this.ports = ports;
        this.authenticators = authenticators;
    }

    @Override
    public Optional<UserInfo> caller(String token) {
        return token.startsWith(PREFIX) ? Optional.ofNullable(users.get(token)) : Optional.empty();
    }

    /** Opens a session. Only this server gets its token, which is valid until the session is closed. */
    public Session open(RequestContext origin) {
        return new Session(origin);
    }

    /** The calls on behalf of one request. Not for event loops, because it blocks. */
    public final class Session implements AutoCloseable {
        private final String token = PREFIX + UUID.randomUUID();
        private final Authenticator authenticator = authenticators.get();
        private final RequestContext origin;
        private final RestClient client;

        private Session(RequestContext origin) {
            this.origin = origin;
            HttpServerRequest request = origin.request();
            List<Map.Entry<String, String>> headers = new ArrayList<>();
            for (Map.Entry<String, String> header : request.headers()) {
                if (Impersonation.isHeader(header.getKey()) || header.getKey().equalsIgnoreCase("User-Agent")) {
                    headers.add(Map.entry(header.getKey(), header.getValue()));
                }
            }
            headers.add(Map.entry("X-Forwarded-For", String.join(",", SourceAddresses.of(request))));
            this.client = RestClient.builder(
                            Authority.https(host, request.localAddress().port()), tls())
                    .serverName("kubernetes") // the certificate may lack the address
                    .bearerToken(token)
                    .headers(headers)
                    .timeout(TIMEOUT)
                    .virtualThreads()
                    .build();
        }

        public RestClient client() {
            return client;
        }

        /**
         * Checks the credentials of the original request. Call this before each request, so that the work ends when they
         * expire or are revoked.
         */
        public void authenticate() throws IOException {
            Executor loop = work -> EventLoop.run(origin.context(), work);
            try {
                UserInfo user = CompletableFuture.supplyAsync(() -> authenticator.authenticate(origin.request()), loop)
                        .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join();
                users.put(token, user);
            } catch (CompletionException | RejectedExecutionException e) {
                throw new IOException("the server cannot confirm your credentials any more: " + Failures.text(e), e);
            }
        }

        @Override
        public void close() {
            users.remove(token);
            client.close();
        }
    }

    /** Without a client certificate, which would take precedence over the token. */
    private SSLContext tls() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    null, new TrustManager[] {new AuthorityTrust(ports.pki().trusted(), ports.clock())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot set up TLS for calls to the own API", e);
        }
    }
}
