package dev.troupe.storage.snapshot;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeHome;
import dev.troupe.protocol.volume.copy.VolumePlace;
import dev.troupe.storage.snapshot.plan.StorageObjects;
import dev.troupe.storage.snapshot.plan.StorageStep;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Executes the steps of a decision, and decides again when an object changes that the decision has read. */
abstract class StepReconciler implements Reconciler<ResourceKey> {
    final Controller.Context context;

    private final String component;
    private final ObjectWriter writer;
    private final Set<String> decided;
    private final Map<ResourceKey, Set<ResourceKey>> readers = new HashMap<>();
    private final Map<ResourceKey, Set<ResourceKey>> reads = new HashMap<>();

    /** Nodes change often, and decisions read only this of them. */
    private record NodeFacts(String hostname, boolean isWorking, String volumePlaces) {}

    private final Map<ResourceKey, NodeFacts> nodes = new HashMap<>();

    /** @param decided the resources whose objects get decisions */
    StepReconciler(Controller.Context context, String component, Set<String> decided) {
        this.context = context;
        this.component = component;
        this.writer = new ObjectWriter(context, component);
        this.decided = decided;
    }

    abstract StorageStep decide(StoredObject object, StorageObjects objects, Instant now);

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        ResourceKey key = object.key();
        if (change.type() == Change.Type.DELETED) {
            nodes.remove(key);
        } else if (key.resource().equals(Resources.NODES)) {
            NodeFacts facts = new NodeFacts(
                    VolumeHome.hostname(object.view()),
                    object.asNode().isWorking(),
                    object.metadata().annotation(VolumePlace.NODE_KEY));
            if (facts.equals(nodes.put(key, facts))) {
                return;
            }
        }
        if (decided.contains(key.resource())) {
            queue.accept(key);
        }
        for (ResourceKey read : List.of(key, new ResourceKey(key.resource(), key.namespace(), FeedObjects.ALL))) {
            readers.getOrDefault(read, Set.of()).forEach(queue);
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        for (ResourceKey read : Objects.requireNonNullElse(reads.remove(key), Set.<ResourceKey>of())) {
            readers.computeIfPresent(read, (_, keys) -> keys.remove(key) && keys.isEmpty() ? null : keys);
        }
        StorageObjects objects = new FeedObjects(context.feed(), read -> {
            reads.computeIfAbsent(key, _ -> new HashSet<>()).add(read);
            readers.computeIfAbsent(read, _ -> new HashSet<>()).add(key);
        });
        return execute(context.feed()
                .find(key)
                .map(object -> decide(object, objects, context.clock().instant()))
                .orElse(StorageStep.NOTHING));
    }

    private CompletionStage<ReconcileResult> execute(StorageStep step) {
        return switch (step) {
            case StorageStep.Wait wait -> CompletableFuture.completedFuture(ReconcileResult.again(wait.time()));
            // A kind that this node does not know yet is "not found", and the attempt must be repeated.
            case StorageStep.Create(ResourceKey key, ObjectNode object) ->
                writer.create(key, object)
                        .handle((written, refused) ->
                                refused == null ? ReconcileResult.wrote(written) : ReconcileResult.FAILED);
            case StorageStep.Patch(StoredObject object, ObjectNode changes) ->
                ReconcileResult.of(writer.merge(object.key(), ifUnchanged(object, changes)));
            case StorageStep.Report(StoredObject object, ObjectNode status) -> {
                String error = Json.text(status.path("error"), "message");
                if (!error.isEmpty() && !object.key().namespace().isEmpty()) {
                    warn(object, "SnapshotNotReady", error);
                }
                ObjectNode changes = Json.object().set("status", status);
                yield ReconcileResult.of(writer.status(object.key(), ifUnchanged(object, changes)));
            }
            case StorageStep.Delete(StoredObject object) -> ReconcileResult.of(writer.deleteUnchanged(object));
        };
    }

    final void warn(StoredObject object, String reason, String message) {
        context.events().record(object, "", "Warning", reason, message, component);
    }

    private static ObjectNode ifUnchanged(StoredObject object, ObjectNode changes) {
        Json.child(changes, "metadata").put("resourceVersion", Long.toString(object.revision()));
        return changes;
    }
}
