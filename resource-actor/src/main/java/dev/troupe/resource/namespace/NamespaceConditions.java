package dev.troupe.resource.namespace;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Conditions;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The conditions that show why a terminating namespace still exists, in Kubernetes' wording. */
final class NamespaceConditions {
    private NamespaceConditions() {}

    /** All conditions for the namespace. Keeps conditions of other components, and the times of unchanged ones. */
    static ArrayNode of(JsonNode namespace, List<StoredObject> remaining, Instant now) {
        ArrayNode conditions = Conditions.copy(namespace.path("status").path("conditions"));
        Map<String, Integer> resources = new TreeMap<>();
        Map<String, Integer> finalizers = new TreeMap<>();
        for (StoredObject object : remaining) {
            String resource = object.key().resource();
            resources.merge(resource.indexOf('.') < 0 ? resource + '.' : resource, 1, Integer::sum);
            for (String finalizer : object.metadata().finalizers()) {
                finalizers.merge(finalizer, 1, Integer::sum);
            }
        }
        set(
                conditions,
                now,
                "NamespaceDeletionDiscoveryFailure",
                false,
                "ResourcesDiscovered",
                "All resources successfully discovered");
        set(
                conditions,
                now,
                "NamespaceDeletionGroupVersionParsingFailure",
                false,
                "ParsedGroupVersions",
                "All legacy kube types successfully parsed");
        set(
                conditions,
                now,
                "NamespaceDeletionContentFailure",
                false,
                "ContentDeleted",
                "All content successfully deleted, may be waiting on finalization");
        boolean content = !resources.isEmpty();
        set(
                conditions,
                now,
                "NamespaceContentRemaining",
                content,
                content ? "SomeResourcesRemain" : "ContentRemoved",
                content
                        ? "Some resources are remaining: " + counted(resources, " has ")
                        : "All content successfully removed");
        boolean held = !finalizers.isEmpty();
        set(
                conditions,
                now,
                "NamespaceFinalizersRemaining",
                held,
                held ? "SomeFinalizersRemain" : "ContentHasNoFinalizers",
                held
                        ? "Some content in the namespace has finalizers remaining: " + counted(finalizers, " in ")
                        : "All content-preserving finalizers finished");
        return conditions;
    }

    private static void set(
            ArrayNode conditions, Instant now, String type, boolean value, String reason, String message) {
        Conditions.set(conditions, type, value ? "True" : "False", now)
                .put("reason", reason)
                .put("message", message);
    }

    private static String counted(Map<String, Integer> numbers, String between) {
        return numbers.entrySet().stream()
                .map(entry -> entry.getKey() + between + entry.getValue() + " resource instances")
                .collect(Collectors.joining(", "));
    }
}
