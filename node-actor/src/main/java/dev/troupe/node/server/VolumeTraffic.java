package dev.troupe.node.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Authority;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authentication.Tls;
import dev.troupe.httpserver.Answer;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.ClientCertificates;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.volume.copy.VolumeExchange;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Carries the requests for the content of volumes between the endpoints of nodes, in both directions. */
public final class VolumeTraffic implements VolumeExchange {
    private static final int OK = 200;
    private static final long SILENCE_MILLIS = 30_000;
    private static final int MAX_CONNECTIONS = 16;

    private final Vertx vertx;
    private final NodeTrust link;
    private final ChangeFeed feed;
    private final InstantSource clock;
    private @Nullable HttpClient client;
    private volatile @Nullable VolumeExchange sender;

    VolumeTraffic(Vertx vertx, NodeTrust link, ChangeFeed feed, InstantSource clock) {
        this.vertx = vertx;
        this.link = link;
        this.feed = feed;
        this.clock = clock;
    }

    /** @param answers gets the requests of other nodes */
    public void answerWith(VolumeExchange answers) {
        sender = answers;
    }

    /** @param node the caller, by its certificate */
    void handle(String node, String copy, RequestContext requestContext) {
        HttpServerRequest request = requestContext.request();
        VolumeExchange answers = sender;
        String length = String.valueOf(request.getHeader(HttpHeaders.CONTENT_LENGTH));
        if (!length.matches("\\d{1,4}") || Integer.parseInt(length) > MAX_REQUEST_BYTES) {
            throw ApiException.tooLarge("the request must state a length of at most " + MAX_REQUEST_BYTES + " bytes");
        }
        if (answers == null) {
            throw ApiException.unavailable("this node still starts, or has no volumes", 1);
        }
        Future<Buffer> body = request.body();
        request.resume();
        requestContext.send(body.toCompletionStage()
                .thenCompose(bytes -> answers.call(node, copy, bytes.getBytes()))
                .thenApply(bytes -> new Answer(OK, "application/octet-stream", bytes, List.of(), Map.of())));
    }

    @Override
    public CompletionStage<byte[]> call(String node, String copy, byte[] body) {
        JsonNode status = feed.find(ResourceKey.clusterScoped(Resources.NODES, node))
                .map(found -> found.view().path("status"))
                .orElse(MissingNode.getInstance());
        Optional<String> address = status.path("addresses")
                .valueStream()
                .filter(each -> Json.text(each, "type").equals("InternalIP"))
                .map(each -> Json.text(each, "address"))
                .findFirst();
        if (address.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("the cluster has no address of this node"));
        }
        int port = status.at("/daemonEndpoints/kubeletEndpoint/Port")
                .asInt(link.settings().port());
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setServer(SocketAddress.inetSocketAddress(port, address.get()))
                .setHost(Authority.bracketed(address.get()))
                .setPort(port)
                .setURI(PATH + copy)
                .setConnectTimeout(SILENCE_MILLIS)
                .setIdleTimeout(SILENCE_MILLIS);
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        // On the event loop, no part of the response arrives before its handler is set.
        vertx.runOnContext(_ -> client().request(options)
                .compose(request -> send(request, node, body))
                .onComplete(answer::complete, answer::completeExceptionally));
        return answer;
    }

    private static Future<byte[]> send(HttpClientRequest request, String node, byte[] body) {
        if (!ClientCertificates.isOfNode(request.connection().sslSession(), node)) {
            request.connection().close();
            return Future.failedFuture(new IOException("another machine has the address of this node"));
        }
        return request.send(Buffer.buffer(body))
                .compose(response -> response.body().map(bytes -> {
                    if (response.statusCode() != OK) {
                        throw ApiException.fromStatus(Json.read(bytes.getBytes()));
                    }
                    return bytes.getBytes();
                }));
    }

    /** Most nodes never need it. The certificate must name the node, which is more than its address. */
    private synchronized HttpClient client() {
        if (client == null) {
            HttpClientOptions options = new HttpClientOptions().setVerifyHost(false);
            Tls.show(options, link.identity(), link.settings().nativeTls());
            options.setTrustOptions(TrustOptions.wrap(new AuthorityTrust(link.authorities(), clock)))
                    .setConnectTimeout(
                            Math.toIntExact(link.settings().connectTimeout().toMillis()));
            client = vertx.createHttpClient(
                    options,
                    new PoolOptions()
                            .setHttp1MaxSize(MAX_CONNECTIONS)
                            .setMaxLifetime(5)
                            .setMaxLifetimeUnit(TimeUnit.MINUTES));
        }
        return client;
    }
}
