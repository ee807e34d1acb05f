package dev.troupe.node.plan.staticpod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.api.defaults.AppArmorAnnotations;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.api.validation.Validation;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.node.plan.config.CgroupPlan;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.pod.MirrorPods;
import io.fabric8.kubernetes.api.model.Pod;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A valid file of a static pod.
 *
 * @param key the pod's, whose name ends with the node's
 * @param hash of what the file says, without defaults: comments and new releases of Troupe do not change it
 * @param pod with defaults, and bound to the node; nobody changes it
 */
public record StaticPodManifest(ResourceKey key, String hash, ObjectNode pod) {
    /** As in the pods of a kubelet, it is the pod's uid. */
    public static final String HASH_ANNOTATION = "kubernetes.io/config.hash";

    /** @throws IllegalArgumentException or an ApiException, which says why the file is no static pod */
    public static StaticPodManifest parse(byte[] content, String node) {
        List<JsonNode> documents =
                YamlDocuments.read(content).stream().filter(JsonNode::isObject).toList();
        if (documents.size() != 1
                || !Json.text(documents.getFirst(), "apiVersion").equals("v1")
                || !Json.text(documents.getFirst(), "kind").equals("Pod")) {
            throw new IllegalArgumentException("the file must contain one object, a Pod of v1");
        }
        KindDefinition kind = Kinds.builtIn().get(Resources.PODS);
        ObjectNode pod = new ObjectDecoder()
                .decode(Json.write(documents.getFirst()), null, kind.schema(), FieldValidation.IGNORE)
                .object();
        ObjectMetaView given = ObjectMetaView.of(pod);
        if (given.name().isEmpty()) {
            throw new IllegalArgumentException("invalid pod: name is needed for the pod");
        }
        ResourceKey key =
                kind.key(given.namespace().isEmpty() ? "default" : given.namespace(), given.name() + '-' + node);
        bind(pod, key, node);
        Defaults.apply(kind, pod);
        AppArmorAnnotations.fill(pod);
        List<FieldError> errors = Validation.create(kind, pod);
        if (!errors.isEmpty()) {
            throw ApiException.invalid("", "Pod", key.name(), errors);
        }
        Optional<String> reference = MirrorPods.firstReference(pod);
        if (reference.isPresent()) {
            throw new IllegalArgumentException("static pods may not reference " + reference.get());
        }
        if (ExclusivePods.is(pod)) {
            throw new IllegalArgumentException("static pods cannot be exclusive: no other node replaces them");
        }
        return new StaticPodManifest(key, hash(documents.getFirst()), pod);
    }

    /** Keeps only what a user declares, so that a pod that was saved with kubectl has no uid, owners or status. */
    private static void bind(ObjectNode pod, ResourceKey key, String node) {
        pod.remove("status");
        ObjectNode metadata = Json.child(pod, "metadata").retain("labels", "annotations");
        metadata.put("name", key.name()).put("namespace", key.namespace());
        Json.child(metadata, "annotations")
                .put("kubernetes.io/config.source", "file")
                .remove(MirrorPods.ANNOTATION);
        ArrayNode tolerations = Json.child(pod, "spec").put("nodeName", node).withArrayProperty("tolerations");
        // Otherwise the control plane would delete the mirror of a node with a taint again and again.
        ObjectNode always = Json.object().put("operator", "Exists").put("effect", "NoExecute");
        if (tolerations.valueStream().noneMatch(always::equals)) {
            tolerations.add(always);
        }
    }

    private static String hash(JsonNode document) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Json.write(document)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /** @param uid as {@link Pods#isStaticUid} demands */
    public StoredObject instantiate(String uid, Instant now) {
        ObjectNode created = pod.deepCopy();
        ObjectNode metadata = Json.child(created, "metadata")
                .put("uid", uid)
                .put("generation", 1)
                .put("creationTimestamp", Timestamps.format(now));
        Json.child(metadata, "annotations")
                .put(HASH_ANNOTATION, uid)
                .put("kubernetes.io/config.seen", Timestamps.formatExactly(now));
        String qosClass = CgroupPlan.qosClass(Json.as(created, Pod.class));
        created.putObject("status").put("phase", "Pending").put("qosClass", qosClass);
        return StoredObject.of(key, created);
    }
}
