package dev.troupe.api.gates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * The kinds and fields that only the newest release of Troupe understands. Objects cannot begin to use them while a node is older,
 * and a rollback refuses while objects use them (ADR 101).
 */
public final class NewerApi {
    /** The first release that understands them. */
    public static final String RELEASE = "0.4.0";

    private static final Set<String> KINDS = Set.of(
            Resources.CLUSTER_TRUST_BUNDLES,
            Resources.DEVICE_TAINT_RULES,
            Resources.POD_CERTIFICATE_REQUESTS,
            Resources.STORAGE_VERSION_MIGRATIONS);

    private static final List<String> POD_SPEC_FIELDS =
            List.of("volumes[].projected.sources[].clusterTrustBundle", "volumes[].projected.sources[].podCertificate");

    private static final Map<String, Field> OTHER_FIELDS = Map.of(
            Resources.CSI_DRIVERS,
            new Field("spec.preventPodSchedulingIfMissing", JsonNode::asBoolean, Earlier.LEFT_OUT),
            Resources.HORIZONTAL_POD_AUTOSCALERS,
            new Field("spec.minReplicas", value -> value.asText().equals("0"), Earlier.REFUSED),
            Resources.STATEFUL_SETS,
            new Field(
                    "spec.updateStrategy.rollingUpdate.maxUnavailable",
                    value -> !value.asText().equals("1"),
                    Earlier.LEFT_OUT));

    private static final Map<String, List<Field>> FIELDS_OF_KINDS = new ConcurrentHashMap<>();

    private NewerApi() {}

    /** What the releases before did with a field. It stays so until all nodes are upgraded. */
    public enum Earlier {
        LEFT_OUT,
        REFUSED
    }

    /** A field, of which some or all values need the newest release. */
    public static final class Field {
        private final FieldPath path;
        private final Predicate<JsonNode> isNewValue;
        private final Earlier earlier;

        private Field(String path, Predicate<JsonNode> isNewValue, Earlier earlier) {
            this.path = FieldPath.of(path);
            this.isNewValue = isNewValue;
            this.earlier = earlier;
        }

        public boolean isUsedBy(JsonNode object) {
            return path.hasValue(object, isNewValue);
        }

        public void removeFrom(ObjectNode object) {
            path.remove(object);
        }

        public Earlier earlier() {
            return earlier;
        }

        /** Returns the path, as in {@code spec.minReplicas}. */
        @Override
        public String toString() {
            return path.toString();
        }
    }

    /** Returns whether all objects of this resource need the newest release. */
    public static boolean isNewKind(String resource) {
        return KINDS.contains(resource);
    }

    /** Returns the fields with which an object of this kind can need the newest release. */
    public static List<Field> fieldsOf(KindDefinition kind) {
        if (kind.isCustom()) {
            return List.of();
        }
        return FIELDS_OF_KINDS.computeIfAbsent(kind.resource(), _ -> collectFields(kind));
    }

    private static List<Field> collectFields(KindDefinition kind) {
        List<Field> fields = new ArrayList<>();
        for (String path : GatedFields.inPodSpec(kind.fields(), POD_SPEC_FIELDS)) {
            fields.add(new Field(path, _ -> true, Earlier.LEFT_OUT));
        }
        Field other = OTHER_FIELDS.get(kind.resource());
        if (other != null) {
            fields.add(other);
        }
        return List.copyOf(fields);
    }
}
