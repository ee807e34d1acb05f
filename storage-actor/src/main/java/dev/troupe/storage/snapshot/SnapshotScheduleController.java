package dev.troupe.storage.snapshot;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.PodClaims;
import dev.troupe.protocol.volume.operation.LocalClaim;
import dev.troupe.storage.snapshot.plan.ContentView;
import dev.troupe.storage.snapshot.plan.ScheduleSteps;
import dev.troupe.storage.snapshot.plan.SnapshotView;
import dev.troupe.storage.snapshot.plan.StorageObjects;
import dev.troupe.storage.snapshot.plan.StorageStep;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Creates and deletes the snapshots that the annotations of claims and classes ask for. */
public final class SnapshotScheduleController extends StepReconciler {
    /** The warnings that each claim has got. */
    private final Map<ResourceKey, Map<String, String>> warned = new HashMap<>();

    private SnapshotScheduleController(Controller.Context context) {
        super(
                context,
                "snapshot-schedule-controller",
                Set.of(Resources.PERSISTENT_VOLUME_CLAIMS, SnapshotView.RESOURCE));
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(_ -> ReconcileLoop.create(context, new SnapshotScheduleController(context)));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.CUSTOM_RESOURCE_DEFINITIONS).named(SnapshotView.RESOURCE),
                FeedFilter.of(SnapshotView.RESOURCE),
                FeedFilter.of(ContentView.RESOURCE),
                FeedFilter.of(Resources.VOLUME_COPIES),
                FeedFilter.of(Resources.VOLUME_OPERATIONS),
                FeedFilter.of(Resources.PERSISTENT_VOLUME_CLAIMS),
                FeedFilter.of(Resources.PERSISTENT_VOLUMES),
                FeedFilter.of(Resources.STORAGE_CLASSES),
                FeedFilter.of(Resources.PODS).matching(PodClaims::mayExist),
                FeedFilter.of(Resources.NODES));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        if (change.type() == Change.Type.DELETED) {
            warned.remove(change.object().key());
        }
        if (change.object().key().resource().equals(Resources.PODS)) {
            LocalClaim.claimsOf(change.object()).forEach(queue);
        }
        super.changed(change, queue);
    }

    @Override
    StorageStep decide(StoredObject object, StorageObjects objects, Instant now) {
        if (object.key().resource().equals(SnapshotView.RESOURCE)) {
            return ScheduleSteps.ofSnapshot(object, objects);
        }
        ScheduleSteps steps = ScheduleSteps.of(object, objects).orElse(null);
        if (steps == null) {
            return StorageStep.NOTHING;
        }
        Map<String, String> problems = steps.problems();
        if (!problems.equals(warned.put(object.key(), problems))) {
            problems.forEach((problem, reason) -> warn(object, reason, problem));
        }
        return steps.next(now);
    }
}
