package dev.troupe.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;

/** Converts objects of a resource between the stored version and another group version. */
public interface Conversion {

    /** For the stored version. */
    Conversion NONE = new Conversion() {
        @Override
        public boolean changes() {
            return false;
        }

        @Override
        public ObjectNode toServed(ObjectNode stored) {
            return stored;
        }

        @Override
        public ObjectNode toStored(ObjectNode served) {
            return served;
        }
    };

    /** Whether conversion changes anything; if not, stored bytes are served directly. */
    boolean changes();

    /** Whether it asks a webhook, and so may only be used on threads that may block. */
    default boolean isSlow() {
        return false;
    }

    /** The objects in the served version, if conversion is slow; otherwise the same objects. */
    default List<StoredObject> served(List<StoredObject> objects) {
        return objects;
    }

    /** As {@link #changes()}, for one object. */
    default boolean changes(StoredObject object) {
        return changes();
    }

    /** May change and return its argument. */
    ObjectNode toServed(ObjectNode stored);

    /** The stored name of a field in a selector; the same name if the versions agree. */
    default String storedField(String servedField) {
        return servedField;
    }

    /** May change and return its argument, which may also be a merge patch. */
    ObjectNode toStored(ObjectNode served);

    /** As {@link #toStored(ObjectNode)} for several objects, with one call of a webhook. */
    default List<ObjectNode> toStored(List<ObjectNode> served) {
        return served.stream().map(this::toStored).toList();
    }
}
