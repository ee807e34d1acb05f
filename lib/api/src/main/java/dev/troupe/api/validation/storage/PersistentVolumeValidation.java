package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.FilePaths;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.pod.AffinityRules;
import dev.troupe.api.validation.pod.VolumeRules;
import dev.troupe.api.view.ObjectMetaView;
import java.util.List;

/** Validates PersistentVolumes: one source, a capacity, access modes and node affinity. The source cannot change. */
public final class PersistentVolumeValidation implements KindValidation {
    private static final List<String> SOURCES = List.of(
            "hostPath",
            "gcePersistentDisk",
            "awsElasticBlockStore",
            "glusterfs",
            "flocker",
            "nfs",
            "rbd",
            "quobyte",
            "cephfs",
            "iscsi",
            "cinder",
            "fc",
            "flexVolume",
            "azureFile",
            "vsphereVolume",
            "photonPersistentDisk",
            "portworxVolume",
            "azureDisk",
            "scaleIO",
            "local",
            "storageos",
            "csi");
    /** The types of volumes that may have mount options in the annotation. */
    private static final List<String> WITH_OPTIONS = List.of(
            "awsElasticBlockStore",
            "azureDisk",
            "azureFile",
            "cephfs",
            "cinder",
            "gcePersistentDisk",
            "glusterfs",
            "iscsi",
            "nfs",
            "photonPersistentDisk",
            "quobyte",
            "rbd",
            "vsphereVolume");

