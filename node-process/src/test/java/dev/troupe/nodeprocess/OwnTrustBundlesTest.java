package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.certificates.pod.TrustBundlePublisher;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ReversingCipher;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bundles that Troupe publishes, and the life of the CA for pods. */
class OwnTrustBundlesTest {
    private static final ResourceKey PODS = OwnTrustBundles.PODS;

    private final SigningCluster cluster = new SigningCluster();
    private final InMemoryCluster objects = cluster.objects;
    private final StoredObject pod = objects.put(SigningCluster.pod("shop", "web", "web", "10.42.0.7"));

    @AfterEach
    void stop() {
        cluster.close();
    }

    private X509Certificate start() {
        cluster.startPublisher();
        return cluster.bundle(PODS).getFirst();
    }

    private void assertSignsWith(X509Certificate ca) throws Exception {
        cluster.certificate(cluster.request(pod)).verify(ca.getPublicKey());
    }

    @Test
    void signsWhenTheBundlesArePublished() throws Exception {
        cluster.node("away", "TroupeClusterVersion5");
        ResourceKey request = cluster.request(pod);
        assertThat(objects.committed(Resources.CLUSTER_TRUST_BUNDLES)).isEmpty();
        assertThat(objects.committed(Resources.SECRETS)).isEmpty();
        assertThat(cluster.events.messages("CaUnusable"))
                .anyMatch(message -> message.endsWith("it is not published yet"));

        cluster.startPublisher();
        cluster.certificate(request).verify(cluster.bundle(PODS).getFirst().getPublicKey());
        assertThat(objects.committed(Resources.CLUSTER_TRUST_BUNDLES))
                .hasSize(2)
                .allMatch(bundle -> OwnTrustBundles.contains(bundle.key()));
    }

    @Test
    void theApiServersBundleFollowsARotation() {
        start();
        assertThat(Pem.certificates(cluster.bundle(OwnTrustBundles.API_SERVER))).isEqualTo(cluster.clusterCa);
        cluster.clusterCa += CertificateAuthority.create("next", cluster.clock.instant())
                .self()
                .certificatePem();
        objects.put(CaRotationKeys.CONFIG_MAP, Json.object());
        assertThat(Pem.certificates(cluster.bundle(OwnTrustBundles.API_SERVER))).isEqualTo(cluster.clusterCa);
    }

    @Test
    void restoresAnEditedOrDeletedBundle() {
        X509Certificate ca = start();
        objects.edit(PODS, bundle -> Json.child(bundle, "spec").put("trustBundle", cluster.clusterCa));
        assertThat(cluster.bundle(PODS)).containsExactly(ca);
        objects.delete(PODS);
        assertThat(cluster.bundle(PODS)).containsExactly(ca);
    }

    @Test
    void aViewThatLacksTheSecretReplacesNothing() {
        X509Certificate ca = start();
        ObjectNode secret = objects.existing(TroupeState.POD_CA).tree();
        objects.refuse(_ -> ApiException.unavailable("away", 1));
        objects.erase(TroupeState.POD_CA);
        cluster.rest();
        objects.holdFeed();
        long revision = objects.put(secret).revision();
        objects.refuse(_ -> null);
        cluster.clock.pass(Duration.ofMinutes(5));
        objects.releaseFeed();
        cluster.clock.pass(Duration.ofMinutes(5));
        assertThat(objects.existing(TroupeState.POD_CA).revision()).isEqualTo(revision);
        assertThat(cluster.bundle(PODS)).containsExactly(ca);
    }

    @Test
    void afterADeletionTheOldCaStaysUntilItsCertificatesHaveExpired() throws Exception {
        X509Certificate old = start();
        cluster.stopPublisher();
        objects.delete(TroupeState.POD_CA);
        X509Certificate fresh = start();
        assertThat(fresh).isNotEqualTo(old);
        assertSignsWith(fresh);
        cluster.clock.advance(Duration.ofHours(24));
        assertThat(cluster.bundle(PODS)).containsExactly(fresh, old);
        cluster.clock.advance(Duration.ofHours(2));
        assertThat(cluster.bundle(PODS)).containsExactly(fresh);
    }

    @Test
    void anAdministratorCanDropTheOldCaAtOnce() {
        X509Certificate old = start();
        objects.delete(TroupeState.POD_CA);
        assertThat(cluster.bundle(PODS)).hasSize(2);
        objects.edit(TroupeState.POD_CA, secret -> Json.child(secret, "data").remove("former.crt"));
        assertThat(cluster.bundle(PODS)).hasSize(1).doesNotContain(old);
    }

    @Test
    void aRestoredSecretBringsItsCaBack() throws Exception {
        X509Certificate old = start();
        StoredObject backup = objects.existing(TroupeState.POD_CA);
        objects.delete(TroupeState.POD_CA);
        cluster.rest();
        cluster.stopPublisher();
        objects.skipToNextEra();
        objects.put(TroupeState.POD_CA, backup.tree());
        start();
        assertThat(cluster.bundle(PODS)).containsExactly(old);
        assertSignsWith(old);
    }

    @Test
    void aClusterWithOtherKeysMakesItsOwnCa() {
        X509Certificate original = start();
        cluster.stopPublisher();
        cluster.run(TrustBundlePublisher.create(cluster.context, () -> cluster.clusterCa, new ReversingCipher("fork")));
        assertThat(cluster.bundle(PODS)).hasSize(2).endsWith(original);
    }

    @Test
    void theNextCaIsTrustedForHalfAYearBeforeItSigns() throws Exception {
        X509Certificate old = start();
        cluster.clock.advance(Duration.ofDays(3650 - 366));
        assertThat(cluster.bundle(PODS)).containsExactly(old);
        cluster.clock.advance(Duration.ofDays(2));
        X509Certificate next = cluster.bundle(PODS).get(1);
        cluster.clock.advance(Duration.ofDays(179));
        assertSignsWith(old);
        cluster.clock.advance(Duration.ofDays(2));
        assertSignsWith(next);
        assertThat(cluster.bundle(PODS)).containsExactly(next, old);
        cluster.clock.advance(Duration.ofDays(2));
        assertThat(cluster.bundle(PODS)).containsExactly(next);
    }

    @Test
    void aCaThatExpiredWhileTheClusterWasOffIsReplacedAtOnce() throws Exception {
        X509Certificate old = start();
        cluster.clock.advance(Duration.ofDays(3651));
        assertThat(cluster.bundle(PODS).getFirst()).isNotEqualTo(old);
        assertSignsWith(cluster.bundle(PODS).getFirst());
    }
}
