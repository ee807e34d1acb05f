package dev.troupe.resource.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;

/**
 * The result of a request before admission has changed it. As in Kubernetes, its fields have owners, and what admission
 * adds has none: the next apply of the same manager does not remove it.
 */
final class Drafts {
    private static final String OWNERS = "managedFields";

    private Drafts() {}

    /** Whether the result of the request itself is not what will be stored. */
    static boolean isDraft(WriteOptions options) {
        Admission admission = options.admission();
        return admission != null && (admission.isPending() || admission.object() != null);
    }

    /** Whether the request only asks what a new object would look like. */
    static boolean isPreview(WriteRequest request) {
        Admission admission = request.options().admission();
        return request instanceof WriteRequest.Create
                && request.options().dryRun()
                && admission != null
                && admission.isPending();
    }

    /** What admission has made of the draft, with the owners of the draft; the draft itself if it has changed nothing. */
    static ObjectNode admitted(ObjectNode draft, WriteOptions options) {
        Admission admission = options.admission();
        ObjectNode changed = admission == null ? null : admission.object();
        if (changed == null) {
            return draft;
        }
        ObjectNode object = changed.deepCopy();
        own(object, draft.path("metadata").path(OWNERS));
        return object;
    }

    /** Replaces the owners of an object's fields. */
    static void own(ObjectNode object, JsonNode owners) {
        ObjectNode metadata = Json.child(object, "metadata");
        if (owners.isMissingNode()) {
            metadata.remove(OWNERS);
        } else {
            metadata.set(OWNERS, owners);
        }
    }
}
