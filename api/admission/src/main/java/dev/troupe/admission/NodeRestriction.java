package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authorization.NodeAuthorizer;
import dev.troupe.authorization.PodVolumes;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.NodeJoinService;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.volume.PodClaims;
import dev.troupe.rbac.AccessAttributes;
import dev.troupe.rbac.RbacIndex;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Restricts the writes of nodes that {@link NodeAuthorizer} permits. A node may change its own Node object, but not its
 * taints or the labels that affect scheduling; the status of its own pods, delete them, and create mirror pods; events about these and their claims; and its
 * own lease. Other users are not restricted. The rules and messages are those of Kubernetes' NodeRestriction, except
 * {@link NodeAddresses}, which is stricter.
 *
 * @see <a href="https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction">
 *     NodeRestriction</a>
 */
public final class NodeRestriction implements ObjectClient {
    /** The metadata that a status patch may contain: it identifies the object. */
    private static final Set<String> IDENTITY = Set.of("name", "namespace", "uid", "resourceVersion");

    private static final Set<String> NODE_METADATA = Set.of("name", "uid", "resourceVersion", "labels", "annotations");
    /** Metadata that a write of the status may change, but not for nodes. */
    private static final List<String> STATUS_KEEPS = List.of("labels", "annotations", "finalizers", "ownerReferences");

    private static final Set<PatchType> PLAIN = Set.of(PatchType.MERGE, PatchType.STRATEGIC);

    private final ObjectClient objects;
    private final ChangeFeed feed;
    private final RbacIndex roles;
    private final NodeAddresses addresses;
    private final NodeDeviceWrites devices;

