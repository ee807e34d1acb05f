package dev.troupe.apiserver.table;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.List;

/** DeviceTaintRules: KEY, VALUE, EFFECT, TIMEADDED. */
final class TaintRulePrinter implements TablePrinter {
    private static final List<TableColumn> COLUMNS = List.of(
            TableColumn.objectName(),
            TableColumn.text("Key", "The key of the taint."),
            TableColumn.text("Value", "The value of the taint."),
            TableColumn.text("Effect", "None, NoSchedule or NoExecute."),
            TableColumn.text("TimeAdded", "How long the taint has had its effect."),
            TableColumn.age());

    @Override
    public List<TableColumn> columns() {
        return COLUMNS;
    }

    @Override
    public ArrayNode cells(JsonNode object, Instant now) {
        JsonNode taint = object.at("/spec/taint");
        return Json.array()
                .add(PrinterFields.name(object))
                .add(Json.text(taint, "key"))
                .add(Json.text(taint, "value"))
                .add(Json.text(taint, "effect"))
                .add(Age.since(taint.path("timeAdded"), now))
                .add(PrinterFields.age(object, now));
    }
}
