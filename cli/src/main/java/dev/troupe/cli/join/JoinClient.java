package dev.troupe.cli.join;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.ServerAddress;
import dev.troupe.pki.BootstrapToken;
import dev.troupe.pki.Egress;
import dev.troupe.pki.PublicKeyHash;
import dev.troupe.pki.client.RestClient;
import dev.troupe.pki.client.RestRequest;
import dev.troupe.pki.client.RestResponse;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.node.OldestRelease;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends this machine's request to join a cluster. */
final class JoinClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);
    private static final int CREATED = 201;
    private static final int UNAUTHORIZED = 401;

    /**
     * The status codes of a starting or busy cluster, after which the request is retried. A retry gets the same subnet.
     */
    private static final Set<Integer> LATER = Set.of(429, 503, 504);

    private static final Pattern KUBERNETES_MINOR = Pattern.compile("\"minor\"\\s*:\\s*\"(\\d{1,9})");

    /** Troupe 0.4.0 reports the same Kubernetes as the oldest release, but refuses every newer machine with these words. */
    private static final String REFUSAL_OF_0_4 = "this machine has Troupe 0.1.0";

    private final ServerAddress server;
    private final BootstrapToken token;
    private final Set<PublicKeyHash> hashes;
    private final Duration timeout;

    /** @param timeout how long to retry while the cluster does not answer */
    JoinClient(ServerAddress server, BootstrapToken token, Set<PublicKeyHash> hashes, Duration timeout) {
        if (hashes.isEmpty()) {
            throw new IllegalArgumentException(
                    "the identity of the cluster can only be verified with the hash of its CA;"
                            + " give it with --discovery-token-ca-cert-hash");
        }
        this.server = server;
        this.token = token;
        this.hashes = hashes;
        this.timeout = timeout;
    }

    /** The cluster's response, and the CA that signed its certificate. */
    record Admitted(NodeCredentials admission, X509Certificate authority) {}

    /** The cluster does not answer, or cannot yet: it may still be starting. */
    private static final class NotYet extends IOException {
        private static final long serialVersionUID = 1L;

        NotYet(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** The cluster runs a version beside which this one may not run. */
    private static final class RetiredCluster extends IOException {
        private static final long serialVersionUID = 1L;

        RetiredCluster(String message) {
            super(message);
        }
    }

    /** @throws IOException if the cluster cannot be reached, is not the expected one, or refuses; with the reason */
    Admitted ask(JoinRequest request) throws IOException, InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        for (boolean first = true; ; first = false) {
            try {
                return askOnce(request);
            } catch (NotYet e) {
                if (System.nanoTime() + BETWEEN_TRIES.toNanos() > end) {
                    throw e;
                }
                if (first) {
                    System.out.println(
                            "[discovery] " + Failures.text(e) + ". Trying again for " + timeout.toSeconds() + " s");
                }
                Thread.sleep(BETWEEN_TRIES);
            }
        }
    }

    private Admitted askOnce(JoinRequest request) throws IOException, InterruptedException {
        PinnedCaTrustManager trust = new PinnedCaTrustManager(hashes);
        RestResponse response = send(request, trust);
        if (LATER.contains(response.status())) {
            throw new NotYet(refusal(response), null);
        }
        if (response.text().contains(REFUSAL_OF_0_4)) {
            throw retiredCluster();
        }
        if (response.status() != CREATED) {
            throw new IOException(refusal(response));
        }
        NodeCredentials admission = NodeCredentials.read(Json.read(response.bytes()));
        return new Admitted(admission, trust.found().orElseThrow(() -> new IOException("the server sent no CA")));
    }

    private RestResponse send(JoinRequest request, PinnedCaTrustManager trust)
            throws IOException, InterruptedException {
        RestClient.Builder builder = RestClient.builder(server.uri(""), Egress.context(trust))
                .anyAddress()
                .connectTimeout(CONNECT_TIMEOUT)
                .responseTimeout(TIMEOUT);
        try (RestClient anonymous = builder.build();
                RestClient client = builder.bearerToken(token.text()).build()) {
            RestResponse version = anonymous.get("/version").sendInterruptibly();
            if (LATER.contains(version.status())) {
                return version;
            }
            refuseRetired(version.text());
            return client.post(JoinRequest.PATH)
                    .body(RestRequest.JSON, request.toJson())
                    .sendInterruptibly();
        } catch (RetiredCluster e) {
            throw e;
        } catch (IOException e) {
            if (e instanceof ConnectException || e instanceof HttpConnectTimeoutException) {
                // The client's own message would name the address a second time.
                Throwable why = e instanceof ConnectException ? e.getCause() : e;
                throw new NotYet(
                        "nothing answers at " + server + "; is the first node started, and its port open?", why);
            }
            throw new IOException(reason(e), e);
        }
    }

    /** A cluster does not tell its version to a machine that has not joined, but everybody may read which Kubernetes it reports. */
    private void refuseRetired(String version) throws RetiredCluster {
        Matcher minor = KUBERNETES_MINOR.matcher(version);
        if (minor.find() && Integer.parseInt(minor.group(1)) < OldestRelease.KUBERNETES_MINOR) {
            throw retiredCluster();
        }
    }

    private RetiredCluster retiredCluster() {
        return new RetiredCluster("the cluster at " + server + " runs " + OldestRelease.OLDER
                + ", or is no Troupe cluster; upgrade it before this machine joins. " + OldestRelease.WAY);
    }

    private String reason(IOException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof PinnedCaTrustManager.NotPinned) {
                return server + ": " + Failures.text(cause);
            }
        }
        return "cannot talk to " + server + ": " + Failures.text(failure);
    }

    private String refusal(RestResponse response) {
        if (response.status() == UNAUTHORIZED) {
            return "the cluster at " + server + " does not accept the token " + token.id()
                    + ": it has expired, was deleted, or never existed. Create another on a control node:"
                    + " troupe token create --print-join-command";
        }
        try {
            JsonNode body = Json.read(response.bytes());
            ApiException status = ApiException.fromStatus(body);
            return "the cluster at " + server + " refuses: " + status.text() + " (" + status.code() + " "
                    + status.reason() + ")";
        } catch (UncheckedIOException notJson) {
            return "the server at " + server + " answers " + response.status() + ": it is not a Troupe server";
        }
    }
}
