package dev.troupe.workload.revision.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.Templates;
import java.util.Map;

/** Creates ControllerRevisions, and the patches that change them. */
public final class RevisionFactory {
    private static final int MAX_PREFIX_LENGTH = 223;

    private RevisionFactory() {}

    /** The hash of the owner's current template. */
    public static String hash(RevisionOwner owner) {
        return Templates.hash(owner.template(), owner.collisions());
    }

    /** The name of the revision with this hash. */
    public static String name(RevisionOwner owner, String hash) {
        String prefix = owner.object().key().name();
        return prefix.substring(0, Math.min(prefix.length(), MAX_PREFIX_LENGTH)) + '-' + hash;
    }

    /**
     * The revision of the owner's current template.
     *
     * @param hashLabel the label with the hash
     */
    public static ObjectNode revision(RevisionOwner owner, long number, String hashLabel) {
        String hash = hash(owner);
        ObjectNode revision = Json.object().put("apiVersion", "apps/v1").put("kind", "ControllerRevision");
        ObjectNode metadata = revision.putObject("metadata")
                .put("name", name(owner, hash))
                .put("namespace", owner.object().key().namespace());
        metadata.set("labels", ObjectMetaView.of(owner.template()).copyLabels().put(hashLabel, hash));
        // They contain the cause of the change, which "kubectl rollout history" shows.
        ObjectNode annotations = owner.object().metadata().copyAnnotations();
        if (!annotations.isEmpty()) {
            metadata.set("annotations", annotations);
        }
        metadata.putArray("ownerReferences").add(Owners.controllerReference("apps/v1", owner.kind(), owner.object()));
        revision.putObject("data")
                .putObject("spec")
                .set("template", sorted(owner.template().deepCopy().put(Templates.PATCH, "replace")));
        return revision.put("revision", number);
    }

    /** Sorts the fields as Go does: clients compare the bytes of a revision with a template that they encode themselves. */
    private static JsonNode sorted(JsonNode value) {
        if (value instanceof ArrayNode list) {
            ArrayNode items = Json.array();
            list.forEach(item -> items.add(sorted(item)));
            return items;
        }
        if (!(value instanceof ObjectNode object)) {
            return value;
        }
        ObjectNode fields = Json.object();
        object.properties().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(field -> fields.set(field.getKey(), sorted(field.getValue())));
        return fields;
    }

    /** A merge patch that makes an old revision the newest again. */
    public static ObjectNode renumbering(Revision revision, long number) {
        ObjectNode patch = Json.object().put("revision", number);
        patch.putObject("metadata").put("uid", revision.uid());
        return patch;
    }
}
