package dev.troupe.protocol.volume.binding;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A StorageClass, parsed once for each change.
 *
 * @param parameters for its provisioner
 * @param waitsForConsumer whether volumes are bound when the scheduler has selected a node
 * @param topologies the allowed values of nodes' labels, of which one term must match; empty for all nodes
 * @param created when it was created, as ISO 8601 text
 * @param sizeLimit the value of its annotation {@link SizeLimit#KEY}; empty if it has none
 */
public record StorageClass(
        String name,
        String provisioner,
        Map<String, String> parameters,
        boolean waitsForConsumer,
        boolean isExpandable,
        boolean isDefault,
        String policy,
        List<String> mountOptions,
        List<Map<String, List<String>>> topologies,
        String sizeLimit,
        String created) {
    /** The label with a node's host name. */
    public static final String HOSTNAME = "kubernetes.io/hostname";

    private static final List<String> IS_DEFAULT =
            List.of("storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class");

    public static StorageClass of(StoredObject object) {
        JsonNode tree = object.tree();
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        return new StorageClass(
                object.key().name(),
                Json.text(tree, "provisioner"),
                parameters(tree.path("parameters")),
                Json.text(tree, "volumeBindingMode").equals("WaitForFirstConsumer"),
                tree.path("allowVolumeExpansion").asBoolean(),
                IS_DEFAULT.stream().anyMatch(name -> metadata.annotation(name).equals("true")),
                Json.text(tree, "reclaimPolicy"),
                Json.texts(tree.path("mountOptions")),
                topologies(tree.path("allowedTopologies")),
                object.metadata().annotation(SizeLimit.KEY),
                metadata.creationTimestampText());
    }

    private static Map<String, String> parameters(JsonNode object) {
        Map<String, String> parameters = new HashMap<>();
        object.properties()
                .forEach(
                        entry -> parameters.put(entry.getKey(), entry.getValue().asText()));
        return parameters;
    }

    private static List<Map<String, List<String>>> topologies(JsonNode terms) {
        List<Map<String, List<String>>> all = new ArrayList<>();
        for (JsonNode term : terms) {
            Map<String, List<String>> labels = new HashMap<>();
            term.path("matchLabelExpressions")
                    .forEach(label -> labels.put(Json.text(label, "key"), Json.texts(label.path("values"))));
            all.add(labels);
        }
        return all;
    }

    /** Whether anything creates its volumes. If not, an administrator does. */
    public boolean provisions() {
        return !provisioner.equals("kubernetes.io/no-provisioner");
    }

    /** Whether volumes may be created for a node with these labels. */
    public boolean allows(Map<String, String> nodeLabels) {
        return topologies.isEmpty()
                || topologies.stream()
                        .anyMatch(term -> term.entrySet().stream()
                                .allMatch(label ->
                                        label.getValue().contains(nodeLabels.getOrDefault(label.getKey(), ""))));
    }

    /** The default class; if there are several, the newest one. */
    public static Optional<StorageClass> defaultOf(Stream<StorageClass> classes) {
        return classes.filter(StorageClass::isDefault)
                .max(Comparator.comparing(StorageClass::created)
                        .thenComparing(StorageClass::name, Comparator.reverseOrder()));
    }
}