    private static final List<String> POLICIES = List.of("Delete", "Recycle", "Retain");
    private static final String ATTRIBUTES_CLASS = "volumeAttributesClassName";
    private static final Path CAPACITY = Path.SPEC.child("capacity");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode volume, Errors errors) {
        JsonNode spec = Fields.object(volume, "spec");
        JsonNode modes = Fields.list(spec, "accessModes");
        if (modes.isEmpty()) {
            errors.required(Path.SPEC.child("accessModes"));
        } else {
            ClaimSpecRules.accessModes(modes, Path.SPEC.child("accessModes"), errors);
        }
        capacity(Fields.object(spec, "capacity"), errors);
        String policy = Fields.text(spec, "persistentVolumeReclaimPolicy");
        if (!policy.isEmpty() && !POLICIES.contains(policy)) {
            errors.notSupported(Path.SPEC.child("persistentVolumeReclaimPolicy"), policy, POLICIES);
        }
        boolean hasAffinity = affinity(Fields.object(spec, "nodeAffinity"), errors);
        source(spec, hasAffinity, errors);
        if (Fields.text(Fields.object(spec, "hostPath"), "path").equals("/") && policy.equals("Recycle")) {
            errors.forbidden(
                    Path.SPEC.child("persistentVolumeReclaimPolicy"),
                    "may not be 'recycle' for a hostPath mount of '/'");
        }
        ClaimSpecRules.className(spec, "storageClassName", Path.SPEC, errors);
        ClaimSpecRules.volumeMode(spec, Path.SPEC, errors);
        ClaimSpecRules.className(spec, ATTRIBUTES_CLASS, Path.SPEC, errors);
    }

    @Override
    public void create(ObjectNode volume, Errors errors) {
        annotatedOptions(volume, errors);
        attributesClass(Fields.object(volume, "spec"), errors);
    }

    private static void attributesClass(JsonNode spec, Errors errors) {
        if (!Fields.has(spec, ATTRIBUTES_CLASS)) {
            return;
        }
        if (Fields.text(spec, ATTRIBUTES_CLASS).isEmpty()) {
            errors.required(Path.SPEC.child(ATTRIBUTES_CLASS), "an empty string is disallowed");
        }
        if (!Fields.has(spec, "csi")) {
            errors.required(Path.SPEC.child("csi"), "has to be specified when using volumeAttributesClassName");
        }
    }

    private static void annotatedOptions(ObjectNode volume, Errors errors) {
        if (OldAnnotations.find(volume, OldAnnotations.MOUNT_OPTIONS) != null
                && WITH_OPTIONS.stream().noneMatch(Fields.object(volume, "spec")::has)) {
            errors.forbidden(
                    Path.METADATA.child("annotations").child(OldAnnotations.MOUNT_OPTIONS),
                    "may not specify mount options for this volume type");
        }
    }

    private static void capacity(JsonNode capacity, Errors errors) {
        if (capacity.isEmpty()) {
            errors.required(CAPACITY);
        }
        if (!capacity.has("storage") || capacity.size() > 1) {
            errors.notSupported(CAPACITY, capacity, List.of("storage"));
        }
        JsonNode storage = capacity.get("storage");
        if (storage != null) {
            ClaimSpecRules.storage(storage, CAPACITY.key("storage"), errors);
        }
    }

    private static boolean affinity(JsonNode affinity, Errors errors) {
        if (affinity.isMissingNode()) {
            return false;
        }
        Path path = Path.SPEC.child("nodeAffinity");
        if (!Fields.has(affinity, "required")) {
            errors.required(path.child("required"), "must specify required node constraints");
            return false;
        }
        AffinityRules.nodeSelector(Fields.object(affinity, "required"), path.child("required"), errors);
        return true;
    }

    private static void source(JsonNode spec, boolean hasAffinity, Errors errors) {
        boolean found = false;
        for (String source : SOURCES) {
            if (!Fields.has(spec, source)) {
                continue;
            }
            if (found) {
                errors.forbidden(Path.SPEC.child(source), "may not specify more than 1 volume type");
            } else {
                found = true;
                details(source, spec.path(source), hasAffinity, Path.SPEC.child(source), errors);
            }
        }
        if (!found) {
            errors.required(Path.SPEC, "must specify a volume type");
        }
    }

    private static void details(String source, JsonNode content, boolean hasAffinity, Path path, Errors errors) {
        switch (source) {
            case "hostPath" -> VolumeRules.hostPath(content, path, errors);
            case "nfs" -> VolumeRules.nfs(content, path, errors);
            case "local" -> {
                String target = Fields.text(content, "path");
                if (target.isEmpty()) {
                    errors.required(path.child("path"));
                } else {
                    FilePaths.noBacksteps(target, path.child("path"), errors);
                }
                if (!hasAffinity) {
                    errors.required(Path.SPEC.child("nodeAffinity"), "Local volume requires node affinity");
                }
            }
            case "csi" -> {
                StorageRules.driver(Fields.text(content, "driver"), path.child("driver"), errors);
                VolumeRules.required(content, path, errors, "volumeHandle");
            }
            case "iscsi" -> VolumeRules.required(content, path, errors, "targetPortal", "iqn");
            case "glusterfs" -> VolumeRules.required(content, path, errors, "endpoints", "path");
            case "azureFile" -> VolumeRules.required(content, path, errors, "secretName", "shareName");
            case "flexVolume" -> VolumeRules.required(content, path, errors, "driver");
            default -> {} // the sources of other drivers are checked by these drivers
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        if (OldAnnotations.differs(old, next, OldAnnotations.MOUNT_OPTIONS)) {
            annotatedOptions(next, errors);
        }
        JsonNode before = Fields.object(old, "spec");
        JsonNode after = Fields.object(next, "spec");
        for (String source : SOURCES) {
            if (!before.path(source).equals(after.path(source))) {
                errors.forbidden(
                        Path.SPEC.child("persistentvolumesource"),
                        "spec.persistentvolumesource is immutable after creation");
                break;
            }
        }
        if (Fields.has(before, ATTRIBUTES_CLASS) && !Fields.has(after, ATTRIBUTES_CLASS)) {
            errors.forbidden(Path.SPEC.child(ATTRIBUTES_CLASS), "update from non-nil value to nil is forbidden");
        } else if (!before.path(ATTRIBUTES_CLASS).equals(after.path(ATTRIBUTES_CLASS))) {
            attributesClass(after, errors);
        }
        StorageRules.fixed(before, after, "volumeMode", Path.SPEC.child("volumeMode"), errors);
        if (Fields.has(before, "nodeAffinity") && !(isClosedAndLocal(old) && Fields.has(after, "nodeAffinity"))) {
            StorageRules.fixed(before, after, "nodeAffinity", Path.SPEC.child("nodeAffinity"), errors);
        }
    }

    /** Such a volume may move to another node (ADR 102). */
    private static boolean isClosedAndLocal(ObjectNode volume) {
        return volume.at("/spec/csi/driver").asText().equals("local.troupe.dev")
                && "".equals(ObjectMetaView.of(volume).annotations().get("troupe.dev/holder"));
    }
}
