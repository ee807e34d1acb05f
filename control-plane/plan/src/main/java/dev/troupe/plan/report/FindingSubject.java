package dev.troupe.plan.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.protocol.object.StoredObject;

/**
 * An object that a report may name.
 *
 * @param namespace empty if its kind has none
 */
public record FindingSubject(String kind, String namespace, String name) {
    public static FindingSubject of(StoredObject object) {
        return new FindingSubject(
                object.kind(), object.key().namespace(), object.key().name());
    }

    void putInto(ObjectNode entry) {
        entry.put("kind", kind);
        if (!namespace.isEmpty()) {
            entry.put("namespace", namespace);
        }
        entry.put("name", name);
    }

    @Override
    public String toString() {
        return kind + ' ' + (namespace.isEmpty() ? "" : namespace + '/') + name;
    }
}
