package dev.troupe.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.undoplanner.plan.DataGuard;
import dev.troupe.undoplanner.plan.Timeline;
import dev.troupe.undoplanner.plan.UndoPlan;
import dev.troupe.undoplanner.plan.UndoPlanner;
import dev.troupe.undoplanner.plan.UndoSelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A history that a test writes row by row, and the plans to undo parts of it. */
abstract class UndoRows {
    final List<JsonNode> lines = new ArrayList<>();

    /** @param user empty for the state at the beginning */
    void row(String user, String type, String path, String yaml) throws IOException {
        ResourceKey key = ResourceKey.parse(path);
        ObjectNode object = (ObjectNode) new YAMLMapper().readTree('{' + yaml + '}');
        Json.child(object, "metadata").put("name", key.name()).putIfAbsent("uid", TextNode.valueOf(key.name()));
        lines.add(Json.object()
                .put("revision", lines.size() + 1)
                .put("user", user)
                .put("type", type)
                .put("resource", key.resource())
                .put("namespace", key.namespace())
                .put("name", key.name())
                .set("object", object));
    }

    /** As with {@code --delete-data}. */
    UndoPlan undo(String user) {
        return UndoPlanner.plan(
                Timeline.of(lines),
                new UndoSelection(0, Long.MAX_VALUE, user, null),
                List.of(),
                new DataGuard(null, true));
    }

    static String spec(UndoPlan plan) {
        return plan.steps().getFirst().wanted().path("spec").toString().replace("\"", "");
    }
}
