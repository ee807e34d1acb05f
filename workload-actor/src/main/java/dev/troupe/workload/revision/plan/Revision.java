package dev.troupe.workload.revision.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.plan.StoredTemplate;
import java.util.Comparator;
import java.util.Map;

/**
 * A ControllerRevision: a pod template of its owner, stored as a patch that restores it.
 *
 * @param controllerUid the uid of its owner, empty for an orphan
 * @param number the order of the revisions; the highest is the current one
 * @param stored its pod template
 */
public record Revision(
        ResourceKey key,
        String uid,
        String controllerUid,
        Map<String, String> labels,
        long number,
        StoredTemplate stored) {
    static final Comparator<Revision> OLDEST_FIRST = Comparator.comparingLong(Revision::number)
            .thenComparing(revision -> revision.key().name());

    public static Revision of(StoredObject object) {
        return new Revision(
                object.key(),
                object.header().uid(),
                object.header().controllerUid(),
                object.header().labels(),
                object.view().path("revision").asLong(),
                new StoredTemplate(object, "/data/spec/template"));
    }

    /** Returns its pod template, which nobody may change. */
    public ObjectNode template() {
        return stored.view();
    }

    public String name() {
        return key.name();
    }
}
