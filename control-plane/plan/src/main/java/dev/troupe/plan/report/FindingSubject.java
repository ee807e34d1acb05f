package dev.troupe.plan.report;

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

    @Override
    public String toString() {
        return kind + ' ' + (namespace.isEmpty() ? "" : namespace + '/') + name;
    }
}
