package dev.troupe.certificates.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodView;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Answers one PodCertificateRequest if it is for Troupe's signer, and deletes it when it is old, whatever its signer. */
final class PodCertificateReconciler implements ObjectReconciler {
    /** As in Kubernetes. By then the node has taken the answer, or asks again. */
    private static final Duration RETENTION = Duration.ofMinutes(15);

    /** After a reboot, a pod's new address may be in the status of another pod until the node has reported that one too. */
    private static final Duration SHARED_ADDRESS_WAIT = Duration.ofSeconds(30);

    private static final Duration SHARED_ADDRESS_POLL = Duration.ofSeconds(1);

    private final Controller.Context context;
    private final PodSigner signer;
    private final ObjectWriter writer;
    private final ObjectWriter cleaner;

    PodCertificateReconciler(Controller.Context context, PodSigner signer) {
        this.context = context;
        this.signer = signer;
        this.writer = new ObjectWriter(context, TrustBundlePublisher.POD_SIGNER_ROLE);
        this.cleaner = new ObjectWriter(context, "podcertificaterequestcleaner");
    }

    /** The loop runs only while it follows something. */
    @Override
    public List<FeedFilter> watched(StoredObject request) {
        List<ResourceKey> keys = awaitsAnswer(request)
                ? List.of(podOf(request), TroupeState.POD_CA, OwnTrustBundles.PODS)
                : List.of(request.key());
        return keys.stream()
                .map(key -> FeedFilter.of(key.resource())
                        .inNamespace(key.namespace())
                        .named(key.name()))
                .toList();
    }

    private static boolean awaitsAnswer(StoredObject request) {
        JsonNode tree = request.view();
        return Json.text(tree.path("spec"), "signerName").equals(OwnTrustBundles.POD_SIGNER)
                && tree.path("status").path("conditions").isEmpty();
    }

    private static ResourceKey podOf(StoredObject request) {
        String name = Json.text(request.view().path("spec"), "podName");
        return new ResourceKey(Resources.PODS, request.key().namespace(), name);
    }

    @Override
    public boolean changed(Change change) {
        return true;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject request) {
        if (request.header().terminating()) {
            return ReconcileResult.nothing();
        }
        Duration left = RETENTION.minus(age(request));
        if (!left.isPositive()) {
            return ReconcileResult.of(
                    cleaner.delete(request.key(), request.header().uid()));
        }
        CompletionStage<ReconcileResult> answered = awaitsAnswer(request)
                ? livePod(request).thenCompose(pod -> answer(request, pod.orElse(null)))
                : ReconcileResult.nothing();
        return answered.thenApply(result -> result.and(ReconcileResult.again(left)));
    }

    private Duration age(StoredObject request) {
        return Duration.between(
                request.metadata().creationTimestamp(), context.clock().instant());
    }

    /** Asks the pod's entity, because a denial is final, and a late view could lack the pod or have its former address. */
    private CompletionStage<Optional<PodView>> livePod(StoredObject request) {
        return context.objects()
                .get(podOf(request))
                .thenApply(pod -> Optional.of(pod.asPod()))
                .exceptionallyCompose(failure -> ObjectWriter.refusal(failure).code() == 404
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    /** Runs on any thread. */
    private CompletionStage<ReconcileResult> answer(StoredObject request, @Nullable PodView found) {
        Instant now = context.clock().instant();
        ObjectNode denial = PodSigner.denial(request.view().path("spec"), found, now);
        if (denial != null) {
            return write(request, denial);
        }
        PodView pod = Objects.requireNonNull(found);
        if (!pod.spec().hostNetwork() && pod.status().podIPs().isEmpty()) {
            return ReconcileResult.nothing();
        }
        PodAddresses addresses = PodAddresses.of(pod, context.feed());
        if (!addresses.shared().isEmpty() && age(request).compareTo(SHARED_ADDRESS_WAIT) < 0) {
            return CompletableFuture.completedFuture(ReconcileResult.again(SHARED_ADDRESS_POLL));
        }
        PodCa ca = usableCa(request, now);
        if (ca == null) {
            return ReconcileResult.nothing();
        }
        if (!addresses.shared().isEmpty()) {
            warnOfSharedAddresses(request, addresses.shared());
        }
        return write(request, signer.issue(ca, request.view(), pod, addresses, now));
    }

    private void warnOfSharedAddresses(StoredObject request, List<String> shared) {
        String message = "The certificate lacks " + String.join(", ", shared)
                + ", because the status of another pod has that address too";
        context.feed()
                .find(podOf(request))
                .ifPresent(pod -> context.events()
                        .record(pod, "", "Warning", "AddressLeftOut", message, TrustBundlePublisher.POD_SIGNER_ROLE));
    }

    /** Returns the CA if its certificates can be verified now. Otherwise it records the cause, and returns null. */
    private @Nullable PodCa usableCa(StoredObject request, Instant now) {
        StoredObject secret = context.feed().find(TroupeState.POD_CA).orElse(null);
        StoredObject bundle = context.feed().find(OwnTrustBundles.PODS).orElse(null);
        String cause = "it is not published yet";
        if (secret != null && bundle != null) {
            try {
                PodCa ca = PodCa.read(secret, signer.cipher());
                if (!ca.canSign(now)) {
                    cause = "it is not valid at this time";
                } else if (TrustBundlePublisher.certificatesOf(bundle)
                        .contains(ca.current().certificatePem())) {
                    return ca;
                }
            } catch (IllegalArgumentException unreadable) {
                cause = Failures.text(unreadable);
            }
        }
        String message =
                "Cannot sign with the CA in the Secret kube-system/" + TroupeState.POD_CA.name() + ": " + cause;
        context.events().record(request, "", "Warning", "CaUnusable", message, TrustBundlePublisher.POD_SIGNER_ROLE);
        return null;
    }

    private CompletionStage<ReconcileResult> write(StoredObject request, ObjectNode status) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", request.header().uid());
        patch.set("status", status);
        return writer.status(request.key(), patch).thenApply(ReconcileResult::wroteSelf);
    }
}
