package dev.troupe.schemagenerator;

import java.util.List;
import java.util.Set;

/**
 * The JSON form of one Kubernetes type.
 *
 * @param kind whether objects of it carry apiVersion and kind
 * @param atomic whether server-side apply replaces it as a whole
 * @param fields the JSON fields, including those of embedded structs
 * @param embedded the structs whose fields are inlined in JSON, but separate messages in protobuf
 */
record TypeModel(
        TypeName name, String description, boolean kind, boolean atomic, List<Field> fields, List<Embedded> embedded) {

    /** An embedded struct, by the number of the protobuf field that contains it. */
    record Embedded(int number, String typeName) {}

    /**
     * One field.
     *
     * @param number protobuf's number, 0 if protobuf has the field elsewhere (embedded structs, apiVersion, kind)
     * @param dropsZero whether Go omits the field in JSON when it is false, 0, "" or empty
     * @param listType {@code atomic}, {@code set}, {@code map}, or empty
     * @param defaultValue JSON, empty for none
     */
    record Field(
            String name,
            int number,
            Shape shape,
            String description,
            boolean required,
            boolean dropsZero,
            boolean atomic,
            String listType,
            List<String> listMapKeys,
            String patchMergeKey,
            Set<String> patchStrategies,
            String defaultValue) {

        /** The field in the type that embeds its struct, which may declare it as required. */
        Field inEmbeddingType(boolean requiredThere) {
            return new Field(
                    name,
                    0,
                    shape,
                    description,
                    required || requiredThere,
                    dropsZero && !requiredThere,
                    atomic,
                    listType,
                    listMapKeys,
                    patchMergeKey,
                    patchStrategies,
                    defaultValue);
        }
    }
}
