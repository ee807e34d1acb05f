package dev.troupe.multijvm.extremes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.codec.YamlDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A small valid object of each kind, from which the extreme ones are made. */
final class BaseObjects {
    /** The first file that has a kind counts. The objects of the second have no effect on their cluster. */
    private static final List<String> FILES = List.of(
            "multi-jvm-tests/src/test/resources/extremes/objects.yaml",
            "tools/benchmarks/src/main/resources/dev/troupe/benchmarks/differences/objects.yaml");

    private final List<JsonNode> objects = new ArrayList<>();

    BaseObjects() throws IOException {
        for (String file : FILES) {
            YamlDocuments.one(Files.readAllBytes(Path.of(System.getProperty("troupe.home"), file)))
                    .forEach(objects::add);
        }
    }

    private Optional<JsonNode> find(ServedKind kind) {
        return objects.stream()
                .filter(object -> Json.text(object, "kind").equals(kind.kind()))
                .filter(object ->
                        object.path("apiVersion").asText(kind.apiVersion()).equals(kind.apiVersion()))
                .findFirst();
    }

    /** @param name is used unless the kind needs a name of a special form */
    ObjectNode of(ServedKind kind, String namespace, String name) {
        String text = find(kind)
                .orElseThrow(() -> new AssertionError("no base object of " + kind + " in " + FILES))
                .toString()
                .replace("$NAME", namespace)
                .replace("$OBJECT", name);
        ObjectNode object = (ObjectNode) Bodies.read(text);
        object.put("apiVersion", kind.apiVersion());
        ObjectNode metadata = object.withObjectProperty("metadata");
        if (kind.isStored()) {
            metadata.putIfAbsent("name", Bodies.NODES.textNode(name));
            metadata.withObjectProperty("labels").put("extreme", "yes");
            metadata.withObjectProperty("annotations").put("extreme", "yes");
        }
        return object;
    }
}
