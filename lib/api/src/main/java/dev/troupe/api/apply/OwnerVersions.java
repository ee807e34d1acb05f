package dev.troupe.api.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.schema.Schema;
import org.jspecify.annotations.Nullable;

/** The versions in which the owners of an object's fields have written. Each entry has the field names of its own version. */
public interface OwnerVersions {
    /** The versions of a kind whose fields have the same names in all of them. */
    OwnerVersions ALIKE = new OwnerVersions() {
        @Override
        public @Nullable Schema schema(String apiVersion) {
            return null;
        }

        @Override
        public ObjectNode convert(ObjectNode object, String apiVersion) {
            return object.deepCopy();
        }
    };

    /** The schema of a version; null if its fields are taken to have the names that they have in the request. */
    @Nullable
    Schema schema(String apiVersion);

    /**
     * A new tree of an object, in a version that has a schema.
     *
     * @throws dev.troupe.api.ApiException if the conversion fails
     */
    ObjectNode convert(ObjectNode object, String apiVersion);
}
