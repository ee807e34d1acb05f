package dev.troupe.workload.statefulset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.PendingPodWarning;
import dev.troupe.workload.SlowStart;
import dev.troupe.workload.WriteResult;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.StatusPatch;
import dev.troupe.workload.replicaset.FailedPods;
import dev.troupe.workload.revision.RevisionHistory;
import dev.troupe.workload.revision.plan.Revision;
import dev.troupe.workload.revision.plan.RevisionOwner;
import dev.troupe.workload.revision.plan.RevisionPlan;
import dev.troupe.workload.statefulset.plan.ClaimFacts;
import dev.troupe.workload.statefulset.plan.StatefulAction;
import dev.troupe.workload.statefulset.plan.StatefulCauses;
import dev.troupe.workload.statefulset.plan.StatefulPod;
import dev.troupe.workload.statefulset.plan.StatefulSetFacts;
import dev.troupe.workload.statefulset.plan.StatefulSetPlan;
import dev.troupe.workload.statefulset.plan.StatefulSetPlan.Revisions;
import dev.troupe.workload.statefulset.plan.StatefulSetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Reconciles one StatefulSet with its pods, their claims, and its revisions. */
final class StatefulSetReconciler implements ObjectReconciler {
    static final String COMPONENT = "statefulset-controller";
    private static final String HASH = "controller.kubernetes.io/hash";

    private final ResourceKey key;
    private final Controller.Context context;
    private final ObjectWriter writer;
    private final PendingPodWarning pendingPods;
    private final RevisionHistory history;
    private final StopAfter stopAfter;
    private final AnnotationMigration migration;
    private final FailedPods failures = new FailedPods(Duration.ofMinutes(1));
    private final Map<ResourceKey, StatefulPod> pods = new HashMap<>();
    private final Map<ResourceKey, ClaimFacts> claims = new HashMap<>();
    private final StatefulCauses causes = new StatefulCauses();

    /**
     * The names of stuck pods that were deleted and have no replacement yet. If a restart loses a name, its pod may get
     * the old revision once more, and is replaced again.
     */
    private final Set<String> abandoned = new HashSet<>();

    StatefulSetReconciler(ResourceKey key, Controller.Context context, StopAfter stopAfter) {
        this.key = key;
        this.context = context;
        this.pendingPods = new PendingPodWarning(context.events(), COMPONENT);
        this.writer = new ObjectWriter(context, COMPONENT);
        this.history = new RevisionHistory(context, writer, HASH);
        this.stopAfter = stopAfter;
        this.migration = new AnnotationMigration(writer, stopAfter);
    }

    @Override
    public List<FeedFilter> watched(StoredObject self) {
        StatefulSetFacts set = StatefulSetFacts.of(self);
        FeedFilter ownPods = Owners.claimable(Resources.PODS, self, set.selector());
        List<FeedFilter> filters = new ArrayList<>();
        filters.add(ownPods);
        filters.add(RevisionHistory.filter(self, set.selector()));
        if (!set.claimTemplates().isEmpty()) {
            filters.add(FeedFilter.of(Resources.PERSISTENT_VOLUME_CLAIMS)
                    .inNamespace(key.namespace())
                    .matching(claim -> claim.key().name().contains('-' + key.name() + '-')));
        }
        return filters;
    }

    @Override
    public boolean changed(Change change) {
        ResourceKey changed = change.object().key();
        boolean deleted = change.type() == Change.Type.DELETED;
        return switch (changed.resource()) {
            case Resources.PODS -> {
                migration.changed(change);
                if (change.type() == Change.Type.ADDED) {
                    abandoned.remove(changed.name());
                }
                if (deleted) {
                    causes.changed(pods.remove(changed), null, change.revision());
                } else {
                    StatefulPod pod = StatefulPod.of(change.object(), key.name());
                    causes.changed(pods.put(changed, pod), pod, change.revision());
                }
                yield true;
            }
            case Resources.PERSISTENT_VOLUME_CLAIMS -> {
                ClaimFacts next = deleted ? null : ClaimFacts.of(change.object());
                ClaimFacts before = next == null ? claims.remove(changed) : claims.put(changed, next);
                yield next == null || !next.equals(before);
            }
            default -> {
                history.changed(change);
                yield true;
            }
        };
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
        StatefulSetFacts set = StatefulSetFacts.of(self);
        causes.planned(set);
        RevisionOwner owner = set.revisionOwner();
        RevisionPlan known = history.plan(owner);
        Revision update = known.current();
        if (update == null || !known.settled()) {
            return set.terminating() ? ReconcileResult.nothing() : history.settle(owner, known);
        }
        Revisions revisions = new Revisions(current(set, known, update), update);
        Instant now = context.clock().instant();
        failures.begin(update.name());
        StatefulSetPlan plan =
                StatefulSetPlan.decide(set, pods.values(), claims, revisions, failures::notBefore, abandoned, now);
        pendingPods.check(self, plan.pods().stream().map(StatefulPod::pod));
        if (!StatefulSetStatus.knows(set, revisions)) {
            return patchStatus(set, StatefulSetStatus.learning(set, plan.pods(), revisions, now));
        }
        if (plan.quiet()) {
            return writeStatus(set, plan, revisions)
                    .thenCombine(history.truncate(owner, known, inUse(revisions)), ReconcileResult::and)
                    .thenCombine(migration.migrate(revisions), ReconcileResult::and);
        }
        plan.failed().forEach(pod -> failures.replaced(pod.key().name(), now));
        abandoned.addAll(plan.abandoned());
        StatefulWrites writes = new StatefulWrites(context, writer, set, claims, stopAfter);
        // Later batches run on other threads.
        List<Map.Entry<StatefulAction, StatefulWrites>> caused = plan.actions().stream()
                .map(action -> Map.entry(action, writes.because(causes.of(set, plan, action))))
                .toList();
        return SlowStart.each(caused, each -> each.getValue().perform(each.getKey()))
                .thenCompose(done -> (done.failed() ? writeStatus(set, plan, revisions) : ReconcileResult.nothing())
                        .thenApply(done::and));
    }

    /** The revision before the update; without one, or if a user has deleted it, that of the current template. */
    private static Revision current(StatefulSetFacts set, RevisionPlan known, Revision update) {
        return known.others().stream()
                .filter(revision -> revision.name().equals(set.currentRevision()))
                .findFirst()
                .orElse(update);
    }

    private CompletionStage<ReconcileResult> writeStatus(
            StatefulSetFacts set, StatefulSetPlan plan, Revisions revisions) {
        Instant now = context.clock().instant();
        ReconcileResult later = ReconcileResult.again(StatefulSetStatus.untilAvailable(set, plan.pods(), now))
                .and(ReconcileResult.again(plan.again()));
        return patchStatus(set, StatefulSetStatus.of(set, plan.pods(), revisions, now))
                .thenApply(later::and);
    }

    private CompletionStage<ReconcileResult> patchStatus(StatefulSetFacts set, ObjectNode status) {
        ObjectNode patch = StatusPatch.between(set.status(), status, set.uid());
        return WriteResult.ofStatus(writer, key, patch);
    }

    private Set<String> inUse(Revisions revisions) {
        Set<String> names = new HashSet<>();
        pods.values().forEach(pod -> names.add(pod.revision()));
        names.add(revisions.current().name());
        return names;
    }
}
