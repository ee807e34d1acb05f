package dev.troupe.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.WriteRequest;

/** The objects that a new pod names, and from which plugins fill its fields. */
final class PodReferences {
    private PodReferences() {}

    /** Whether the feed lacks one. The client may just have created it. */
    static boolean hasUnknown(WriteRequest request, ChangeFeed feed) {
        ResourceKey pod = request.key();
        if (!pod.resource().equals(Resources.PODS)
                || !(AppliedObjects.asCreate(request) instanceof WriteRequest.Create create)) {
            return false;
        }
        JsonNode spec = create.object().path("spec");
        return lacks(feed, Resources.SERVICE_ACCOUNTS, pod.namespace(), Json.text(spec, "serviceAccountName"))
                || lacks(feed, Resources.SERVICE_ACCOUNTS, pod.namespace(), Json.text(spec, "serviceAccount"))
                || lacks(feed, Resources.PRIORITY_CLASSES, "", Json.text(spec, "priorityClassName"))
                || lacks(feed, Resources.RUNTIME_CLASSES, "", Json.text(spec, "runtimeClassName"));
    }

    private static boolean lacks(ChangeFeed feed, String resource, String namespace, String name) {
        return !name.isEmpty()
                && feed.find(new ResourceKey(resource, namespace, name)).isEmpty();
    }
}
