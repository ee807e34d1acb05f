package dev.troupe.nodeprocess;

import static dev.troupe.nodeprocess.SigningCluster.pod;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.aggregation.FrontProxy;
import dev.troupe.apiserver.aggregation.FrontProxyCertificate;
import dev.troupe.apiserver.node.OtherNode;
import dev.troupe.pki.Authorities;
import dev.troupe.pki.AuthorityTrust;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.ReversingCipher;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.apache.pekko.remote.artery.tcp.ssl.X509Readers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.CollectionConverters;

/** Who gets a certificate of the signer troupe.dev/pod, and what it says. */
class PodSignerTest {
    private static final String SPIFFE = "spiffe://cluster.local/ns/shop/sa/web";

    private final SigningCluster cluster = new SigningCluster();
    private final KeyPair keys = CertificateAuthority.newKeys();

    @BeforeEach
    void start() {
        cluster.startPublisher();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private StoredObject web(String... addresses) {
        return cluster.objects.put(pod("shop", "web", "web", addresses));
    }

    private static List<String> names(X509Certificate certificate) throws Exception {
        return certificate.getSubjectAlternativeNames().stream()
                .map(name -> name.get(1).toString())
                .toList();
    }

    private static PodBuilder member(String namespace, String name, String account) {
        PodBuilder pod = pod(namespace, name, account, "192.0.2.1");
        pod.spec().put("hostname", name).put("subdomain", "members");
        return pod;
    }

    @Test
    void certifiesThePodsAccountAddressesAndName() throws Exception {
        PodBuilder pod = member("shop", "web-0", "web")
                .with(tree -> SigningCluster.setAddresses(tree, "10.42.0.7", "fd00:42::7"));
        X509Certificate certificate = cluster.issue(pod);

        certificate.verify(cluster.bundle(OwnTrustBundles.PODS).getFirst().getPublicKey());
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=web.shop");
        assertThat(names(certificate))
                .containsExactly("10.42.0.7", "fd00:42:0:0:0:0:0:7", "web-0.members.shop.svc.cluster.local", SPIFFE);
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(certificate.getBasicConstraints()).isNegative();
    }

    @ParameterizedTest
    @CsvSource({"3600, 3600", "86400, 86400", "7862400, 86400"})
    void livesAtMostADayAndIsRenewedAfterHalf(int asked, int given) throws Exception {
        ResourceKey request = cluster.request(web("10.42.0.7"), keys, spec -> spec.put("maxExpirationSeconds", asked));
        Instant start = cluster.clock.instant().minusSeconds(120);
        assertThat(cluster.certificate(request).getNotBefore()).isEqualTo(start);
        assertThat(cluster.certificate(request).getNotAfter()).isEqualTo(start.plusSeconds(given));
        assertThat(Json.text(cluster.status(request), "beginRefreshAt"))
                .isEqualTo(Timestamps.format(start.plusSeconds(given / 2)));
    }

    @ParameterizedTest
    @CsvSource({"RSA, 3072", "RSA, 4096", "EC, 256", "EC, 384", "EC, 521", "Ed25519, 255"})
    void signsEachTypeOfKey(String algorithm, int bits) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        KeyPair pair = generator.generateKeyPair();
        assertThat(cluster.certificate(cluster.request(web("10.42.0.7"), pair, _ -> {}))
                        .getPublicKey())
                .isEqualTo(pair.getPublic());
    }

