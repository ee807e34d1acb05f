package dev.troupe.apiserver.access;

import static dev.troupe.apiserver.access.CertificateKind.accepted;
import static dev.troupe.apiserver.access.CertificateKind.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.admission.certificate.TrustBundleStrategy;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.testkit.StandInSigner;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ClusterTrustBundles at the API server. */
final class TrustBundleApiTest {
    private static final String BUNDLES = CertificateKind.GROUP + "/v1/clustertrustbundles";
    private static final String SIGNER = "example.com/one";
    private static final String NAME = "example.com:one:a";
    private static final CertificateAuthority AUTHORITY = CertificateAuthority.create("one", Instant.now());
    private static final String CA = AUTHORITY.self().certificatePem();

    private ServerFixture server;
    private CertificateKind bundles;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
        server.cluster.use(Resources.CLUSTER_TRUST_BUNDLES, new TrustBundleStrategy(server.ports.roles()));
        bundles = new CertificateKind(server, BUNDLES);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static ObjectNode bundle(String name, String signer, String pem) {
        ObjectNode bundle =
                Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "ClusterTrustBundle");
        bundle.putObject("metadata").put("name", name);
        bundle.putObject("spec").put("signerName", signer).put("trustBundle", pem);
        return bundle;
    }

    private HttpResponse<String> create(String name, String signer, String pem) throws Exception {
        return server.post(BUNDLES, bundle(name, signer, pem).toString());
    }

    @Test
    void supportsAllOperations() throws Exception {
        bundles.checkDiscovery("clustertrustbundles");
        bundles.checkOperations(bundle(NAME, SIGNER, CA));
    }

    @Test
    void listsBySigner() throws Exception {
        accepted(create(NAME, SIGNER, "text may stand\n" + CA + "around blocks"));
        accepted(create("plain", "", StandInSigner.NAMELESS_CA));
        assertThat(bundles.rows("spec.signerName=" + SIGNER)).containsExactly(List.of(NAME, SIGNER));
        assertThat(bundles.rows("spec.signerName=")).containsExactly(List.of("plain", "<none>"));
    }

    @Test
    void theNameFollowsTheSignerWhichStays() throws Exception {
        assertThat(refused(422, create("a", SIGNER, CA))).contains("must be named with prefix example.com:one:");
        assertThat(refused(422, create(NAME, "", CA))).contains("must not have \":\" in its name");
        assertThat(refused(422, create("com:one:a", "com/one", CA))).contains("at least two segments");
        accepted(create(NAME, SIGNER, CA));
        assertThat(refused(
                        422,
                        server.patch(
                                BUNDLES + '/' + NAME, CertificateKind.MERGE, "{\"spec\": {\"signerName\": null}}")))
                .contains("spec.signerName: Invalid value: \"\": field is immutable");
    }

    @Test
    void containsOnlyDistinctAuthorities() throws Exception {
        Map<String, String> errors = Map.of(
                "",
                "at least one trust anchor must be provided",
                CA + AUTHORITY.self().keyPem(),
                "entry 1 has bad block type: PRIVATE KEY",
                CA.replaceFirst("\n", "\nA: b\n\n"),
                "entry 0 has PEM block headers",
                CA.replaceFirst("\nMII", "\nAAA"),
                "entry 0 does not parse as X.509",
                AUTHORITY.client("a", List.of(), Instant.now()).certificatePem(),
                "entry 0 does not have the CA bit set",
                CA + CA,
                "duplicate trust anchor (indices [0 1])",
                CA + "a".repeat(1024 * 1024),
                "may not be more than 1048576 bytes");
        for (Map.Entry<String, String> error : errors.entrySet()) {
            assertThat(refused(422, create("a", "", error.getKey()))).contains(error.getValue());
        }
    }

    @Test
    void aSignersBundleNeedsTheVerbAttest() throws Exception {
        bundles.grant("ann", "*", "clustertrustbundles");
        accepted(bundles.sendAs("ann", "POST", BUNDLES, bundle("plain", "", CA).toString()));
        assertThat(refused(
                        403,
                        bundles.sendAs(
                                "ann", "POST", BUNDLES, bundle(NAME, SIGNER, CA).toString())))
                .contains("user not permitted to attest for signerName \"example.com/one\"");

        accepted(create(NAME, SIGNER, CA));
        String path = BUNDLES + '/' + NAME;
        String label = "{\"metadata\": {\"labels\": {\"live\": \"yes\"}}}";
        accepted(bundles.sendAs("ann", "PATCH", path, "{\"metadata\": {\"finalizers\": [\"example.com/a\"]}}"));
        refused(403, bundles.sendAs("ann", "PATCH", path, label));
        bundles.grant("ann", "attest", "signers", "example.com/*");
        accepted(bundles.sendAs("ann", "PATCH", path, label));
    }

    @Test
    void serviceAccountsAndWorkersReadAllBundles(@TempDir Path directory) throws Exception {
        accepted(create(NAME, SIGNER, CA));
        accepted(bundles.sendAs("system:serviceaccount:default:web", "GET", BUNDLES, ""));
        refused(403, bundles.sendAs("ann", "GET", BUNDLES, ""));
        try (WorkerFixture worker = new WorkerFixture(server, directory, "w1");
                WorkerFixture.Feed feed = worker.listen()) {
            accepted(worker.get(BUNDLES));
            refused(403, worker.merge(BUNDLES + '/' + NAME, "{}"));
            JsonNode line = feed.until(text -> text.contains("clustertrustbundles") || text.equals("SYNCED"));
            assertThat(line.at("/object/spec/trustBundle").asText()).isEqualTo(CA);
        }
    }
}
