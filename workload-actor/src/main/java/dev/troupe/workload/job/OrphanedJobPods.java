package dev.troupe.workload.job;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectHeader;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.job.plan.JobFacts;
import dev.troupe.workload.job.plan.JobPod;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Removes the finalizer of pods whose Job does not exist any more or has finished: its own controller will not do it.
 * One instance runs in the cluster.
 */
public final class OrphanedJobPods implements Reconciler<ResourceKey> {
    private final ChangeFeed feed;
    private final ObjectWriter writer;
    /** Terminating pods by the uid of their Job. */
    private final Map<String, Set<ResourceKey>> terminating = new HashMap<>();

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return Behaviors.setup(actor -> ReconcileLoop.create(context, new OrphanedJobPods(context)));
    }

    private OrphanedJobPods(Controller.Context context) {
        this.feed = context.feed();
        this.writer = new ObjectWriter(context, JobReconciler.COMPONENT);
    }

    /** Only pods without a controller, and terminating pods of Jobs: the garbage collector deletes those of lost Jobs. */
    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.PODS).matching(pod -> {
                    ObjectHeader.Owner controller = controller(pod);
                    return (controller == null || (pod.header().terminating() && isJob(controller)))
                            && pod.mentions(JobPod.FINALIZER);
                }),
                FeedFilter.of(Resources.JOBS));
    }

    private static ObjectHeader.@Nullable Owner controller(StoredObject pod) {
        for (ObjectHeader.Owner owner : pod.header().owners()) {
            if (owner.controller()) {
                return owner;
            }
        }
        return null;
    }

    private static boolean isJob(ObjectHeader.Owner owner) {
        return owner.kind().equals("Job") && owner.apiVersion().startsWith("batch/");
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        StoredObject object = change.object();
        boolean deleted = change.type() == Change.Type.DELETED;
        if (object.key().resource().equals(Resources.JOBS)) {
            if (deleted) {
                Set<ResourceKey> pods = terminating.remove(object.header().uid());
                if (pods != null) {
                    pods.forEach(queue);
                }
            }
            return;
        }
        ObjectHeader.Owner controller = controller(object);
        if (controller != null) {
            Set<ResourceKey> pods = terminating.computeIfAbsent(controller.uid(), uid -> new HashSet<>());
            if (!deleted) {
                pods.add(object.key());
            } else if (pods.remove(object.key()) && pods.isEmpty()) {
                terminating.remove(controller.uid());
            }
        }
        if (!deleted) {
            queue.accept(object.key());
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject pod = feed.find(key).orElse(null);
        if (pod == null || !isLost(pod) || !isTracked(pod)) {
            return ReconcileResult.nothing();
        }
        // With its revision: a Job may adopt the pod at the same time.
        return ReconcileResult.of(
                writer.strategic(key, TrackingFinalizer.removal(pod.header().uid(), pod.revision())));
    }

    private static boolean isTracked(StoredObject pod) {
        return pod.metadata().finalizers().contains(JobPod.FINALIZER);
    }

    /** Whether no controller will count the pod. */
    private boolean isLost(StoredObject pod) {
        ObjectHeader.Owner controller = controller(pod);
        if (controller == null) {
            return true;
        }
        if (!isJob(controller)) {
            return false;
        }
        return feed.find(new ResourceKey(Resources.JOBS, pod.key().namespace(), controller.name()))
                .filter(job -> job.header().uid().equals(controller.uid()))
                .map(JobFacts::of)
                .map(job -> job.finished() && !job.foreign())
                .orElse(true);
    }
}