    /** Pekko accepts a peer that has one of these names too. */
    private Set<String> pekkoNames(PodBuilder pod) throws Exception {
        return new HashSet<>(CollectionConverters.asJava(X509Readers.getAllSubjectNames(cluster.issue(pod))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"web", "web.v2", "an-account-whose-name-is-too-long-for-the-common-name-of-a-certificate"})
    void onlyPodsOfOneAccountAndNamespaceShareAName(String account) throws Exception {
        Set<String> own = pekkoNames(member("shop", "web-0", account));
        assertThat(own).allMatch(name -> name.length() <= 64);
        assertThat(pekkoNames(member("shop", "web-1", account))).containsAnyElementsOf(own);
        assertThat(pekkoNames(member("shop", "web-2", "other"))).doesNotContainAnyElementsOf(own);
        assertThat(pekkoNames(member("bank", "web-0", account))).doesNotContainAnyElementsOf(own);
        assertThat(pekkoNames(member("local", "web-0", "web-0.members.shop.svc.cluster")))
                .doesNotContainAnyElementsOf(own);
    }

    private String answer(ResourceKey request) {
        JsonNode condition = cluster.status(request).at("/conditions/0");
        return Json.text(condition, "type") + ' ' + Json.text(condition, "reason");
    }

    @Test
    void deniesWhatThePodDoesNotConfirm() throws Exception {
        StoredObject pod = web("10.42.0.7");
        assertThat(answer(cluster.request(pod, keys, spec -> spec.put("podName", "other"))))
                .isEqualTo("Denied PodNotFound");
        assertThat(answer(cluster.request(pod, keys, spec -> spec.put("podUID", "other"))))
                .isEqualTo("Denied PodNotFound");
        assertThat(answer(cluster.request(pod, keys, spec -> spec.put("nodeName", "other"))))
                .isEqualTo("Denied PodMismatch");
        assertThat(answer(cluster.request(pod, keys, spec -> spec.put("serviceAccountName", "other"))))
                .isEqualTo("Denied PodMismatch");
        assertThat(answer(cluster.request(
                        pod,
                        keys,
                        spec -> spec.putObject("unverifiedUserAnnotations").put("a.b/c", "d"))))
                .isEqualTo("Denied InvalidUnverifiedUserAnnotations");
    }

    @Test
    void waitsForTheAddressUnlessThePodEnds() throws Exception {
        StoredObject pod = web();
        ResourceKey request = cluster.request(pod);
        assertThat(cluster.status(request)).isEmpty();
        cluster.objects.edit(pod.key(), tree -> SigningCluster.setAddresses(tree, "10.42.0.7"));
        assertThat(names(cluster.certificate(request))).containsExactly("10.42.0.7", SPIFFE);

        StoredObject ending = cluster.objects.put(pod("shop", "job", "web"));
        ResourceKey late = cluster.request(ending);
        cluster.objects.edit(ending.key(), tree -> Json.child(tree, "status").put("phase", "Failed"));
        assertThat(answer(late)).isEqualTo("Denied PodFinished");
    }

    @Test
    void aLateViewGivesNoFormerAddress() throws Exception {
        cluster.objects.put(pod("bank", "vault", "vault", "10.42.0.7"));
        StoredObject pod = web("10.42.0.7");
        ResourceKey request = cluster.request(pod);
        cluster.objects.holdFeed();
        cluster.objects.edit(pod.key(), tree -> SigningCluster.setAddresses(tree, "10.42.0.8"));
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(names(cluster.certificate(request))).containsExactly("10.42.0.8", SPIFFE);
    }

    @Test
    void leavesOutAddressesThatAreNotThePodsAlone() throws Exception {
        PodBuilder ofHost = pod("shop", "host", "web", "10.42.0.1");
        ofHost.spec().put("hostNetwork", true);
        assertThat(names(cluster.issue(ofHost))).containsExactly(SPIFFE);
        assertThat(names(cluster.issue(pod("shop", "foreign", "web", "10.43.0.1"))))
                .containsExactly(SPIFFE);

        cluster.objects.put(pod("bank", "vault", "vault", "10.42.0.7"));
        ResourceKey request = cluster.request(web("10.42.0.7"));
        cluster.clock.advance(Duration.ofSeconds(30));
        assertThat(names(cluster.certificate(request))).containsExactly(SPIFFE);
        assertThat(cluster.status(request).at("/conditions/0/message").asText()).contains("left out", "10.42.0.7");
        assertThat(cluster.events.messages("AddressLeftOut"))
                .singleElement()
                .asString()
                .contains("10.42.0.7");
        assertThat(Json.text(cluster.status(request), "beginRefreshAt"))
                .isEqualTo(Timestamps.format(cluster.clock.instant().plus(Duration.ofMinutes(8))));
    }

    @Test
    void waitsForANeighbourWhoseStatusIsOutdated() throws Exception {
        StoredObject neighbour = cluster.objects.put(pod("bank", "vault", "vault", "10.42.0.7"));
        ResourceKey request = cluster.request(web("10.42.0.7"));
        cluster.objects.edit(neighbour.key(), tree -> SigningCluster.setAddresses(tree, "10.42.0.8"));
        cluster.clock.advance(Duration.ofSeconds(1));
        assertThat(names(cluster.certificate(request))).containsExactly("10.42.0.7", SPIFFE);
    }

    @Test
    void deletesTheRequestsOfAllSignersAfterAQuarterOfAnHour() throws Exception {
        StoredObject pod = web("10.42.0.7");
        cluster.request(pod);
        ResourceKey foreign = cluster.request(pod, keys, spec -> spec.put("signerName", "example.com/one"));
        cluster.clock.advance(Duration.ofMinutes(14));
        assertThat(cluster.status(foreign)).isEmpty();
        assertThat(cluster.objects.committed(Resources.POD_CERTIFICATE_REQUESTS))
                .hasSize(2);
        cluster.clock.advance(Duration.ofMinutes(1));
        assertThat(cluster.objects.committed(Resources.POD_CERTIFICATE_REQUESTS))
                .isEmpty();
    }

    @Test
    void theCertificateGivesNoAccessToTheCluster() throws Exception {
        X509Certificate certificate = cluster.certificate(cluster.request(web("10.42.0.7"), keys, _ -> {}));
        try (ServerFixture server = new ServerFixture();
                OtherNode node = OtherNode.of(server)) {
            // A client sends only a chain that names a CA of the server.
            X509Certificate clusterCa = server.pki.authority().self().certificate();
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(
                    new Identity(certificate, keys.getPrivate())
                            .keyManagers(cluster.bundle(OwnTrustBundles.PODS).getFirst(), clusterCa),
                    new TrustManager[] {new AuthorityTrust(Authorities.of(clusterCa), InstantSource.system())},
                    null);
            try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
                for (URI uri : List.of(server.uri("/version"), server.uri("/api/v1/pods"), node.uri("/pods"))) {
                    HttpRequest request = HttpRequest.newBuilder(uri)
                            .header("X-Remote-User", "admin")
                            .build();
                    HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
                    assertThat(response.sslSession().orElseThrow().getLocalCertificates())
                            .contains(certificate);
                    assertThat(response.statusCode()).as(uri.getPath()).isEqualTo(401);
                }
            }
        }

        cluster.run(FrontProxyCertificate.create(cluster.context, () -> cluster.clusterCa, ReversingCipher.INSTANCE));
        JsonNode trusted = cluster.objects.existing(FrontProxy.CONFIG).view().path("data");
        for (String field : List.of("client-ca-file", FrontProxy.AUTHORITIES)) {
            assertThat(Pem.parseCertificates(Json.text(trusted, field)))
                    .doesNotContainAnyElementsOf(cluster.bundle(OwnTrustBundles.PODS));
        }
    }
}
