package dev.troupe.api.gates;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.SpecialFields;
import dev.troupe.api.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fields of features that are off by default. As in kube-apiserver, they are removed from objects, unless an object
 * already has them. Those in a pod's spec are listed here, all others in the descriptions of their kinds.
 */
public final class GatedFields {
    private static final List<String> POD_SPEC = List.of(
            "schedulingGroup", // GenericWorkload
            "containers[].lifecycle.stopSignal", // ContainerStopSignals
            "initContainers[].lifecycle.stopSignal",
            "ephemeralContainers[].lifecycle.stopSignal");

    private static final Map<String, List<FieldPath>> PATHS = new ConcurrentHashMap<>();

    private GatedFields() {}

    private static List<FieldPath> paths(SpecialFields fields) {
        List<FieldPath> paths = new ArrayList<>();
        inPodSpec(fields).forEach(path -> paths.add(FieldPath.of(path)));
        fields.gated().forEach(path -> paths.add(FieldPath.of(path)));
        return List.copyOf(paths);
    }

    /** Returns where fields of a pod's spec lie in the objects of a kind, or nothing if these contain no pod. */
    private static List<String> inPodSpec(SpecialFields fields) {
        if (fields.podTemplate() == null) {
            return List.of();
        }
        String pod = fields.podTemplate().stream().map(field -> field + '.').collect(Collectors.joining());
        return POD_SPEC.stream().map(path -> pod + "spec." + path).toList();
    }

    /**
     * Removes fields that the object may not add.
     *
     * @param before the current object, null for a new one
     * @return warnings for the client, which has no other sign of the removal
     */
    public static List<String> drop(KindDefinition kind, @Nullable JsonNode before, ObjectNode next) {
        if (kind.fields().podTemplate() == null && kind.fields().gated().isEmpty()) {
            return List.of();
        }
        String resource = kind.resource();
        List<FieldPath> gated = PATHS.get(resource);
        if (gated == null) {
            gated = paths(kind.fields());
            PATHS.put(resource, gated);
        }
        List<String> dropped = new ArrayList<>();
        for (FieldPath path : gated) {
            if (path.isIn(next) && (before == null || !path.isIn(before))) {
                path.remove(next);
                dropped.add(path + ": left out, because its feature is off by default in Kubernetes "
                        + KubernetesVersion.SHORT);
            }
        }
        return dropped;
    }
}
