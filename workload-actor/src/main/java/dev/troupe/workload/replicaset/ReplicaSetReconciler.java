package dev.troupe.workload.replicaset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.Burst;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.pod.PodPhases;
import dev.troupe.workload.PendingPodWarning;
import dev.troupe.workload.SlowStart;
import dev.troupe.workload.WriteResult;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodFactory;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.plan.StatusPatch;
import dev.troupe.workload.replicaset.plan.ReplicaCauses;
import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import dev.troupe.workload.replicaset.plan.ReplicaSetPlan;
import dev.troupe.workload.replicaset.plan.ReplicaSetStatus;
import dev.troupe.workload.replicaset.plan.ReplicaSetStatus.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Reconciles one ReplicaSet, or one ReplicationController, with its pods. */
final class ReplicaSetReconciler implements ObjectReconciler {
    /**
     * The pause between two status updates during a burst of changes. Each needs a pass over all pods, and makes the
     * Deployment update its own status.
     */
    private static final Duration STATUS_PAUSE = Duration.ofMillis(100);

    /** The pause of a set with more than 2,000 pods grows with them. */
    private static final Duration PAUSE_PER_POD = Duration.ofNanos(50_000);

    private final Controller.Context context;
    private final ReplicatedKind kind;
    private final RandomGenerator random;
    private final ObjectWriter writer;
    private final PendingPodWarning pendingPods;
    private final Map<ResourceKey, PodSummary> pods = new HashMap<>();
    private final ReplicaCauses causes = new ReplicaCauses();
    private final Burst burst;
    private @Nullable PodSummary latest;
    private boolean quiet;

    /** Larger than 1 while a slow start goes on from one reconciliation to the next. */
    private volatile int firstBatch = 1;

    ReplicaSetReconciler(Controller.Context context, ReplicatedKind kind, RandomGenerator random) {
        this.context = context;
        this.pendingPods = new PendingPodWarning(context.events(), kind.component());
        this.kind = kind;
        this.random = random;
        this.writer = new ObjectWriter(context, kind.component());
        this.burst = new Burst(context.clock());
    }

    @Override
    public List<FeedFilter> watched(StoredObject self) {
        return List.of(
                Owners.claimable(Resources.PODS, self, ReplicaSetFacts.of(self).selector()));
    }

    @Override
    public boolean changed(Change change) {
        burst.changed();
        if (change.type() == Change.Type.DELETED) {
            causes.changed(pods.remove(change.object().key()), null, change.revision());
        } else {
            PodSummary pod = PodSummary.of(change.object(), latest);
            latest = pod;
            causes.changed(pods.put(pod.key(), pod), pod, change.revision());
        }
        return true;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
        ReplicaSetFacts set = ReplicaSetFacts.of(self);
        Instant now = context.clock().instant();
        ReplicaSetPlan plan = ReplicaSetPlan.decide(set, pods.values(), () -> podsOnNode(set), now);
        pendingPods.check(self, plan.replicas().stream());
        causes.planned(set, plan);
        quiet = plan.quiet();
        int batch = firstBatch;
        firstBatch = 1;
        if (quiet) {
            return writeStatus(set, plan, null);
        }
        List<CompletionStage<WriteResult>> writes = new ArrayList<>();
        plan.adopt().forEach(pod -> writes.add(adopt(set, pod)));
        plan.release().forEach(pod -> writes.add(release(set, pod)));
        Iterator<Cause> surplus = causes.ofDeletions(plan).iterator();
        plan.delete().forEach(pod -> writes.add(delete(set, pod, surplus.next())));
        CompletionStage<WriteResult> created = create(set, causes.ofCreations(plan), batch)
                .thenApply(done -> {
                    if (plan.create() == ReplicaSetPlan.BURST_REPLICAS
                            && !done.round().failed()) {
                        firstBatch = ReplicaSetPlan.BURST_REPLICAS / 2;
                    }
                    return done;
                });
        return SlowStart.all(writes, WriteResult.NOTHING, WriteResult::and)
                .thenCombine(created, WriteResult::and)
                .thenCompose(done -> done.failure() == null
                        ? CompletableFuture.completedFuture(done.round())
                        : writeStatus(set, plan, done.failure()).thenApply(done.round()::and));
    }

    @Override
    public Duration pause() {
        return quiet && burst.isOn()
                ? Collections.max(List.of(STATUS_PAUSE, PAUSE_PER_POD.multipliedBy(pods.size())))
                : Duration.ZERO;
    }

