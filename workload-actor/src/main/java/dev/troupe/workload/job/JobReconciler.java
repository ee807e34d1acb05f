package dev.troupe.workload.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.time.DurationLimits;
import dev.troupe.workload.PendingPodWarning;
import dev.troupe.workload.job.plan.JobCauses;
import dev.troupe.workload.job.plan.JobFacts;
import dev.troupe.workload.job.plan.JobPlan;
import dev.troupe.workload.job.plan.JobPod;
import dev.troupe.workload.job.plan.RetryDelay;
import dev.troupe.workload.job.plan.StatusPlan;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.StatusPatch;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;

/** Reconciles one Job with its pods. */
final class JobReconciler implements ObjectReconciler {
    static final String COMPONENT = "job-controller";

    private final Controller.Context context;
    private final ObjectWriter writer;
    private final PendingPodWarning pendingPods;
    private final JobPodWriter podWriter;
    /** The pods, except the {@linkplain JobPod#settled settled} ones, of which a Job may have had a million. */
    private final Map<ResourceKey, JobPod> pods = new HashMap<>();

    private final List<JobPod> ended = new ArrayList<>();
    private final RetryDelay delay = new RetryDelay();
    private final JobCauses causes = new JobCauses();

    JobReconciler(Controller.Context context, RandomGenerator random) {
        this.context = context;
        this.pendingPods = new PendingPodWarning(context.events(), COMPONENT);
        this.writer = new ObjectWriter(context, COMPONENT);
        this.podWriter = new JobPodWriter(context, writer, random);
    }

    @Override
    public List<FeedFilter> watched(StoredObject self) {
        return List.of(Owners.claimable(Resources.PODS, self, JobFacts.of(self).selector()));
    }

    @Override
    public boolean changed(Change change) {
        ResourceKey key = change.object().key();
        if (change.type() == Change.Type.DELETED) {
            return pods.remove(key) != null;
        }
        JobPod pod = JobPod.of(change.object());
        if (!pod.active()) {
            ended.add(pod);
        }
        boolean owned = !pod.summary().controllerUid().isEmpty();
        JobPod before = pod.settled() && owned ? pods.remove(key) : pods.put(key, pod);
        causes.changed(before, pod, change.revision());
        return !pod.equals(before) && !(before == null && pod.settled() && owned);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
        JobFacts job = JobFacts.of(self);
        ended.forEach(pod -> delay.add(pod, job));
        ended.clear();
        if (job.foreign()) {
            return ReconcileResult.nothing();
        }
        if (job.finished()) {
            return expire(job);
        }
        LabelSelector selector = job.selector();
        List<JobPod> own = new ArrayList<>();
        List<CompletionStage<ReconcileResult>> claims = new ArrayList<>();
        for (JobPod pod : pods.values()) {
            boolean owned = !pod.summary().controllerUid().isEmpty();
            boolean selected = selector.matches(pod.summary().labels());
            if (owned && selected) {
                own.add(pod);
            } else if (owned) {
                claims.add(podWriter.release(job, pod));
            } else if (selected && !job.terminating() && !pod.summary().terminating()) {
                claims.add(podWriter.adopt(job, pod));
            }
        }
        return claims.isEmpty() ? reconcile(job, own) : ReconcileResult.all(claims);
    }

    private CompletionStage<ReconcileResult> reconcile(JobFacts job, List<JobPod> own) {
        JobPlan plan = JobPlan.decide(job, own, delay, context.clock().instant());
        pendingPods.check(job.object(), own.stream().map(JobPod::summary));
        ReconcileResult later = ReconcileResult.again(plan.again());
        return podWriter
                .apply(job, plan.changes(), causes.ofCreations(job, plan), JobCauses.ofDeletions(job, plan))
                .thenCompose(done -> writeStatus(job, plan, done.changed()).thenApply(done.result()::and))
                .thenApply(later::and);
    }

    private CompletionStage<ReconcileResult> writeStatus(JobFacts job, JobPlan plan, StatusPlan.Changed changed) {
        Instant now = context.clock().instant();
        StatusPlan next = plan.status(changed, now);
        ObjectNode patch = StatusPatch.between(job.object(), job.status(), next.status());
        if (patch == null) {
            return podWriter.untrack(next.untrack());
        }
        Duration wait = onlyReadiness(patch) && next.untrack().isEmpty() ? plan.untilReadinessIsShown(now) : null;
        if (wait != null) {
            return CompletableFuture.completedFuture(ReconcileResult.again(wait));
        }
        return writer.status(job.key(), patch)
                .handle((written, refused) -> {
                    if (refused != null) {
                        return CompletableFuture.completedFuture(ReconcileResult.refused(refused));
                    }
                    next.events().forEach(event -> report(job, event));
                    return podWriter.untrack(next.untrack()).thenApply(ReconcileResult.wroteSelf(written)::and);
                })
                .thenCompose(stage -> stage);
    }

    private static boolean onlyReadiness(ObjectNode patch) {
        return patch.path("status").size() == 1 && patch.path("status").has("ready");
    }

    private void report(JobFacts job, StatusPlan.JobEvent event) {
        context.events().record(job.object(), "", event.type(), event.reason(), event.message(), COMPONENT);
    }

    /** Deletes a finished Job, and its pods first, when its time to live is over. */
    private CompletionStage<ReconcileResult> expire(JobFacts job) {
        Instant end = Timestamps.parse(Json.text(job.end(), "lastTransitionTime"));
        if (end == null || job.terminating() || !job.spec().hasNonNull("ttlSecondsAfterFinished")) {
            return ReconcileResult.nothing();
        }
        long seconds = DurationLimits.seconds(
                job.spec().path("ttlSecondsAfterFinished").asLong());
        Duration left = Duration.between(context.clock().instant(), end.plusSeconds(seconds));
        return left.isPositive()
                ? CompletableFuture.completedFuture(ReconcileResult.again(left))
                : ReconcileResult.of(
                        writer.because(Reason.EXPIRED.at(job.object())).delete(job.key(), job.uid(), "Foreground"));
    }
}
