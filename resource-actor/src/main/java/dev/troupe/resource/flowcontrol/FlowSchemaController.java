package dev.troupe.resource.flowcontrol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.DefaultFlowControl;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Creates the default FlowSchemas and PriorityLevelConfigurations whenever they are missing, and updates those that no
 * user has changed. Sets the condition Dangling of every FlowSchema.
 */
public final class FlowSchemaController implements Reconciler<ResourceKey> {
    private static final String DANGLING = "Dangling";

    private final ObjectWriter writer;
    private final InstantSource clock;
    private final Map<ResourceKey, ObjectNode> defaults = DefaultFlowControl.all();
    private final Map<ResourceKey, StoredObject> objects = new HashMap<>();

    private FlowSchemaController(Controller.Context context) {
        this.writer = new ObjectWriter(context, "flow-schema-controller");
        this.clock = context.clock();
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new FlowSchemaController(context));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.PRIORITY_LEVEL_CONFIGURATIONS), FeedFilter.of(Resources.FLOW_SCHEMAS));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        StoredObject before =
                change.type() == Change.Type.DELETED ? objects.remove(key) : objects.put(key, change.object());
        queue.accept(key);
        if (isLevel(key) && (before == null || !objects.containsKey(key))) {
            objects.keySet().stream().filter(other -> !isLevel(other)).forEach(queue);
        }
    }

    private static boolean isLevel(ResourceKey key) {
        return key.resource().equals(Resources.PRIORITY_LEVEL_CONFIGURATIONS);
    }

    @Override
    public void synced(Consumer<ResourceKey> queue) {
        defaults.keySet().forEach(queue);
    }

    @Override
    public Optional<String> unfinished() {
        return defaults.keySet().stream()
                .filter(key -> DefaultFlowControl.isMandatory(key) && !objects.containsKey(key))
                .findAny()
                .map(key -> key + " does not exist yet");
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject current = objects.get(key);
        ObjectNode wanted = defaults.get(key);
        if (current == null) {
            return wanted == null
                    ? ReconcileResult.nothing()
                    : ReconcileResult.of(writer.create(key, wanted.deepCopy()));
        }
        ObjectNode tree = current.tree();
        if (wanted != null && revise(tree, wanted, DefaultFlowControl.isMandatory(key))) {
            return ReconcileResult.of(writer.update(key, tree));
        }
        return isLevel(key) ? ReconcileResult.nothing() : condition(key, tree);
    }

    /** Restores the default spec, unless a user has changed a suggested object; returns whether anything changed. */
    private static boolean revise(ObjectNode tree, ObjectNode wanted, boolean mandatory) {
        ObjectMetaView metadata = ObjectMetaView.of(tree);
        String mark = metadata.annotation(DefaultFlowControl.AUTO_UPDATE);
        boolean untouched = metadata.generation() == 1;
        boolean follows = mandatory || mark.equals("true") || (!mark.equals("false") && untouched);
        boolean changed = !mark.equals(Boolean.toString(follows));
        if (changed) {
            Json.child(Json.child(tree, "metadata"), "annotations")
                    .put(DefaultFlowControl.AUTO_UPDATE, Boolean.toString(follows));
        }
        if (follows && !tree.path("spec").equals(wanted.path("spec"))) {
            tree.set("spec", wanted.path("spec").deepCopy());
            changed = true;
        }
        return changed;
    }

    private CompletionStage<ReconcileResult> condition(ResourceKey key, ObjectNode schema) {
        String level = schema.at("/spec/priorityLevelConfiguration/name").asText();
        boolean exists = objects.containsKey(ResourceKey.clusterScoped(Resources.PRIORITY_LEVEL_CONFIGURATIONS, level));
        String status = exists ? "False" : "True";
        String reason = exists ? "Found" : "NotFound";
        String message = "This FlowSchema references the PriorityLevelConfiguration object named \"" + level + "\" "
                + (exists ? "and it exists" : "but there is no such object");
        JsonNode present = Conditions.find(schema, DANGLING);
        if (Json.text(present, "status").equals(status)
                && Json.text(present, "reason").equals(reason)
                && Json.text(present, "message").equals(message)) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        Conditions.set(patch.putObject("status"), DANGLING, !exists, clock.instant())
                .put("reason", reason)
                .put("message", message);
        return ReconcileResult.of(writer.strategicStatus(key, patch));
    }
}
