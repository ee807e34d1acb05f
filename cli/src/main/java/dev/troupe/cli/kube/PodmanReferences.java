package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The claims, Secrets and ConfigMaps that the pods of a workload name, and the names that they had in the file. */
final class PodmanReferences {
    static final String CLAIM = "PersistentVolumeClaim";

    private static final String SECRET = "Secret";
    private static final String CONFIG_MAP = "ConfigMap";

    /** An annotation of a workload: a JSON object with the original names of renamed references, by {@code KIND/NAME}. */
    private static final String RENAMED = "troupe.dev/renamed-references";

    /** A field of a pod that names an object of this kind. */
    record Reference(String kind, JsonNode parent, String field) {
        String name() {
            return Json.text(parent, field);
        }

        String plural() {
            return kind.toLowerCase(Locale.ROOT) + 's';
        }
    }

    private PodmanReferences() {}

    /** Empty for an object without pods. */
    static List<Reference> of(ObjectNode workload) {
        List<Reference> references = new ArrayList<>();
        Workload.of(workload).map(kind -> kind.podSpec(workload)).ifPresent(spec -> collect(spec, references));
        references.removeIf(
                reference -> !reference.parent().path(reference.field()).isTextual()
                        || reference.name().isEmpty());
        return references;
    }

    private static void collect(JsonNode spec, List<Reference> references) {
        for (JsonNode volume : spec.path("volumes")) {
            references.add(new Reference(CLAIM, volume.path("persistentVolumeClaim"), "claimName"));
            references.add(new Reference(CONFIG_MAP, volume.path("configMap"), "name"));
            references.add(new Reference(SECRET, volume.path("secret"), "secretName"));
        }
        for (JsonNode container : PodmanPod.containers(spec)) {
            for (JsonNode variable : container.path("env")) {
                references.add(new Reference(CONFIG_MAP, variable.at("/valueFrom/configMapKeyRef"), "name"));
                references.add(new Reference(SECRET, variable.at("/valueFrom/secretKeyRef"), "name"));
            }
            for (JsonNode source : container.path("envFrom")) {
                references.add(new Reference(CONFIG_MAP, source.path("configMapRef"), "name"));
                references.add(new Reference(SECRET, source.path("secretRef"), "name"));
            }
        }
    }

    /** Lets a reference name another object, and records the name that it had. */
    static void rename(ObjectNode workload, Reference reference, String name) {
        ObjectNode renamed = renamed(workload).put(reference.kind() + '/' + name, reference.name());
        Json.child(Json.child(workload, "metadata"), "annotations").put(RENAMED, renamed.toString());
        PodmanNames.change(reference.parent(), reference.field(), _ -> name);
    }

    /** Forgets the record that an exported object has brought along. */
    static void forgetRenamed(ObjectNode workload) {
        if (workload.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(RENAMED);
        }
    }

    /** The name by which the file refers to the object that has this name in the cluster. */
    static String originalName(ObjectNode workload, String kind, String name) {
        return renamed(workload).path(kind + '/' + name).asText(name);
    }

    private static ObjectNode renamed(ObjectNode workload) {
        String text = ObjectMetaView.of(workload).annotation(RENAMED);
        return text.isEmpty() ? Json.object() : (ObjectNode) Json.read(text);
    }
}
