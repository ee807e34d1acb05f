package dev.troupe.certificates.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.pki.ForeignCertificate;
import dev.troupe.pki.Pem;
import dev.troupe.pki.PemBlock;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.object.ControlNodeCipher;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains {@link OwnTrustBundles} and the CA for pods. The keys are those of the bundles. */
public final class TrustBundlePublisher implements Reconciler<ResourceKey> {
    static final String POD_SIGNER_ROLE = "pod-certificate-signer";

    private static final Logger LOG = LoggerFactory.getLogger(TrustBundlePublisher.class);
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(30);
    private static final ResourceKey SECRET = TroupeState.POD_CA;

    private final Controller.Context context;
    private final Supplier<String> clusterCa;
    private final ControlNodeCipher cipher;
    private final ObjectWriter apiServerWriter;
    private final ObjectWriter podWriter;
    private final Set<String> nodes = new HashSet<>();

    private TrustBundlePublisher(Controller.Context context, Supplier<String> clusterCa, ControlNodeCipher cipher) {
        this.context = context;
        this.clusterCa = clusterCa;
        this.cipher = cipher;
        this.apiServerWriter = new ObjectWriter(context, "kube-apiserver-serving-clustertrustbundle-publisher");
        this.podWriter = new ObjectWriter(context, POD_SIGNER_ROLE);
    }

    /**
     * @param clusterCa the CAs of the API server in PEM; they change only with the ConfigMap of a rotation
     * @param cipher protects the keys of the CA for pods
     */
    public static Behavior<ReconcileLoop.Message> create(
            Controller.Context context, Supplier<String> clusterCa, ControlNodeCipher cipher) {
        return ReconcileLoop.create(context, new TrustBundlePublisher(context, clusterCa, cipher));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.NODES),
                FeedFilter.of(Resources.CLUSTER_TRUST_BUNDLES)
                        .matching(bundle -> OwnTrustBundles.contains(bundle.key())),
                FeedFilter.of(Resources.SECRETS).inNamespace(SECRET.namespace()).named(SECRET.name()),
                CaRotationKeys.filter());
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        if (change.object().key().resource().equals(Resources.NODES)) {
            boolean wasAllowed = mayPublish();
            nodeChanged(change);
            if (wasAllowed) {
                return;
            }
        }
        queue.accept(OwnTrustBundles.API_SERVER);
        queue.accept(OwnTrustBundles.PODS);
    }

    private void nodeChanged(Change change) {
        String name = change.object().key().name();
        if (change.type() == Change.Type.DELETED) {
            nodes.remove(name);
        } else {
            nodes.add(name);
        }
    }

    /** A cluster without any Node is still being founded, and may lack the roles that allow these writes. */
    private boolean mayPublish() {
        return !nodes.isEmpty();
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey bundle) {
        if (!mayPublish()) {
            return ReconcileResult.nothing();
        }
        if (bundle.equals(OwnTrustBundles.API_SERVER)) {
            return publish(apiServerWriter, bundle, OwnTrustBundles.API_SERVER_SIGNER, clusterCa.get());
        }
        return reconcilePodCa().thenApply(result -> result.and(ReconcileResult.again(RECHECK_INTERVAL)));
    }

    /** A late view cannot replace a CA: a creation fails if the Secret exists, and an update names the version that was read. */
    private CompletionStage<ReconcileResult> reconcilePodCa() {
        Instant now = context.clock().instant();
        StoredObject secret = context.feed().find(SECRET).orElse(null);
        if (secret == null) {
            ObjectNode created = Json.object().put("apiVersion", "v1").put("kind", "Secret");
            created.putObject("metadata").put("namespace", SECRET.namespace()).put("name", SECRET.name());
            created.set("data", PodCa.create(publishedPodCas(), now).data(cipher));
            return ReconcileResult.of(podWriter.create(SECRET, created));
        }
        PodCa stored;
        try {
            stored = PodCa.read(secret, cipher);
        } catch (IllegalArgumentException unreadable) {
            LOG.warn("replacing the CA for pods, because {} cannot be read: {}", SECRET, Failures.text(unreadable));
            return store(secret, PodCa.create(publishedPodCas(), now));
        }
        PodCa advanced = stored.advance(now);
        if (!advanced.equals(stored)) {
            return store(secret, advanced);
        }
        return publish(podWriter, OwnTrustBundles.PODS, OwnTrustBundles.POD_SIGNER, stored.bundle());
    }

    private CompletionStage<ReconcileResult> store(StoredObject secret, PodCa ca) {
        ObjectNode changed = secret.tree();
        changed.set("data", ca.data(cipher));
        return ReconcileResult.of(podWriter.update(SECRET, changed));
    }

    /** Without the Secret, only the bundle still knows the CAs of the certificates that pods have. */
    private List<X509Certificate> publishedPodCas() {
        String bundle = context.feed()
                .find(OwnTrustBundles.PODS)
                .map(TrustBundlePublisher::certificatesOf)
                .orElse("");
        List<X509Certificate> authorities = new ArrayList<>();
        for (ForeignCertificate published : PemBlock.certificates(bundle)) {
            try {
                authorities.add(Pem.parseCertificate(published.pem()));
            } catch (IllegalArgumentException foreign) {
                LOG.warn(
                        "dropping a certificate that somebody has added to {}: {}",
                        OwnTrustBundles.PODS,
                        Failures.text(foreign));
            }
        }
        return authorities;
    }

    static String certificatesOf(StoredObject bundle) {
        return Json.text(bundle.view().path("spec"), "trustBundle");
    }

    private CompletionStage<ReconcileResult> publish(ObjectWriter writer, ResourceKey key, String signer, String pem) {
        StoredObject existing = context.feed().find(key).orElse(null);
        if (existing == null) {
            ObjectNode bundle =
                    Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "ClusterTrustBundle");
            bundle.putObject("metadata").put("name", key.name());
            bundle.putObject("spec").put("signerName", signer).put("trustBundle", pem);
            return ReconcileResult.of(writer.create(key, bundle));
        }
        if (certificatesOf(existing).equals(pem)) {
            return ReconcileResult.nothing();
        }
        ObjectNode bundle = existing.tree();
        Json.child(bundle, "spec").put("trustBundle", pem);
        return ReconcileResult.of(writer.update(key, bundle));
    }
}
