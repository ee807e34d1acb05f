package dev.troupe.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.protocol.object.StoredObject;
import java.util.List;

/** Converts objects of a resource between the stored version and another group version. */
public interface Conversion {

    /** The conversion for the stored version, which changes nothing. */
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

    /** Returns whether the conversion changes this object; see {@link #changes()}. */
    default boolean changes(StoredObject object) {
        return changes();
    }

    /** May change and return its argument. */
    ObjectNode toServed(ObjectNode stored);

    /** The stored name of a field in a selector; the same name if the versions agree. */
    default String storedField(String servedField) {
        return servedField;
    }

    /** May change and return its argument, which for a built-in kind may also be a merge patch. */
    ObjectNode toStored(ObjectNode served);

    /**
     * An object as writes carry it: in the stored version for a built-in kind, and in the version of the request for a
     * custom one. May change and return its argument.
     */
    default ObjectNode toWritten(ObjectNode served) {
        return toStored(served);
    }

    /** Whether a merge patch names only a part of a stored field, and so cannot be converted without the object. */
    default boolean needsObject(ObjectNode patch) {
        return false;
    }

    /** Converts a merge patch for this state of the object. May change both arguments. */
    default ObjectNode toWritten(ObjectNode patch, ObjectNode stored) {
        return toWritten(patch);
    }

    /** The object of a write in the served version. Unlike a stored one, it gains and loses no fields by a schema. */
    default ObjectNode fromWritten(ObjectNode written) {
        return toServed(written);
    }
}