    /**
     * @param feed provides the nodes of pods
     * @param admission provides the pod subnets of nodes
     * @param roles may allow nodes to request tokens for further audiences
     */
    public NodeRestriction(ObjectClient objects, ChangeFeed feed, NodeJoinService admission, RbacIndex roles) {
        this.roles = roles;
        this.addresses = new NodeAddresses(feed, admission);
        this.devices = new NodeDeviceWrites(feed);
        this.objects = objects;
        this.feed = feed;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return objects.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        Optional<String> node = NodeAuthorizer.node(request.options().caller());
        if (node.isEmpty()) {
            return objects.write(request);
        }
        try {
            return objects.write(checked(node.get(), request));
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private WriteRequest checked(String node, WriteRequest request) {
        return switch (request.key().resource()) {
            case Resources.NODES -> ofNode(node, request);
            case Resources.PODS -> ofPod(node, request);
            case Resources.EVENTS -> ofEvent(node, request);
            case Resources.LEASES -> {
                if (!request.key().name().equals(node)) {
                    throw refused(request, "can only access node lease with the same name as the requesting node");
                }
                yield request;
            }
            case Resources.PERSISTENT_VOLUME_CLAIMS, Resources.VOLUME_COPIES -> {
                if (!(request instanceof WriteRequest.Patch patch)
                        || !patch.subresource().equals("status")) {
                    throw refused(request, "node \"" + node + "\" can only patch the status of this type");
                }
                checkStatusOnly(patch, node, body(node, patch));
                yield request;
            }
            case Resources.CSI_NODES -> {
                if (!request.key().name().equals(node)) {
                    throw refused(request, "can only access CSINode with the same name as the requesting node");
                }
                yield request;
            }
            case Resources.POD_CERTIFICATE_REQUESTS -> new NodePodCertificates(feed, roles).check(node, request);
            case Resources.RESOURCE_SLICES -> devices.ofSlice(node, request);
            case Resources.SERVICE_ACCOUNTS -> ofToken(node, request);
            // Questions about oneself are no objects; everything else is not a node's to write.
            default -> throw refused(request, "node \"" + node + "\" cannot write resources of this type");
        };
    }

    /** A node gets tokens for its own pods only. */
    private WriteRequest ofToken(String node, WriteRequest request) {
        if (!(request instanceof WriteRequest.Update update)
                || !update.subresource().equals("token")) {
            throw refused(request, "node \"" + node + "\" cannot write resources of this type");
        }
        JsonNode bound = update.object().path("spec").path("boundObjectRef");
        String name = Json.text(bound, "name");
        if (!Json.text(bound, "kind").equals("Pod") || name.isEmpty()) {
            throw refused(request, "node requested token not bound to a pod");
        }
        if (Json.text(bound, "uid").isEmpty()) {
            throw refused(request, "node requested token with a pod binding without a uid");
        }
        StoredObject pod = feed.find(
                        new ResourceKey(Resources.PODS, update.key().namespace(), name))
                .filter(found -> found.header().uid().equals(Json.text(bound, "uid")))
                .filter(found -> found.header().nodeName().equals(node))
                .orElseThrow(
                        () -> refused(request, "node requested token bound to a pod scheduled on a different node"));
        checkAudience(node, update, pod);
        return request;
    }

    private void checkAudience(String node, WriteRequest.Update request, StoredObject pod) {
        List<String> audiences = Json.texts(request.object().path("spec").path("audiences"));
        if (audiences.size() > 1) {
            throw refused(request, "node may only request 0 or 1 audiences");
        }
        String audience = audiences.isEmpty() ? "" : audiences.getFirst();
        AccessAttributes access = AccessAttributes.resource(
                "request-serviceaccounts-token-audience",
                "",
                audience,
                "",
                request.key().name());
        if (!new PodVolumes(feed).needToken(pod, audience)
                && roles.allowedBy(request.options().caller(), request.key().namespace(), access)
                        .isEmpty()) {
            throw refused(
                    request,
                    "audience \"" + audience + "\" not found in pod spec volume, " + NodeIdentity.USER_PREFIX + node
                            + " is not authorized to request tokens for this audience");
        }
    }

    private WriteRequest ofNode(String node, WriteRequest request) {
        if (!request.key().name().equals(node)) {
            throw refused(
                    request,
                    "node \"" + node + "\" is not allowed to modify node \""
                            + request.key().name() + "\"");
        }
        switch (request) {
            case WriteRequest.Create create -> {
                NodeLabels.check(node, create.key(), create.object());
                addresses.checkKey(node, create.key(), create.object());
                addresses.checkNode(node, create.key(), create.object());
                RetiredNodes.check(create.key(), create.object(), feed);
            }
            case WriteRequest.Patch patch -> {
                ObjectNode body = body(node, patch);
                if (!patch.subresource().isEmpty()) {
                    checkStatusOnly(patch, node, body);
                    addresses.checkNode(node, patch.key(), body);
                    RetiredNodes.check(patch.key(), body, feed);
                } else {
                    NodeLabels.check(node, patch.key(), body);
                    addresses.checkKey(node, patch.key(), body);
                    if (body.has("spec")) {
                        checkSecondSubnet(node, patch, body);
                    }
                    checkFields(patch, node, body, Set.of("apiVersion", "kind", "metadata", "spec"));
                    checkFields(patch, node, body.path("metadata"), NODE_METADATA);
                }
            }
            case WriteRequest.Update update -> {
                if (update.subresource().isEmpty()) {
                    throw refused(update, "node \"" + node + "\" must patch its Node, or update its status");
                }
                checkMetadataKept(node, update);
                RetiredNodes.check(update.key(), update.object(), feed);
                addresses.checkNode(
                        node,
                        update.key(),
                        Json.object().set("status", update.object().path("status")));
            }
            case WriteRequest.Delete delete ->
                throw refused(delete, "node \"" + node + "\" is not allowed to delete nodes");
        }
        return request;
    }

    /** All that a node may change in its spec is to add its own subnet of the cluster's second family. */
    private void checkSecondSubnet(String node, WriteRequest.Patch patch, ObjectNode body) {
        JsonNode spec = body.path("spec");
        if (patch.type() != PatchType.MERGE
                || spec.size() != 1
                || Json.texts(spec.path("podCIDRs")).size() != 2) {
            throw refused(patch, "node \"" + node + "\" is not allowed to modify taints");
        }
        addresses.checkNode(node, patch.key(), body);
    }

    /** Adds the uid of the checked pod to the write, because another pod of that name may exist meanwhile. */
    private WriteRequest ofPod(String node, WriteRequest request) {
        return switch (request) {
            case WriteRequest.Create create -> {
                NodeMirrorPods.check(node, create, feed);
                yield create;
            }
            case WriteRequest.Delete delete -> {
                String uid = ownPod(node, delete, "can only delete pods with spec.nodeName set to itself");
                yield new WriteRequest.Delete(
                        delete.key(),
                        delete.gracePeriodSeconds(),
                        delete.propagation(),
                        delete.uid() == null ? uid : delete.uid(),
                        delete.resourceVersion(),
                        delete.options());
            }
            case WriteRequest.Patch patch -> {
                String uid =
                        ownPod(node, patch, "can only update pod status for pods with spec.nodeName set to itself");
                ObjectNode body = body(node, patch);
                checkStatusOnly(patch, node, body);
                addresses.checkPod(node, patch.key(), body.path("status"));
                devices.checkPodStatus(node, patch, body.path("status"));
                Json.child(body, "metadata").put("uid", uid);
                yield new WriteRequest.Patch(
                        patch.key(), patch.subresource(), patch.type(), Json.write(body), patch.options());
            }
            case WriteRequest.Update update -> {
                String uid =
                        ownPod(node, update, "can only update pod status for pods with spec.nodeName set to itself");
                checkMetadataKept(node, update);
                addresses.checkPod(node, update.key(), update.object().path("status"));
                devices.checkPodStatus(node, update, update.object().path("status"));
                Json.child(update.object(), "metadata").put("uid", uid);
                yield update;
            }
        };
    }

    /** The uid of the pod, which must run on the node. */
    private String ownPod(String node, WriteRequest request, String why) {
        return feed.find(request.key())
                .map(StoredObject::header)
                .filter(header -> header.nodeName().equals(node))
                .orElseThrow(() -> refused(request, "node \"" + node + "\" " + why))
                .uid();
    }

    private WriteRequest ofEvent(String node, WriteRequest request) {
        String why = "node \"" + node + "\" can only record events about itself and its own pods";
        switch (request) {
            case WriteRequest.Create create -> {
                if (!isAboutOwn(node, create.object())) {
                    throw refused(create, why);
                }
            }
            case WriteRequest.Patch patch -> {
                boolean own = feed.find(patch.key())
                        .filter(event -> isAboutOwn(node, event.tree()))
                        .isPresent();
                ObjectNode body = body(node, patch);
                if (!own || body.has("involvedObject")) {
                    throw refused(patch, why);
                }
            }
            case WriteRequest.Update update -> {
                boolean own = feed.find(update.key())
                        .filter(event -> isAboutOwn(node, event.tree()))
                        .isPresent();
                if (!own || !isAboutOwn(node, update.object())) {
                    throw refused(update, why);
                }
            }
            case WriteRequest.Delete delete -> throw refused(delete, why);
        }
        return request;
    }

    private boolean isAboutOwn(String node, JsonNode event) {
        JsonNode about = event.path("involvedObject");
        String name = Json.text(about, "name");
        return switch (Json.text(about, "kind")) {
            case "Node" -> name.equals(node);
            // A node may still report events about a deleted pod, but not about pods of other nodes.
            case "Pod" ->
                !name.isEmpty()
                        && feed.find(new ResourceKey(Resources.PODS, Json.text(about, "namespace"), name))
                                .map(pod -> pod.header().nodeName().equals(node))
                                .orElse(true);
            case "PersistentVolumeClaim" -> isUsedOn(node, Json.text(about, "namespace"), name);
            default -> false;
        };
    }

    private boolean isUsedOn(String node, String namespace, String claim) {
        return feed.list(FeedFilter.of(Resources.PODS).onNode(node)).objects().stream()
                .filter(pod -> pod.key().namespace().equals(namespace))
                .anyMatch(pod ->
                        PodClaims.of(pod.key().name(), pod.asPod().spec()).contains(claim));
    }

    static ObjectNode body(String node, WriteRequest.Patch patch) {
        if (PLAIN.contains(patch.type()) && PatchBody.of(patch) instanceof ObjectNode body) {
            return body;
        }
        throw refused(patch, "node \"" + node + "\" may send merge patches and strategic merge patches only");
    }

    /** Refuses a status patch that also changes labels, finalizers or owners. */
    private static void checkStatusOnly(WriteRequest.Patch patch, String node, ObjectNode body) {
        checkFields(patch, node, body, Set.of("apiVersion", "kind", "metadata", "status"));
        checkFields(patch, node, body.path("metadata"), IDENTITY);
    }

    /** The same for whole objects, which also contain unchanged fields. */
    private void checkMetadataKept(String node, WriteRequest.Update update) {
        JsonNode next = update.object().path("metadata");
        JsonNode current = feed.find(update.key())
                .map(object -> object.tree().path("metadata"))
                .orElse(Json.object());
        for (String field : STATUS_KEEPS) {
            if (!current.path(field).equals(next.path(field))) {
                throw refused(update, "node \"" + node + "\" may not change metadata." + field + " through the status");
            }
        }
    }

    /** Directives of strategic merge patches count as fields too, and are not permitted here. */
    private static void checkFields(WriteRequest.Patch patch, String node, JsonNode tree, Set<String> allowed) {
        boolean plain = tree.isMissingNode()
                || (tree.isObject() && tree.properties().stream().allMatch(entry -> allowed.contains(entry.getKey())));
        if (!plain) {
            throw refused(patch, "node \"" + node + "\" may change no fields but " + new TreeSet<>(allowed));
        }
    }

    static ApiException refused(WriteRequest request, String why) {
        return refused(request.key(), why);
    }

    static ApiException refused(ResourceKey key, String why) {
        return ApiException.forbidden(key, why);
    }
}
