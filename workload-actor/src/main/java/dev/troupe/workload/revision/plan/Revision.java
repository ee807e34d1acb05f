package dev.troupe.workload.revision.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import java.util.Comparator;
import java.util.Map;

/**
 * A ControllerRevision: a pod template of its owner, stored as a patch that restores it.
 *
 * @param controllerUid the uid of its owner, empty for an orphan
 * @param number the order of the revisions; the highest is the current one
 * @param template the stored pod template
 */
public record Revision(
        ResourceKey key,
        String uid,
        String controllerUid,
        Map<String, String> labels,
        long number,
        ObjectNode template) {
    static final Comparator<Revision> OLDEST_FIRST = Comparator.comparingLong(Revision::number)
            .thenComparing(revision -> revision.key().name());

    /** The directive that makes {@code kubectl rollout undo} replace the template instead of merging both. */
    static final String PATCH = "$patch";

    public static Revision of(StoredObject object) {
        ObjectNode tree = object.tree();
        JsonNode stored = tree.path("data").path("spec").path("template");
        ObjectNode template = stored.isObject() ? stored.deepCopy() : Json.object();
        template.remove(PATCH);
        return new Revision(
                object.key(),
                object.header().uid(),
                object.header().controllerUid(),
                object.header().labels(),
                tree.path("revision").asLong(),
                template);
    }

    public String name() {
        return key.name();
    }
}
