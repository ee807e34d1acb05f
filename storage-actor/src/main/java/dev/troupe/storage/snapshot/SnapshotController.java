package dev.troupe.storage.snapshot;

import dev.troupe.api.Resources;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.storage.snapshot.plan.ContentSteps;
import dev.troupe.storage.snapshot.plan.ContentView;
import dev.troupe.storage.snapshot.plan.CopySteps;
import dev.troupe.storage.snapshot.plan.SnapshotSteps;
import dev.troupe.storage.snapshot.plan.SnapshotView;
import dev.troupe.storage.snapshot.plan.StorageObjects;
import dev.troupe.storage.snapshot.plan.StorageStep;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Takes and deletes the snapshots of local volumes, through VolumeCopies for their nodes. It leaves those of other drivers alone. */
public final class SnapshotController extends StepReconciler {
    private SnapshotController(Controller.Context context) {
        super(
                context,
                "volume-snapshot-controller",
                Set.of(
                        SnapshotView.RESOURCE,
                        ContentView.RESOURCE,
                        Resources.VOLUME_COPIES,
                        Resources.PERSISTENT_VOLUME_CLAIMS));
    }

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(_ -> ReconcileLoop.create(context, new SnapshotController(context)));
    }

    @Override
    public List<FeedFilter> watched() {
        return Stream.of(
                        SnapshotView.RESOURCE,
                        SnapshotView.CLASSES,
                        ContentView.RESOURCE,
                        Resources.VOLUME_COPIES,
                        Resources.PERSISTENT_VOLUME_CLAIMS,
                        Resources.PERSISTENT_VOLUMES,
                        Resources.STORAGE_CLASSES,
                        Resources.NODES)
                .map(FeedFilter::of)
                .toList();
    }

    @Override
    StorageStep decide(StoredObject object, StorageObjects objects, Instant now) {
        return switch (object.key().resource()) {
            case SnapshotView.RESOURCE -> SnapshotSteps.next(object, objects, now);
            case ContentView.RESOURCE -> ContentSteps.next(object, objects, now);
            case Resources.VOLUME_COPIES -> CopySteps.next(object, objects, now);
            default -> SnapshotSteps.ofClaim(object, objects);
        };
    }
}
