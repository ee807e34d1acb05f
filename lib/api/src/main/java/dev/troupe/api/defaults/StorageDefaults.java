package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** Defaults of PersistentVolumes, their claims and classes, and CSIDrivers. */
final class StorageDefaults {
    private StorageDefaults() {}

    static void volume(ObjectNode volume) {
        ObjectNode spec = TreeDefaults.child(volume, "spec");
        TreeDefaults.text(spec, "persistentVolumeReclaimPolicy", "Retain");
        value(spec, "volumeMode", "Filesystem");
        if (spec.get("hostPath") instanceof ObjectNode hostPath) {
            value(hostPath, "type", "");
        }
        TreeDefaults.text(TreeDefaults.child(volume, "status"), "phase", "Pending");
    }

    static void claim(ObjectNode claim) {
        value(TreeDefaults.child(claim, "spec"), "volumeMode", "Filesystem");
        TreeDefaults.text(TreeDefaults.child(claim, "status"), "phase", "Pending");
    }

    static void storageClass(ObjectNode storageClass) {
        value(storageClass, "reclaimPolicy", "Delete");
        value(storageClass, "volumeBindingMode", "Immediate");
    }

    static void driver(ObjectNode driver) {
        ObjectNode spec = TreeDefaults.child(driver, "spec");
        flag(spec, "attachRequired", true);
        for (String field : new String[] {"podInfoOnMount", "storageCapacity", "requiresRepublish", "seLinuxMount"}) {
            flag(spec, field, false);
        }
        value(spec, "fsGroupPolicy", "ReadWriteOnceWithFSType");
        if (spec.path("volumeLifecycleModes").isEmpty()) {
            spec.putArray("volumeLifecycleModes").add("Persistent");
        }
    }

    /** For fields that are pointers in Go, where an empty text is a value. */
    private static void value(ObjectNode owner, String field, String value) {
        if (TreeDefaults.isAbsent(owner, field)) {
            owner.put(field, value);
        }
    }

    private static void flag(ObjectNode owner, String field, boolean value) {
        if (TreeDefaults.isAbsent(owner, field)) {
            owner.put(field, value);
        }
    }
}
