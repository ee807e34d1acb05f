package dev.troupe.apiserver.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.authentication.Tls;
import dev.troupe.httpproxy.Backend;
import dev.troupe.httpproxy.ProxySettings;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The connections to an aggregated API server, with its own trusted certificates. */
final class RemoteServer {
    private static final ProxySettings PROXY_SETTINGS =
            new ProxySettings(Duration.ofSeconds(5), Duration.ofMinutes(10), Duration.ofSeconds(60), 1_000);

    private static final int CHECK_MILLIS = 5_000;
    private static final int OK = 200;
    private static final int REDIRECT = 300;
    private static final UserInfo AGGREGATOR = new UserInfo("system:kube-aggregator", List.of(UserInfo.MASTERS));

    private final RemoteApi api;
    private final FrontProxy identity;
    private final ReverseProxy proxy;
    private final HttpClientAgent client;

    /** @throws RuntimeException if the trusted certificates cannot be read */
    RemoteServer(Vertx vertx, RemoteApi api, FrontProxy identity, boolean nativeTls) {
        this.api = api;
        this.identity = identity;
        this.proxy = new ReverseProxy(vertx, PROXY_SETTINGS, options -> secure(options, nativeTls), api.host());
        HttpClientOptions options = new HttpClientOptions().setConnectTimeout(CHECK_MILLIS);
        secure(options, nativeTls);
        this.client = vertx.createHttpClient(options);
    }

    private void secure(HttpClientOptions options, boolean nativeTls) {
        Tls.show(options, identity::client, nativeTls);
        options.setTrustAll(api.insecure()).setVerifyHost(!api.insecure());
        if (!api.insecure()) {
            options.setTrustOptions(Tls.trust(api.authorities(), Egress.ofProcess()));
        }
    }

    RemoteApi api() {
        return api;
    }

    /** Whether these are the connections for this APIService and identity. */
    boolean isFor(RemoteApi other, FrontProxy own) {
        return api.equals(other) && identity.equals(own);
    }

    ReverseProxy proxy() {
        return proxy;
    }

    /** Reads a document as this cluster's aggregator; fails for any other response than success. */
    Future<JsonNode> read(Backend backend, String path) {
        MultiMap user = MultiMap.caseInsensitiveMultiMap().set("Accept", "application/json");
        RemoteUser.set(user, AGGREGATOR);
        RequestOptions request = new RequestOptions()
                .setMethod(HttpMethod.GET)
                .setServer(SocketAddress.inetSocketAddress(backend.port(), backend.host()))
                .setHost(api.host())
                .setPort(backend.port())
                .setSsl(true)
                .setURI(path)
                .setTimeout(CHECK_MILLIS)
                .setHeaders(user);
        return client.request(request).compose(sent -> sent.send()).compose(response -> {
            int code = response.statusCode();
            return code < OK || code >= REDIRECT
                    ? Future.failedFuture(new IOException("bad status from " + url(backend, path) + ": " + code))
                    : response.body().map(body -> Json.read(body.getBytes()));
        });
    }

    static String url(Backend backend, String path) {
        return "https://" + backend.authority() + path;
    }

    void close() {
        proxy.close();
        client.close();
    }
}
