package dev.troupe.storage.projection;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.pki.PodKeyPair;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.CertificateSources;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCertificateProjection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * New keys that wait for their certificate. The node chooses the request's name, so a creation that is repeated after a lost
 * answer makes no second request.
 *
 * @param request the key of the PodCertificateRequest
 * @param addresses those of the pod when the keys were made
 */
record PendingCertificate(ResourceKey request, PodKeyPair keys, List<String> addresses, String renewalMark) {
    /** Limits the requests of a pod whose signer wants it to renew at once. */
    private static final Duration SHORTEST_USE = Duration.ofMinutes(1);

    static PendingCertificate create(Pod pod, String keyType, String renewalMark) {
        ResourceKey request = new ResourceKey(
                Resources.POD_CERTIFICATE_REQUESTS, pod.getMetadata().getNamespace(), "req-" + UUID.randomUUID());
        return new PendingCertificate(
                request, PodKeyPair.create(keyType), CertificateSources.addresses(pod), renewalMark);
    }

    /** Creates the request and returns it. Blocks meanwhile, and fails with a CompletionException. */
    StoredObject send(Pod pod, PodCertificateProjection source, ObjectClient objects, Instant now) {
        String account = pod.getSpec().getServiceAccountName();
        String node = pod.getSpec().getNodeName();
        ResourceKey accountKey = new ResourceKey(Resources.SERVICE_ACCOUNTS, request.namespace(), account);
        ObjectNode object =
                Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "PodCertificateRequest");
        object.putObject("metadata")
                .put("namespace", request.namespace())
                .put("name", request.name())
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "Pod")
                .put("name", pod.getMetadata().getName())
                .put("uid", pod.getMetadata().getUid());
        ObjectNode spec = object.putObject("spec")
                .put("signerName", source.getSignerName())
                .put("podName", pod.getMetadata().getName())
                .put("podUID", pod.getMetadata().getUid())
                .put("serviceAccountName", account)
                .put("serviceAccountUID", uid(accountKey, objects))
                .put("nodeName", node)
                .put("nodeUID", uid(ResourceKey.clusterScoped(Resources.NODES, node), objects))
                .put("stubPKCS10Request", keys.stubRequest());
        if (source.getMaxExpirationSeconds() != null) {
            spec.put("maxExpirationSeconds", source.getMaxExpirationSeconds());
        }
        if (!source.getUserAnnotations().isEmpty()) {
            spec.set("unverifiedUserAnnotations", Json.toTree(source.getUserAnnotations()));
        }
        return objects.write(new WriteRequest.Create(request, object, WriteOptions.internal("kubelet", now)))
                .toCompletableFuture()
                .join()
                .object();
    }

    private static String uid(ResourceKey key, ObjectClient objects) {
        return objects.get(key).toCompletableFuture().join().header().uid();
    }

    /** @param aheadSeconds how far the node's clock is ahead of the API server's */
    CertificateTerms terms(JsonNode issued, long aheadSeconds, Instant now) {
        long refresh = second(issued, "beginRefreshAt") + aheadSeconds;
        return new CertificateTerms(
                addresses,
                renewalMark,
                now.getEpochSecond(),
                Math.max(refresh, now.plus(SHORTEST_USE).getEpochSecond()),
                second(issued, "notAfter") + aheadSeconds);
    }

    private static long second(JsonNode issued, String field) {
        Instant time = Timestamps.parse(Json.text(issued.path("status"), field));
        return Objects.requireNonNull(time, field).getEpochSecond();
    }
}
