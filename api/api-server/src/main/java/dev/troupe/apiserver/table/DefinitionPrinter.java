package dev.troupe.apiserver.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** Prints CustomResourceDefinitions with the time of their creation, not with their age. */
final class DefinitionPrinter implements TablePrinter {
    @Override
    public List<TableColumn> columns() {
        return List.of(
                TableColumn.objectName(),
                TableColumn.text("Scope", "Whether the objects lie in namespaces."),
                TableColumn.text("Versions", "The versions that are served."),
                new TableColumn("Created At", "date", "", "The time of the object's creation.", 0),
                new TableColumn("Group", "string", "", "The API group.", 1),
                new TableColumn("Kind", "string", "", "The kind of the objects.", 1),
                new TableColumn("ShortNames", "string", "", "The short names of the resource.", 1),
                new TableColumn("Established", "boolean", "", "Whether the API serves the kind.", 1));
    }

    @Override
    public ArrayNode cells(JsonNode object, Instant now) {
        JsonNode metadata = object.path("metadata");
        JsonNode spec = object.path("spec");
        return Json.array()
                .add(Json.text(metadata, "name"))
                .add(Json.text(spec, "scope"))
                .add(servedVersions(spec))
                .add(Json.text(metadata, "creationTimestamp"))
                .add(Json.text(spec, "group"))
                .add(Json.text(spec.path("names"), "kind"))
                .add(String.join(",", Json.texts(spec.path("names").path("shortNames"))))
                .add(Conditions.isTrue(object, "Established"));
    }

    private static String servedVersions(JsonNode spec) {
        return spec.path("versions")
                .valueStream()
                .filter(version -> version.path("served").asBoolean())
                .map(version ->
                        Json.text(version, "name") + (version.path("storage").asBoolean() ? "(storage)" : ""))
                .sorted()
                .collect(Collectors.joining(","));
    }
}
