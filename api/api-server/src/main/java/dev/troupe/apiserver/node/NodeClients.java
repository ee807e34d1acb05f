package dev.troupe.apiserver.node;

import dev.troupe.authentication.Tls;
import dev.troupe.httpproxy.LostPeerWatch;
import dev.troupe.httpproxy.ProxySettings;
import dev.troupe.httpproxy.ReverseProxy;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.kubeletapi.stream.Dialer;
import dev.troupe.kubeletapi.stream.PodAccess;
import dev.troupe.kubeletapi.stream.PodStreams;
import dev.troupe.kubeletapi.stream.StreamTarget;
import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.Identity;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.metrics.ResourceMetrics;
import dev.troupe.protocol.node.NodeAccess;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.ClientOptionsBase;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.TrustOptions;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The API server's client for other nodes: uses TLS with this node's identity, and connects only to nodes of this
 * cluster.
 */
public final class NodeClients {
    private final Vertx vertx;
    private final NodeTrust link;
    private final AuthorityTrust trust;
    private final InstantSource clock;
    private final EndpointRequests requests;

    /**
     * @param clock to check the validity of other nodes' certificates
     */
    public NodeClients(Vertx vertx, NodeTrust link, InstantSource clock) {
        this.vertx = vertx;
        this.link = link;
        this.trust = new AuthorityTrust(link.authorities(), clock);
        this.clock = clock;
        HttpClientOptions options = new HttpClientOptions();
        secure(options);
        this.requests = new EndpointRequests(vertx, vertx.createHttpClient(options));
    }

    /** Access to the pods of every node. */
    private PodAccess pods(NodeAccess local, ChangeFeed feed) {
        return new PodConnector(link.name(), PodAccess.local(local), feed, new RemoteLogs(requests));
    }

    /** Logs, exec, attach and port-forward for the pods of every node. */
    public PodStreams streams(NodeAccess local, ChangeFeed feed) {
        return new PodStreams(
                PodStreams.Callers.API_CLIENTS,
                pods(local, feed),
                dialer(),
                link.settings().streamTimeout());
    }

    /** The usage of every node. */
    public ResourceMetrics metrics(NodeAccess local, ChangeFeed feed) {
        return new NodeUsages(link.name(), local, feed, requests, clock);
    }

    /** What every node has recorded of its usage. */
    public PastUsages pastUsages(NodeAccess local, ChangeFeed feed) {
        return new LivePastUsages(link.name(), local, feed, requests);
    }

    /** The last lines of pods on every node. */
    public LogTails logTails(NodeAccess local, ChangeFeed feed) {
        return new LiveLogTails(link.name(), local, feed, requests);
    }

    /** Opens tunnels to this machine's runtime and to other nodes. */
    private Dialer dialer() {
        Dialer runtimes = Dialer.plain(vertx);
        NetClientOptions options = new NetClientOptions().setHostnameVerificationAlgorithm("HTTPS");
        secure(options);
        NetClient nodes = vertx.createNetClient(options);
        return target -> switch (target) {
            case StreamTarget.Runtime runtime -> runtimes.connect(runtime);
            case StreamTarget.Node node ->
                nodes.connect(node.port(), node.host())
                        .compose(socket -> NodePeer.check(socket.sslSession(), node.name())
                                .onFailure(stranger -> socket.close())
                                .map(socket))
                        .onSuccess(LostPeerWatch::start);
        };
    }

    /**
     * Proxies requests to other nodes' endpoints. Idle connections are closed after a moment, but busy ones may stay
     * open without limit, so a new proxy is created when this node's certificate changes.
     */
    public Supplier<ReverseProxy> relay(ProxySettings settings) {
        AtomicReference<Relaying> last =
                new AtomicReference<>(relaying(link.identity().get(), settings));
        return () -> {
            Identity current = link.identity().get();
            return last.updateAndGet(known -> known.identity().equals(current) ? known : relaying(current, settings))
                    .relay();
        };
    }

    private record Relaying(Identity identity, ReverseProxy relay) {}

    private Relaying relaying(Identity identity, ProxySettings settings) {
        return new Relaying(identity, new ReverseProxy(vertx, settings, options -> {
            secure(options);
            options.setTrustAll(false).setVerifyHost(true);
        }));
    }

    private void secure(ClientOptionsBase options) {
        Tls.show(options, link.identity(), link.settings().nativeTls());
        options.setTrustOptions(TrustOptions.wrap(trust));
        options.setConnectTimeout(
                Math.toIntExact(link.settings().connectTimeout().toMillis()));
        options.setSslHandshakeTimeout(link.settings().handshakeTimeout().toMillis());
        options.setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        options.setTcpNoDelay(true);
        options.setTcpKeepAlive(true);
    }
}