    private CompletionStage<ReconcileResult> writeStatus(
            ReplicaSetFacts set, ReplicaSetPlan plan, @Nullable Failure failure) {
        Instant now = context.clock().instant();
        ReconcileResult later = ReconcileResult.again(ReplicaSetStatus.untilAvailable(set, plan.replicas(), now))
                .and(ReconcileResult.again(plan.again()));
        ObjectNode status = ReplicaSetStatus.of(set, plan.replicas(), failure, now);
        if (kind.countsTerminating()) {
            status.put("terminatingReplicas", plan.stopping());
        }
        ObjectNode patch = StatusPatch.between(set.status(), status, set.uid());
        if (patch == null) {
            return CompletableFuture.completedFuture(later);
        }
        return writer.status(set.key(), patch).handle((written, refused) -> {
            if (refused == null) {
                return later.and(ReconcileResult.wroteSelf(written));
            }
            return ObjectWriter.gone(ObjectWriter.refusal(refused)) ? later : later.and(ReconcileResult.FAILED);
        });
    }

    private CompletionStage<WriteResult> adopt(ReplicaSetFacts set, PodSummary pod) {
        ObjectNode reference = kind.reference(set);
        return writer.strategic(pod.key(), Owners.adoption(reference, pod.uid()))
                .handle(WriteResult::unlessGone);
    }

    private CompletionStage<WriteResult> release(ReplicaSetFacts set, PodSummary pod) {
        return writer.strategic(pod.key(), Owners.release(set.uid(), pod.uid())).handle(WriteResult::unlessGone);
    }

    private CompletionStage<WriteResult> delete(ReplicaSetFacts set, PodSummary pod, Cause cause) {
        return writer.because(cause).delete(pod.key(), pod.uid()).handle((written, refused) -> {
            if (refused == null) {
                normal(set, "SuccessfulDelete", "Deleted pod: " + pod.key().name());
                return WriteResult.wrote(written);
            }
            ApiException refusal = ObjectWriter.refusal(refused);
            if (ObjectWriter.gone(refusal)) {
                return WriteResult.NOTHING;
            }
            warning(set, "FailedDelete", "Error deleting: " + refusal.text());
            return WriteResult.failed(new Failure("FailedDelete", refusal.text()));
        });
    }

    private CompletionStage<WriteResult> create(ReplicaSetFacts set, List<Cause> missing, int batch) {
        return SlowStart.each(
                missing,
                batch,
                cause -> createOne(set, cause),
                WriteResult.NOTHING,
                WriteResult::and,
                WriteResult::hasFailed);
    }

    private CompletionStage<WriteResult> createOne(ReplicaSetFacts set, Cause cause) {
        String prefix = set.name() + "-";
        String namespace = set.key().namespace();
        String name = PodFactory.generateName(prefix, random);
        ObjectNode owner = kind.reference(set);
        ObjectNode pod = PodFactory.pod(set.template(), namespace, name, prefix, owner);
        return writer.because(cause)
                .create(new ResourceKey(Resources.PODS, namespace, name), pod)
                .handle((written, refused) -> {
                    if (refused == null) {
                        normal(set, "SuccessfulCreate", "Created pod: " + name);
                        return WriteResult.wrote(written);
                    }
                    ApiException refusal = ObjectWriter.refusal(refused);
                    if (ObjectWriter.namespaceEnds(refusal)) {
                        return WriteResult.NOTHING;
                    }
                    warning(set, "FailedCreate", "Error creating: " + refusal.text());
                    return WriteResult.failed(new Failure("FailedCreate", refusal.text()));
                });
    }

    /** Counts the pods of all ReplicaSets of the same Deployment, because a rollout spreads their pods together. */
    private Map<String, Integer> podsOnNode(ReplicaSetFacts set) {
        Set<String> related = new HashSet<>(Set.of(set.uid()));
        if (!set.controllerUid().isEmpty()) {
            controlledBy(set.controllerUid(), Resources.REPLICA_SETS, set)
                    .forEach(other -> related.add(other.header().uid()));
        }
        Map<String, Integer> counts = new HashMap<>();
        for (String uid : related) {
            for (StoredObject object : controlledBy(uid, Resources.PODS, set)) {
                PodSummary own = pods.get(object.key());
                if (own != null ? own.active() : !object.header().terminating() && !PodPhases.finished(object)) {
                    counts.merge(object.header().nodeName(), 1, Integer::sum);
                }
            }
        }
        return counts;
    }

    private List<StoredObject> controlledBy(String uid, String resource, ReplicaSetFacts set) {
        FeedFilter filter = FeedFilter.of(resource)
                .inNamespace(set.key().namespace())
                .ofControllerOrNone(uid)
                .matching(object -> object.header().controllerUid().equals(uid));
        return context.feed().list(filter).objects();
    }

    private void normal(ReplicaSetFacts set, String reason, String message) {
        context.events().record(set.object(), "", "Normal", reason, message, kind.component());
    }

    private void warning(ReplicaSetFacts set, String reason, String message) {
        context.events().record(set.object(), "", "Warning", reason, message, kind.component());
    }
}
