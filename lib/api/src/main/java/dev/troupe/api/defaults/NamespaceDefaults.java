package dev.troupe.api.defaults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;

/** Defaults of Namespaces: the label with the name for selectors, the finalizer for the content, and the phase. */
final class NamespaceDefaults {
    private static final String NAME_LABEL = "kubernetes.io/metadata.name";

    private NamespaceDefaults() {}

    static void apply(ObjectNode namespace) {
        ObjectNode metadata = TreeDefaults.child(namespace, "metadata");
        String name = Json.text(metadata, "name");
        if (!name.isEmpty()) {
            TreeDefaults.child(metadata, "labels").put(NAME_LABEL, name);
        }
        // A terminating namespace without its finalizer has lost it on purpose.
        if (TreeDefaults.isAbsent(metadata, "deletionTimestamp")) {
            ObjectNode spec = TreeDefaults.child(namespace, "spec");
            if (TreeDefaults.isAbsent(spec, "finalizers")) {
                spec.putArray("finalizers").add("kubernetes");
            }
        }
        TreeDefaults.text(TreeDefaults.child(namespace, "status"), "phase", "Active");
    }
}
