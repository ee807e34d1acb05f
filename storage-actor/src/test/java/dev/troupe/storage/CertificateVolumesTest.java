package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.volume.csi.CsiDrivers;
import dev.troupe.storage.adapter.LoopImages;
import dev.troupe.storage.port.HostStorage;
import dev.troupe.storage.port.Mounts;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.testkit.StandInSigner;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node gets and renews the certificates in a pod's volume. Certificates last an hour, and are due after half of it. */
@SuppressWarnings("NullAway.Init") // JUnit sets the fields before each test
class CertificateVolumesTest {
    private static final ResourceKey BUNDLE = ResourceKey.clusterScoped(Resources.CLUSTER_TRUST_BUNDLES, "ours");
    private static final String NOT_YET =
            "MountVolume.SetUp failed for volume \"v\" : credential bundle is not issued yet";

    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final RecordedEvents events = new RecordedEvents();
    private final StandInSigner signer = new StandInSigner();
    private Duration nodeClockAhead = Duration.ZERO;
    private NodeVolumes volumes;
    private Pod pod;

    @TempDir
    Path folder;

    @BeforeEach
    void start() {
        cluster.put(Builders.node("n1"));
        cluster.put((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"namespace": "shop", "name": "app"}}"""));
        putBundle(signer.authority());
        ObjectNode tree = Builders.pod("shop", "web").onNode("n1").tree();
        tree.withObject("/spec").put("serviceAccountName", "app").set("volumes", Json.read("""
            [{"name": "v", "projected": {"sources": [
              {"clusterTrustBundle": {"name": "ours", "path": "ca.pem"}},
              {"podCertificate": {"signerName": "example.com/a", "keyType": "ECDSAP256", "maxExpirationSeconds": 3600,
                "credentialBundlePath": "both.pem", "keyPath": "key.pem", "certificateChainPath": "tls/chain.pem"}}]}}]"""));
        pod = cluster.put(tree).as(Pod.class);
        moveTo("10.0.0.5");
        startTroupe();
    }

    private void startTroupe() {
        // Every folder counts as mounted.
        Mounts mounts = (Mounts) Proxy.newProxyInstance(
                Mounts.class.getClassLoader(),
                new Class<?>[] {Mounts.class},
                (_, method, arguments) -> method.getName().equals("below") ? List.of(arguments[0]) : null);
        VolumeLookup lookup = new VolumeLookup(
                new Stamping(), cluster, events, () -> clock.instant().plus(nodeClockAhead), Map::of);
        volumes = Volumes.of(
                folder, new HostStorage(mounts, new LoopImages()), new NoImageMounts(), CsiDrivers.NONE, lookup);
    }

    /** Writes with the cluster's time, as an API server does. */
    private final class Stamping implements ObjectClient {
        @Override
        public CompletionStage<StoredObject> get(ResourceKey key) {
            return cluster.get(key);
        }

        @Override
        public CompletionStage<WriteResponse> write(WriteRequest request) {
            return cluster.write(request.with(WriteOptions.internal("kubelet", clock.instant())));
        }
    }

    private void putBundle(String pem) {
        ObjectNode bundle =
                Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "ClusterTrustBundle");
        bundle.putObject("metadata").put("name", BUNDLE.name());
        bundle.putObject("spec").put("trustBundle", pem);
        cluster.put(BUNDLE, bundle);
    }

    private void moveTo(String address) {
        pod.setStatus(new PodStatusBuilder().withPodIPs(new PodIP(address)).build());
    }

    private void mount() {
        volumes.mount(pod).toCompletableFuture().join();
    }

    private void assertHeld(String why) {
        assertThatThrownBy(this::mount).hasMessageContaining(why);
    }

    /** Lets time pass, with the agent's update in each minute. */
    private void pass(int minutes) {
        for (int i = 0; i < minutes; i++) {
            clock.advance(Duration.ofMinutes(1));
            volumes.update(pod).toCompletableFuture().join();
        }
    }

    private List<StoredObject> open() {
        return cluster.committed(Resources.POD_CERTIFICATE_REQUESTS).stream()
                .filter(request -> request.tree().at("/status/conditions").isEmpty())
                .toList();
    }

    private StoredObject onlyOpen() {
        assertThat(open()).hasSize(1);
        return open().getFirst();
    }

    private void answer(ObjectNode status) {
        cluster.edit(onlyOpen().key(), request -> request.set("status", status));
    }

    /** Issues the open request, and checks that the volume gets its certificate. */
    private void issue() {
        ObjectNode status = signer.issue(onlyOpen().tree(), clock.instant());
        answer(status);
        mount();
        assertThat(read("tls/chain.pem")).isEqualTo(Json.text(status, "certificateChain"));
        assertThat(read("both.pem")).isEqualTo(read("key.pem") + read("tls/chain.pem"));
    }

    private String startPod() {
        assertHeld(NOT_YET);
        issue();
        return read("key.pem");
    }

    private Path volume() {
        return folder.resolve("pods/" + pod.getMetadata().getUid() + "/volumes/kubernetes.io~projected/v");
    }

    private String read(String path) {
        try {
            return Files.readString(volume().resolve(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "RSA3072, SHA256withRSA, 422", "RSA4096, SHA256withRSA, 550", "ECDSAP256, SHA256withECDSA, 91",
        "ECDSAP384, SHA256withECDSA, 120", "ECDSAP521, SHA256withECDSA, 158", "ED25519, Ed25519, 44"
    })
    void makesEachTypeOfKey(String type, String algorithm, int publicKeyBytes) throws GeneralSecurityException {
        pod.getSpec()
                .getVolumes()
                .getFirst()
                .getProjected()
                .getSources()
                .get(1)
                .getPodCertificate()
                .setKeyType(type);
        byte[] key = Base64.getMimeDecoder().decode(startPod().replaceAll("-----[A-Z ]+-----", ""));
        PublicKey certified = Pem.parseCertificate(read("tls/chain.pem")).getPublicKey();
        assertThat(certified.getEncoded()).hasSize(publicKeyBytes);
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(
                KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(key)));
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        assertThat(signature.verify(signed)).isTrue();
    }

    @Test
    void theRequestBelongsToThePodAndTheKeyStaysInItsVolume() throws IOException {
        assertHeld(NOT_YET);
        JsonNode request = onlyOpen().tree();
        assertThat(request.at("/metadata/ownerReferences/0/uid").asText())
                .isEqualTo(pod.getMetadata().getUid());
        assertThat(request.at("/spec/serviceAccountUID").asText())
                .isEqualTo(cluster.committed(Resources.SERVICE_ACCOUNTS)
                        .getFirst()
                        .header()
                        .uid());
        issue();
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).allMatch(file -> file.startsWith(volume()));
        }
    }

    @Test
    void renewsWithANewKeyWhenTheSignerSays() {
        String key = startPod();
        pass(29);
        assertThat(open()).isEmpty();
        pass(2);
        assertThat(read("key.pem")).isEqualTo(key);
        issue();
        assertThat(read("key.pem")).isNotEqualTo(key);
        assertThat(events.all()).isEmpty();
    }

    @Test
    void renewsWhenTheAnnotationChanges() {
        startPod();
        pod.getMetadata().setAnnotations(Map.of("troupe.dev/renew-certificates", "1"));
        pass(1);
        issue();
        pass(5);
        assertThat(open()).isEmpty();
    }

    @Test
    void aRestartKeepsTheCertificateAndItsTimeAndUpdatesOtherFiles() {
        String key = startPod();
        pass(20);
        startTroupe();
        String other = new StandInSigner().authority();
        putBundle(other);
        mount();
        assertThat(read("ca.pem")).isEqualTo(other);
        pass(9);
        assertThat(read("key.pem")).isEqualTo(key);
        assertThat(open()).isEmpty();
        pass(1);
        issue();
    }

    @Test
    void anotherAddressHoldsThePodUntilItHasANewCertificate() {
        String key = startPod();
        moveTo("10.0.0.6");
        assertHeld(NOT_YET);
        startTroupe();
        cluster.erase(onlyOpen().key());
        assertHeld(NOT_YET);
        issue();
        assertThat(read("key.pem")).isNotEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({"Denied, was denied", "Failed, failed"})
    void aRefusalHoldsThePodAndIsTriedAgainAfterGrowingPauses(String type, String words) {
        assertHeld(NOT_YET);
        String message = "PodCertificateRequest shop/%s %s, reason=\"Test\", message=\"so it is\""
                .formatted(onlyOpen().key().name(), words);
        for (int second = 0; second < 1800; second += 2) {
            if (!open().isEmpty()) {
                answer(StandInSigner.answer(type, clock.instant()));
            }
            assertHeld("MountVolume.SetUp failed");
            clock.advance(Duration.ofSeconds(2));
        }
        assertThat(events.messages(type)).startsWith(message).hasSize(13);
        clock.advance(Duration.ofMinutes(5));
        startPod();
    }

    @Test
    void aPodKeepsItsCertificateWhileNobodyAnswersAndIsWarnedOnce() {
        String key = startPod();
        pass(31);
        answer(StandInSigner.answer("Denied", clock.instant()));
        pass(9);
        assertThat(events.messages("CertificateOverdueForRefresh")).isEmpty();
        pass(30);
        assertThat(events.messages("CertificateOverdueForRefresh")).containsExactly("PodCertificate refresh overdue");
        assertThat(events.messages("CertificateExpired")).containsExactly("PodCertificate expired");
        assertThat(read("key.pem")).isEqualTo(key);
        issue();
    }

    @Test
    void sendsARequestAgainThatWasDeletedOrLostInARestore() {
        assertHeld(NOT_YET);
        cluster.erase(onlyOpen().key());
        assertHeld(NOT_YET);
        assertThat(open()).isEmpty();
        clock.advance(Duration.ofSeconds(2));
        startPod();
    }

    @Test
    void aLateFeedCausesNoSecondRequest() {
        cluster.holdFeed();
        assertHeld(NOT_YET);
        clock.advance(Duration.ofMinutes(1));
        assertHeld(NOT_YET);
        cluster.releaseFeed();
        issue();
    }

    @Test
    void outlastsAnApiThatIsAway() {
        String key = startPod();
        AtomicInteger attempts = new AtomicInteger();
        cluster.refuse(_ -> {
            attempts.incrementAndGet();
            return ApiException.unavailable("away", 1);
        });
        pass(49);
        assertThat(read("key.pem")).isEqualTo(key);
        assertThat(attempts).hasValue(9);
        assertThat(events.messages("FailedMount")).contains("while creating PodCertificateRequest: away");
        cluster.refuse(_ -> null);
        pass(5);
        issue();
    }

    @ParameterizedTest
    @CsvSource({"48", "-48"})
    void aClockJumpCausesOneRenewal(int hours) {
        startPod();
        nodeClockAhead = Duration.ofHours(hours);
        pass(1);
        issue();
        pass(29);
        assertThat(open()).isEmpty();
        pass(1);
        issue();
    }

    @Test
    void aPodWithTooManyCertificatesMakesNoRequest() {
        List<VolumeProjection> sources =
                pod.getSpec().getVolumes().getFirst().getProjected().getSources();
        sources.addAll(Collections.nCopies(32, sources.getLast()));
        assertHeld("a pod may have at most 32 podCertificate sources");
        assertThat(open()).isEmpty();
    }

    @Test
    void aMissingBundleHoldsANewPod() {
        cluster.erase(BUNDLE);
        assertHeld("while getting ClusterTrustBundle: clustertrustbundle.certificates.k8s.io \"ours\" not found");
    }

    @Test
    void aVanishedBundleKeepsItsFileAndStopsNoRenewal() {
        startPod();
        cluster.erase(BUNDLE);
        startTroupe();
        pass(30);
        issue();
        assertThat(read("ca.pem")).isEqualTo(signer.authority());
        assertThat(events.messages("FailedMount"))
                .isNotEmpty()
                .allMatch(message -> message.endsWith("\"ours\" not found"));
    }

    @Test
    void passesOnACaWithoutAName() {
        putBundle(StandInSigner.NAMELESS_CA);
        startPod();
        assertThat(read("ca.pem")).isEqualTo(StandInSigner.NAMELESS_CA);
    }

    @Test
    void aBundleHasEachCertificateOnceAndNothingElse() {
        String other = new StandInSigner().authority();
        putBundle("a comment\n" + other.replace("\n", "\r\n") + signer.authority() + other);
        startPod();
        assertThat(read("ca.pem")).isIn(other + signer.authority(), signer.authority() + other);
    }
}
