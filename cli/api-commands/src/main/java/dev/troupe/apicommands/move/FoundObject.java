package dev.troupe.apicommands.move;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.ManifestDocument;
import dev.troupe.api.view.ObjectMetaView;
import java.util.List;

/** An object that was read from a cluster. */
record FoundObject(String group, String kind, String namespace, String name, ObjectNode tree) {
    private static final String WORKLOADS = "Pod|Deployment|.*Set|.*Job|ReplicationController|Ingress|Gateway";
    private static final String ASSIGNED_ANNOTATIONS = "(pv|volume|deployment).kubernetes.io/.*|.*/storage-provisioner"
            + "|deprecated.daemonset.*|kubernetes.io/service-account.uid|objectset.rio.cattle.io/.*";

    ObjectMetaView metadata() {
        return ObjectMetaView.of(tree);
    }

    boolean isCustom() {
        return isCustom(group);
    }

    static boolean isCustom(String group) {
        return group.contains(".") && !group.endsWith(".k8s.io");
    }

    /** Whether it is of one of Kubernetes' own kinds that a regular expression matches. */
    boolean is(String kinds) {
        return !isCustom() && kind.matches(kinds);
    }

    /** Such as {@code Service shop/web} or {@code StorageClass /fast}. */
    String id() {
        return kind + ' ' + namespace + '/' + name;
    }

    /** Empty if it belongs to no release of Helm. */
    String releaseNamespace() {
        return metadata().annotation("meta.helm.sh/release-namespace");
    }

    /** The release of Helm to which it claims to belong, as {@code namespace/name}. */
    String release() {
        return releaseNamespace() + '/' + metadata().annotation("meta.helm.sh/release-name");
    }

    boolean isReleaseRecord() {
        return is("Secret|ConfigMap") && name.startsWith("sh.helm.release.");
    }

    /** Whether it is one of these namespaces, or lies in one. */
    boolean isIn(List<String> namespaces) {
        return namespaces.contains(is("Namespace") ? name : namespace);
    }

    /** The {@link #id} of a binding's role; empty for other kinds. */
    String roleId() {
        String role = Json.text(tree.path("roleRef"), "kind");
        String place = role.equals("Role") ? namespace : "";
        return is("(Cluster)?RoleBinding") ? role + ' ' + place + '/' + Json.text(tree.path("roleRef"), "name") : "";
    }

    /** A copy without what the old cluster has assigned. */
    ObjectNode manifest() {
        ObjectNode manifest = ManifestDocument.withoutIdentity(tree).without("status");
        JsonNode spec = manifest.path("spec");
        remove(manifest.path("metadata"), "ownerReferences|finalizers");
        remove(manifest.at("/metadata/annotations"), ASSIGNED_ANNOTATIONS);
        if (is("Service")) {
            String address = Json.text(spec, "clusterIP").equals("None") ? "" : "clusterIP|";
            removeAssigned(spec, "", address + "clusterIPs|ipFamilies|ipFamilyPolicy|healthCheckNodePort");
            for (JsonNode port : spec.path("ports")) {
                String key = "{\"port\":" + port.path("port") + ",\"protocol\":" + port.path("protocol") + '}';
                removeAssigned(port, "/f:ports/k:" + key, "nodePort");
            }
        } else if (is("PersistentVolumeClaim")) {
            // If Helm came to own a class that its chart lacks, it would try to remove this immutable field.
            removeAssigned(spec, "", "storageClassName");
            boolean assigned = metadata().annotations().containsKey("pv.kubernetes.io/bound-by-controller");
            remove(spec, "dataSource|dataSourceRef" + (assigned ? "|volumeName" : ""));
        } else if (is("PersistentVolume")) {
            remove(spec.path("claimRef"), "uid|resourceVersion");
        } else if (is("Job") && !spec.path("manualSelector").asBoolean()) {
            remove(spec, "selector");
            manifest.findValues("labels").forEach(labels -> remove(labels, "(batch.*/)?(controller-uid|job-name)"));
        } else if (is("Pod")) {
            removeAssigned(spec, "", "nodeName");
            remove(spec, "ephemeralContainers");
        } else if (Json.text(manifest, "type").equals("kubernetes.io/service-account-token")) {
            manifest.remove("data");
        } else if (manifest.has("aggregationRule")) {
            manifest.remove("rules");
        }
        return manifest;
    }

    private static void remove(JsonNode parent, String fields) {
        parent.properties().removeIf(field -> field.getKey().matches(fields));
    }

    /** A field that the server has assigned has no manager. The path leads from the spec to the parent in managedFields. */
    private void removeAssigned(JsonNode parent, String path, String fields) {
        List<JsonNode> managed = tree.path("metadata").findValues("f:spec");
        parent.properties()
                .removeIf(field -> field.getKey().matches(fields)
                        && managed.stream().noneMatch(spec -> spec.at(path).has("f:" + field.getKey())));
    }

    /** Files are applied by the order of their names. Webhooks come last, because they refuse objects until their pods run. */
    String file() {
        return switch (kind) {
            case "Namespace", "StorageClass", "PersistentVolume", "PersistentVolumeClaim" -> "1-claims.yaml";
            case "CustomResourceDefinition" -> "2-definitions.yaml";
            case "Secret" -> "4-secrets.yaml";
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "APIService" -> "6-webhooks.yaml";
            default -> isCustom() || is(WORKLOADS) ? "5-workloads.yaml" : "3-configuration.yaml";
        };
    }
}
