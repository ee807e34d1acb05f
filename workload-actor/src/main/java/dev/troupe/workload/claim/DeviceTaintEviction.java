package dev.troupe.workload.claim;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.DisruptionTarget;
import dev.troupe.protocol.pod.PodResourceClaims;
import dev.troupe.workload.claim.plan.DeviceTaints;
import dev.troupe.workload.claim.plan.Reservations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Deletes the pods whose devices have a NoExecute taint that their claim does not tolerate, or no longer. A key is a claim. */
public final class DeviceTaintEviction implements Reconciler<ResourceKey> {
    private static final String COMPONENT = "device-taint-eviction-controller";

    private final Controller.Context context;
    private final ObjectWriter writer;

    /** The slices with such taints. */
    private final Map<ResourceKey, DeviceTaints> tainted = new HashMap<>();

    private DeviceTaintEviction(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
    }

    /** Creates the actor that runs once in the cluster. */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(actor -> ReconcileLoop.create(context, new DeviceTaintEviction(context)));
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.RESOURCE_SLICES),
                FeedFilter.of(Resources.RESOURCE_CLAIMS),
                FeedFilter.of(Resources.PODS)
                        .matching(pod -> !pod.header().nodeName().isEmpty() && PodResourceClaims.mayExist(pod)));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        String resource = object.key().resource();
        if (resource.equals(Resources.RESOURCE_SLICES)) {
            sliceChanged(object, change.type() == Change.Type.DELETED, queue);
        } else if (!tainted.isEmpty() && resource.equals(Resources.PODS)) {
            ResourceClaimController.claims(object).forEach(queue);
        } else if (!tainted.isEmpty()) {
            queue.accept(object.key());
        }
    }

    private void sliceChanged(StoredObject slice, boolean deleted, Consumer<ResourceKey> queue) {
        tainted.remove(slice.key());
        if (deleted || !slice.mentions("\"NoExecute\"")) {
            return;
        }
        DeviceTaints taints = DeviceTaints.of(slice);
        tainted.put(slice.key(), taints);
        context.feed().list(FeedFilter.of(Resources.RESOURCE_CLAIMS)).objects().stream()
                .filter(claim -> taints.deadline(claim).isPresent())
                .forEach(claim -> queue.accept(claim.key()));
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject claim = context.feed().find(key).orElse(null);
        if (claim == null) {
            return ReconcileResult.nothing();
        }
        List<DeviceTaints> effective = tainted.values().stream()
                .filter(taints -> taints.deadline(claim).isPresent() && isCurrent(taints))
                .toList();
        List<CompletionStage<ReconcileResult>> results = new ArrayList<>();
        for (Reservations.User user : Reservations.pods(claim)) {
            running(user)
                    .ifPresent(pod -> effective.stream()
                            .filter(taints -> taints.reaches(pod))
                            .flatMap(taints -> taints.deadline(claim).stream())
                            .min(Comparator.naturalOrder())
                            .ifPresent(deadline -> results.add(evictAt(deadline, pod))));
        }
        return ReconcileResult.all(results);
    }

    private boolean isCurrent(DeviceTaints taints) {
        FeedFilter slices = FeedFilter.of(Resources.RESOURCE_SLICES)
                .matching(slice -> slice.header().nodeName().equals(taints.node()));
        return context.feed().list(slices).objects().stream()
                .map(DeviceTaints::of)
                .noneMatch(taints::isOutdatedBy);
    }

    private Optional<StoredObject> running(Reservations.User user) {
        return context.feed()
                .find(user.key())
                .filter(pod -> user.is(pod)
                        && !pod.header().nodeName().isEmpty()
                        && !pod.header().terminating()
                        && !Reservations.isDone(pod));
    }

    private CompletionStage<ReconcileResult> evictAt(Instant deadline, StoredObject pod) {
        Instant now = context.clock().instant();
        if (deadline.isAfter(now)) {
            return CompletableFuture.completedFuture(ReconcileResult.again(Duration.between(now, deadline)));
        }
        String uid = pod.header().uid();
        context.events().record(pod, "", "Normal", "DeviceTaintManagerEviction", "Marking for deletion", COMPONENT);
        ObjectNode patch = DisruptionTarget.patch(
                uid, "DeletionByDeviceTaintManager", "Device Taint manager: deleting due to NoExecute taint", now);
        return ReconcileResult.of(
                writer.strategicStatus(pod.key(), patch).thenCompose(marked -> writer.delete(pod.key(), uid)));
    }
}
