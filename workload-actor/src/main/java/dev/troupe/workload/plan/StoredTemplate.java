package dev.troupe.workload.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.object.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * The pod template in a ReplicaSet or a ControllerRevision. Controllers keep one for each revision, so it holds no tree: a
 * tree takes many times the heap of its text, and lengthens each full garbage collection (ADR 164).
 */
public final class StoredTemplate {
    private final StoredObject object;
    private final String pointer;
    private @Nullable String digest;

    /** @param pointer where the object has its template */
    public StoredTemplate(StoredObject object, String pointer) {
        this.object = object;
        this.pointer = pointer;
    }

    /** Returns a shared tree, which nobody may change. */
    public ObjectNode view() {
        ObjectNode template = Json.object();
        JsonNode stored = object.view().at(pointer);
        stored.forEachEntry(template::set);
        template.remove(Templates.PATCH);
        return template;
    }

    /** Whether it is the template with this {@link Templates#digest}. */
    public boolean is(String other) {
        if (digest == null) {
            digest = Templates.digest(view());
        }
        return digest.equals(other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoredTemplate that && object.equals(that.object);
    }

    @Override
    public int hashCode() {
        return object.hashCode();
    }
}
