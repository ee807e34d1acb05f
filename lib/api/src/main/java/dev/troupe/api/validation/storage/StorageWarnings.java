package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.OldAnnotations;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindWarnings;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import dev.troupe.api.validation.pod.SchedulingWarnings;
import java.util.List;
import java.util.Map;

/** Warnings about PersistentVolumes, and about claims and their templates. */
public final class StorageWarnings {
    public static final KindWarnings VOLUME = KindWarnings.ofContent(StorageWarnings::volume);
    public static final KindWarnings CLAIM = KindWarnings.ofContent(StorageWarnings::claim);

    private static final String CLASS = OldAnnotations.STORAGE_CLASS;
    private static final String CLASS_MESSAGE = "deprecated since v1.8; use \"storageClassName\" attribute instead";
    private static final String OPTIONS = OldAnnotations.MOUNT_OPTIONS;

    /** The types of volumes that Kubernetes has removed. */
    private static final Map<String, String> REMOVED = Map.of(
            "cephfs", "deprecated in v1.28, non-functional in v1.31+",
            "photonPersistentDisk", "deprecated in v1.11, non-functional in v1.16+",
            "scaleIO", "deprecated in v1.16, non-functional in v1.22+",
            "storageos", "deprecated in v1.22, non-functional in v1.25+",
            "glusterfs", "deprecated in v1.25, non-functional in v1.26+",
            "rbd", "deprecated in v1.28, non-functional in v1.31+");

    private StorageWarnings() {}

    public static void volume(ObjectNode volume, List<String> warnings) {
        annotation(volume, CLASS, CLASS_MESSAGE, warnings);
        annotation(volume, OPTIONS, "deprecated since v1.31; use \"mountOptions\" attribute instead", warnings);
        JsonNode spec = Fields.object(volume, "spec");
        if (Fields.text(spec, "persistentVolumeReclaimPolicy").equals("Recycle")) {
            warnings.add("spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the"
                    + " recommended approach is to use dynamic provisioning.");
        }
        SchedulingWarnings.volume(Fields.object(spec, "nodeAffinity"), warnings);
        for (Map.Entry<String, JsonNode> field : spec.properties()) {
            String message = REMOVED.get(field.getKey());
            if (message != null) {
                // kube-apiserver writes this one name differently.
                String name = field.getKey().equals("storageos") ? "storageOS" : field.getKey();
                warnings.add(Path.SPEC.child(name) + ": " + message);
            }
        }
    }

    public static void claim(ObjectNode claim, List<String> warnings) {
        annotation(claim, CLASS, CLASS_MESSAGE, warnings);
        claimSpec(Fields.object(claim, "spec"), Path.SPEC, warnings);
    }

    /**
     * The templates of a StatefulSet.
     *
     * @param field in the path of each template, as kube-apiserver writes it; empty for none
     */
    public static void templates(ObjectNode set, String field, List<String> warnings) {
        int i = 0;
        for (JsonNode template : Fields.list(Fields.object(set, "spec"), "volumeClaimTemplates")) {
            Path at = Path.SPEC.child("volumeClaimTemplates").index(i++);
            claimSpec(Fields.object(template, "spec"), field.isEmpty() ? at : at.child(field), warnings);
        }
    }

    public static void claimSpec(JsonNode spec, Path path, List<String> warnings) {
        JsonNode resources = Fields.object(spec, "resources");
        for (String list : List.of("requests", "limits")) {
            fraction(
                    Fields.object(resources, list).path("storage"),
                    path.child("resources").child(list).key("storage"),
                    warnings);
        }
    }

    /** Warns if an amount is no whole number of bytes. */
    public static void fraction(JsonNode amount, Path path, List<String> warnings) {
        Quantity quantity = ResourceQuantities.parse(amount);
        if (quantity != null && quantity.milliValue() != Long.MAX_VALUE && quantity.milliValue() % 1000 != 0) {
            warnings.add(path + ": fractional byte value " + Errors.quote(quantity.toString())
                    + " is invalid, must be an integer");
        }
    }

    private static void annotation(ObjectNode object, String name, String message, List<String> warnings) {
        if (Fields.object(Fields.object(object, "metadata"), "annotations").has(name)) {
            warnings.add(Path.METADATA.child("annotations").key(name) + ": " + message);
        }
    }
}
