package dev.troupe.protocol.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.pod.MirrorPodRules;
import dev.troupe.protocol.object.StoredObject;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Mirror pods show a node's static pods in the API. No node runs them. */
public final class MirrorPods {
    /** The annotation with the uid that the static pod has on its node. */
    public static final String ANNOTATION = MirrorPodRules.ANNOTATION;

    private static final String SECRETS = "secrets";

    /** The volume types that need no object of the API, unless they name a Secret. */
    private static final Set<String> SELF_CONTAINED = Set.of("""
            awsElasticBlockStore azureDisk cephfs cinder downwardAPI emptyDir fc flexVolume flocker gcePersistentDisk \
            gitRepo hostPath image iscsi nfs photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos \
            vsphereVolume""".split(" "));

    private static final Map<String, String> OF_VOLUME = Map.of(
            "configMap", "configmaps (via configmap volumes)",
            "secret", "secrets (via secret volumes)",
            "csi", "csidrivers (via CSI volumes)",
            "glusterfs", "endpoints (via glusterFS volumes)",
            "persistentVolumeClaim", "persistentvolumeclaims",
            "ephemeral", "persistentvolumeclaims (via ephemeral volumes)",
            "azureFile", "secrets (via azureFile volumes)");

    private static final Map<String, String> OF_PROJECTION = Map.of(
            "configMap", "configmaps (via projected volumes)",
            "secret", "secrets (via projected volumes)",
            "serviceAccountToken", "serviceaccounts (via projected volumes)",
            "clusterTrustBundle", "clustertrustbundles",
            "podCertificate", "podcertificates");

    private MirrorPods() {}

    /** See {@link MirrorPodRules#isMirror}. */
    public static boolean is(StoredObject pod) {
        return MirrorPodRules.isMirror(pod.view());
    }

    /** The uid that the containers of a pod have on their node. */
    public static String uidOnNode(StoredObject pod) {
        return is(pod) ? pod.metadata().annotation(ANNOTATION) : pod.header().uid();
    }

    /** Whether a pod reads a Secret. */
    public static boolean readsSecrets(JsonNode pod) {
        Pod model = model(pod);
        return refersTo(model, Resources.SECRETS)
                || volumes(model)
                        .anyMatch(volume -> volume.findValue("secretRef") != null
                                || volume.findValue("nodePublishSecretRef") != null);
    }

    /**
     * The first kind of API objects to which a pod refers, in Kubernetes' words; empty if there is none. A node may read
     * what its pods refer to, so a pod that it creates itself must refer to nothing.
     */
    public static Optional<String> firstReference(JsonNode pod) {
        Pod model = model(pod);
        PodSpec spec = model.getSpec();
        if (Stream.of(spec.getServiceAccountName(), spec.getServiceAccount())
                .anyMatch(name -> name != null && !name.isEmpty())) {
            return Optional.of("serviceaccounts");
        }
        if (readsSecrets(pod)) {
            return Optional.of(SECRETS);
        }
        if (refersTo(model, Resources.CONFIG_MAPS)) {
            return Optional.of("configmaps");
        }
        if (!spec.getResourceClaims().isEmpty()) {
            return Optional.of("resourceclaims");
        }
        return volumes(model).flatMap(MirrorPods::referencesOfVolume).findFirst();
    }

    private static Stream<String> referencesOfVolume(JsonNode volume) {
        Stream<String> direct = fields(volume)
                .filter(type -> !type.equals("name") && !type.equals("projected") && !SELF_CONTAINED.contains(type))
                .map(type -> OF_VOLUME.getOrDefault(type, type));
        Stream<String> projected = volume.path("projected")
                .path("sources")
                .valueStream()
                .flatMap(MirrorPods::fields)
                .filter(type -> !type.equals("downwardAPI"))
                .map(type -> OF_PROJECTION.getOrDefault(type, type));
        return Stream.concat(direct, projected);
    }

    private static Stream<String> fields(JsonNode object) {
        return object.properties().stream().map(Map.Entry::getKey);
    }

    private static Stream<JsonNode> volumes(Pod pod) {
        return pod.getSpec().getVolumes().stream().map(Json::toTree);
    }

    private static boolean refersTo(Pod pod, String resource) {
        return PodObjectReferences.of(pod).stream()
                .anyMatch(key -> key.resource().equals(resource));
    }

    /** The pod may be invalid still, and lack any part. */
    private static Pod model(JsonNode pod) {
        ObjectNode complete = Json.object();
        complete.putObject("metadata").put("name", "pod").put("namespace", "default");
        complete.set("spec", pod.path("spec").isObject() ? pod.path("spec") : Json.object());
        return Json.as(complete, Pod.class);
    }
}
