package dev.troupe.nodeprocess;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.admission.certificate.PodCertificateRequestStrategy;
import dev.troupe.admission.certificate.TrustBundleStrategy;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.certificates.pod.PodCertificateRequestController;
import dev.troupe.certificates.pod.PodSigner;
import dev.troupe.certificates.pod.TrustBundlePublisher;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Pem;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.rbac.DefaultRoles;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.PodBuilder;
import dev.troupe.testkit.RecordedEvents;
import dev.troupe.testkit.ReversingCipher;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.jspecify.annotations.Nullable;

/** A cluster in memory with the node {@code k01}, the rules of both kinds, and the signer for pods. Its time is manual. */
final class SigningCluster implements AutoCloseable {
    private final ActorTestKit actors = ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ActorTime.config()));
    final ManualClock clock = new ManualClock(Instant.now().truncatedTo(ChronoUnit.SECONDS))
            .driving(ActorTime.of(actors.system())::advance);
    final InMemoryCluster objects = new InMemoryCluster(clock);
    final RecordedEvents events = new RecordedEvents();
    final Controller.Context context = new Controller.Context(objects, objects, events, clock);
    String clusterCa =
            CertificateAuthority.create("cluster", clock.instant()).self().certificatePem();
    private @Nullable ActorRef<ReconcileLoop.Message> publisher;

    SigningCluster() {
        DefaultRoles.all().values().forEach(objects::create);
        RbacIndex roles = new RbacIndex(objects);
        objects.use(Resources.CLUSTER_TRUST_BUNDLES, new TrustBundleStrategy(roles));
        objects.use(Resources.POD_CERTIFICATE_REQUESTS, new PodCertificateRequestStrategy(roles));
        node("k01", ClusterVersion.NODE_FEATURES.getLast());
    }

    void node(String name, String feature) {
        objects.put(Builders.node(name).with(node -> {
            Json.child(node, "spec").putArray("podCIDRs").add("10.42.0.0/24").add("fd00:42::/64");
            ObjectNode status = Json.child(node, "status");
            Json.child(status, "nodeInfo").put("kubeletVersion", "v1.37.0-troupe");
            status.putArray("declaredFeatures").add(feature);
        }));
    }

    /** Starts the publisher, in place of one that runs. */
    void startPublisher() {
        stopPublisher();
        publisher = actors.spawn(TrustBundlePublisher.create(context, () -> clusterCa, ReversingCipher.INSTANCE));
        rest();
    }

    void stopPublisher() {
        if (publisher != null) {
            actors.stop(publisher, Duration.ofMinutes(1));
            publisher = null;
        }
    }

    void rest() {
        clock.advance(Duration.ZERO);
    }

    void run(Behavior<?> controller) {
        actors.spawn(controller);
        rest();
    }

    static PodBuilder pod(String namespace, String name, String account, String... addresses) {
        PodBuilder pod = Builders.pod(namespace, name).onNode("k01");
        pod.spec().put("serviceAccountName", account);
        return pod.with(tree -> setAddresses(tree, addresses));
    }

    static void setAddresses(ObjectNode pod, String... addresses) {
        ArrayNode list = Json.child(pod, "status").putArray("podIPs");
        List.of(addresses).forEach(address -> list.addObject().put("ip", address));
    }

    /** The stub asks for a subject, which the signer must ignore. */
    static String stub(KeyPair keys) throws Exception {
        String signature = switch (keys.getPublic().getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> "Ed25519";
        };
        X500Name subject = new X500Name("O=system:masters,CN=admin");
        return Base64.getEncoder()
                .encodeToString(new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic())
                        .build(new JcaContentSignerBuilder(signature).build(keys.getPrivate()))
                        .getEncoded());
    }

    /** Creates a request for the pod with this change of its spec, and starts the request's controller. */
    ResourceKey request(StoredObject pod, KeyPair keys, Consumer<ObjectNode> change) throws Exception {
        ObjectNode request =
                Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "PodCertificateRequest");
        request.putObject("metadata").put("namespace", pod.key().namespace()).put("name", "request-" + objects.head());
        change.accept(request.putObject("spec")
                .put("signerName", OwnTrustBundles.POD_SIGNER)
                .put("podName", pod.key().name())
                .put("podUID", pod.header().uid())
                .put("serviceAccountName", pod.asPod().spec().serviceAccountName())
                .put("serviceAccountUID", "account")
                .put("nodeName", "k01")
                .put("nodeUID", "node")
                .put("stubPKCS10Request", stub(keys)));
        StoredObject created = objects.create(request);
        Controller controller =
                new PodCertificateRequestController(new PodSigner("cluster.local", ReversingCipher.INSTANCE));
        actors.spawn(controller.start(created.key(), context)).tell(new Controller.SelfChanged(created));
        rest();
        return created.key();
    }

    ResourceKey request(StoredObject pod) throws Exception {
        return request(pod, CertificateAuthority.newKeys(), _ -> {});
    }

    JsonNode status(ResourceKey request) {
        rest();
        return objects.existing(request).view().path("status");
    }

    X509Certificate certificate(ResourceKey request) {
        return Pem.parseCertificate(Json.text(status(request), "certificateChain"));
    }

    X509Certificate issue(PodBuilder pod) throws Exception {
        return certificate(request(objects.put(pod)));
    }

    List<X509Certificate> bundle(ResourceKey key) {
        rest();
        return Pem.parseCertificates(
                objects.existing(key).view().at("/spec/trustBundle").asText());
    }

    @Override
    public void close() {
        actors.shutdownTestKit();
    }
}
