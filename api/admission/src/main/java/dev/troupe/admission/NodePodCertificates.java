package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodSpecView;
import dev.troupe.authorization.PodVolumes;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.MirrorPods;
import dev.troupe.rbac.AccessAttributes;
import dev.troupe.rbac.RbacIndex;
import java.util.List;

/** The part of {@link NodeRestriction} for PodCertificateRequests: a node asks only for what its own pods need. */
record NodePodCertificates(ChangeFeed feed, RbacIndex roles) {
    /** Kubernetes' release notes name the first verb, and its code the second. */
    private static final List<String> VERBS =
            List.of("request-podcertificate-signer", "request-serviceaccounts-podcertificate-signer");

    /** Throws 403, or 500 where this server's view may be late, so that the node tries again. */
    WriteRequest check(String node, WriteRequest request) {
        if (!(request instanceof WriteRequest.Create create)) {
            throw NodeRestriction.refused(request, "node \"" + node + "\" can only create PodCertificateRequests");
        }
        JsonNode spec = create.object().path("spec");
        if (!Json.text(spec, "nodeName").equals(node)) {
            throw NodeRestriction.refused(
                    request,
                    "PodCertificateRequest.Spec.NodeName=\"%s\", which is not the requesting node \"%s\""
                            .formatted(Json.text(spec, "nodeName"), node));
        }
        named("node", ResourceKey.clusterScoped(Resources.NODES, node), Json.text(spec, "nodeUID"));
        String namespace = request.key().namespace();
        ResourceKey podKey = new ResourceKey(Resources.PODS, namespace, Json.text(spec, "podName"));
        checkPod(node, create, named("pod", podKey, Json.text(spec, "podUID")));
        ResourceKey account =
                new ResourceKey(Resources.SERVICE_ACCOUNTS, namespace, Json.text(spec, "serviceAccountName"));
        named("service account", account, Json.text(spec, "serviceAccountUID"));
        return request;
    }

    private StoredObject named(String kind, ResourceKey key, String uid) {
        return feed.find(key)
                .filter(object -> object.header().uid().equals(uid))
                .orElseThrow(() -> ApiException.internal(
                        "the %s \"%s\" named in the PodCertificateRequest does not exist with the UID \"%s\""
                                .formatted(kind, key.name(), uid)));
    }

    private void checkPod(String node, WriteRequest.Create request, StoredObject pod) {
        String account = Json.text(request.object().path("spec"), "serviceAccountName");
        String signer = Json.text(request.object().path("spec"), "signerName");
        String name = "pod \"" + pod.key().namespace() + '/' + pod.key().name() + '"';
        PodSpecView spec = pod.asPod().spec();
        if (!spec.nodeName().equals(node)) {
            throw NodeRestriction.refused(
                    request, name + " is not running on node \"" + node + "\" named in the PodCertificateRequest");
        }
        if (pod.metadata().annotations().containsKey(MirrorPods.ANNOTATION)) {
            throw NodeRestriction.refused(request, name + " is a mirror pod");
        }
        if (!spec.serviceAccountName().equals(account)) {
            throw NodeRestriction.refused(
                    request,
                    "PodCertificateRequest for %s contains serviceAccountName (\"%s\") that differs from running pod (\"%s\")"
                            .formatted(name, account, spec.serviceAccountName()));
        }
        if (!PodVolumes.needCertificate(pod, signer) && !mayRequest(request, signer, account)) {
            throw NodeRestriction.refused(
                    request, name + " does not mount a podCertificate projected volume for signer \"" + signer + '"');
        }
    }

    /** In a rule the signer is a resource, which cannot contain a slash. */
    private boolean mayRequest(WriteRequest request, String signer, String account) {
        return VERBS.stream()
                .map(verb ->
                        AccessAttributes.resource(verb, "certificates.k8s.io", signer.replace('/', ':'), "", account))
                .anyMatch(access -> roles.allowedBy(
                                request.options().caller(), request.key().namespace(), access)
                        .isPresent());
    }
}
