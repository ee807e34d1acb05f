package dev.troupe.cluster.nodelifecycle;

import com.typesafe.config.Config;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Deletes finished pods if the cluster has too many of them: first evicted ones, then the oldest. One instance runs in
 * the cluster.
 */
public final class TerminatedPods implements Reconciler<String> {
    /** All pods are reconciled together. */
    private static final String ALL = "all";

    private static final int AT_ONCE = 100;

    private final ObjectWriter writer;
    private final int maxPods;
    private final Map<ResourceKey, Finished> byKey = new HashMap<>();
    private final TreeSet<Finished> inOrder = new TreeSet<>(Comparator.comparing((Finished pod) -> !pod.evicted())
            .thenComparing(Finished::created)
            .thenComparing(Finished::key));

    /** @param created an RFC 3339 time in UTC */
    private record Finished(ResourceKey key, String uid, boolean evicted, String created) {}

    /** @param root the whole configuration */
    public static Behavior<ReconcileLoop.Message> create(Controller.Context context, Config root) {
        return create(context, root.getInt("troupe.terminated-pod-gc-threshold"));
    }

    /** @param maxPods how many finished pods may stay; 0 or less for any number */
    static Behavior<ReconcileLoop.Message> create(Controller.Context context, int maxPods) {
        return ReconcileLoop.create(context, new TerminatedPods(context, maxPods));
    }

    private TerminatedPods(Controller.Context context, int maxPods) {
        this.writer = new ObjectWriter(context, LostNodePods.COMPONENT).because(Reason.LIMIT.at(0));
        this.maxPods = maxPods;
    }

    @Override
    public List<FeedFilter> watched() {
        return maxPods > 0 ? List.of(FeedFilter.of(Resources.PODS)) : List.of();
    }

    @Override
    public void changed(Change change, Consumer<String> queue) {
        StoredObject pod = change.object();
        Finished before = byKey.remove(pod.key());
        if (before != null) {
            inOrder.remove(before);
        }
        if (change.type() != Change.Type.DELETED && !pod.header().terminating() && PodPhases.finished(pod)) {
            PodView view = pod.asPod();
            Finished finished = new Finished(
                    pod.key(),
                    pod.header().uid(),
                    view.status().reason().equals("Evicted"),
                    view.metadata().creationTimestampText());
            byKey.put(pod.key(), finished);
            inOrder.add(finished);
        }
        if (inOrder.size() > maxPods) {
            queue.accept(ALL);
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(String all) {
        return ReconcileResult.all(inOrder.stream()
                .limit(Math.clamp((long) inOrder.size() - maxPods, 0, AT_ONCE))
                .map(pod -> ReconcileResult.of(writer.deleteNow(pod.key(), pod.uid())))
                .toList());
    }
}
