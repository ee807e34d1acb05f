package dev.troupe.apiserver.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** StorageVersionMigrations: RESOURCE, STATUS. */
final class StorageMigrationPrinter implements TablePrinter {
    private static final List<TableColumn> COLUMNS = List.of(
            TableColumn.objectName(),
            TableColumn.text("Resource", "The resource whose objects are migrated."),
            TableColumn.text("Status", "Running, Succeeded, Failed or Unknown."));

    @Override
    public List<TableColumn> columns() {
        return COLUMNS;
    }

    @Override
    public ArrayNode cells(JsonNode object, Instant now) {
        String plural = object.at("/spec/resource/resource").asText();
        String group = object.at("/spec/resource/group").asText();
        String status = Stream.of("Succeeded", "Failed", "Running")
                .filter(type -> Conditions.isTrue(object, type))
                .findFirst()
                .orElse("Unknown");
        return Json.array()
                .add(PrinterFields.name(object))
                .add(group.isEmpty() ? plural : plural + '.' + group)
                .add(status);
    }
}
