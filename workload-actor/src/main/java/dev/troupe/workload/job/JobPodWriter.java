package dev.troupe.workload.job;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.workload.job.plan.JobFacts;
import dev.troupe.workload.job.plan.JobPod;
import dev.troupe.workload.job.plan.JobPodFactory;
import dev.troupe.workload.job.plan.PodChanges;
import dev.troupe.workload.job.plan.PodChanges.NewPod;
import dev.troupe.workload.job.plan.StatusPlan.Changed;
import dev.troupe.workload.plan.Owners;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Creates, deletes and claims the pods of a Job. */
final class JobPodWriter {
    private final Controller.Context context;
    private final ObjectWriter writer;
    private final RandomGenerator random;

    /** What some writes have changed. */
    record Done(ReconcileResult result, Changed changed) {
        static final Done NOTHING = new Done(ReconcileResult.NOTHING, Changed.NOTHING);

        Done and(Done other) {
            return new Done(result.and(other.result), changed.and(other.changed));
        }
    }

    JobPodWriter(Controller.Context context, ObjectWriter writer, RandomGenerator random) {
        this.context = context;
        this.writer = writer;
        this.random = random;
    }

    /** @param missing one cause for each pod to create */
    CompletionStage<Done> apply(JobFacts job, PodChanges changes, List<Cause> missing, Cause surplus) {
        List<CompletionStage<Done>> writes = new ArrayList<>();
        changes.discard().forEach(pod -> writes.add(discard(job, pod, surplus)));
        changes.fail().forEach(pod -> writes.add(delete(job, pod, surplus)));
        if (!changes.create().isEmpty()) {
            writes.add(create(job, new JobPodFactory(job, random), changes.create(), missing, 1));
        }
        return all(writes);
    }

    private static CompletionStage<Done> all(List<CompletionStage<Done>> writes) {
        CompletionStage<Done> all = CompletableFuture.completedFuture(Done.NOTHING);
        for (CompletionStage<Done> write : writes) {
            all = all.thenCombine(write, Done::and);
        }
        return all;
    }

    /** First removes the finalizer, so that the pod is not counted as failed. */
    private CompletionStage<Done> discard(JobFacts job, JobPod pod, Cause cause) {
        return untrack(List.of(pod))
                .thenCompose(untracked -> untracked.failed()
                        ? CompletableFuture.completedFuture(new Done(untracked, Changed.NOTHING))
                        : delete(job, pod, cause));
    }

    private CompletionStage<Done> delete(JobFacts job, JobPod pod, Cause cause) {
        return writer.because(cause).delete(pod.key(), pod.uid()).handle((written, refused) -> {
            int ready = pod.summary().ready() ? 1 : 0;
            if (refused == null) {
                event(
                        job,
                        "Normal",
                        "SuccessfulDelete",
                        "Deleted pod: " + pod.key().name());
                int stopping = written.outcome() == WriteResponse.Outcome.DELETED ? 0 : 1;
                return new Done(ReconcileResult.wrote(written), new Changed(0, 1, ready, stopping));
            }
            ApiException refusal = ObjectWriter.refusal(refused);
            if (ObjectWriter.gone(refusal)) {
                return new Done(ReconcileResult.NOTHING, new Changed(0, 1, ready, 0));
            }
            event(job, "Warning", "FailedDelete", "Error deleting: " + refusal.text());
            return new Done(ReconcileResult.FAILED, Changed.NOTHING);
        });
    }

    /**
     * Creates pods in batches of doubling size, so that a persistent error does not cause hundreds of refusals. Stops
     * after the first batch with a failure.
     */
    private CompletionStage<Done> create(
            JobFacts job, JobPodFactory factory, List<NewPod> pods, List<Cause> causes, int batch) {
        List<NewPod> now = pods.subList(0, Math.min(batch, pods.size()));
        List<NewPod> rest = pods.subList(now.size(), pods.size());
        return all(IntStream.range(0, now.size())
                        .mapToObj(i -> create(job, factory.create(now.get(i)), causes.get(i)))
                        .toList())
                .thenCompose(done -> rest.isEmpty() || done.result().failed()
                        ? CompletableFuture.completedFuture(done)
                        : create(job, factory, rest, causes.subList(now.size(), causes.size()), batch * 2)
                                .thenApply(done::and));
    }

    private CompletionStage<Done> create(JobFacts job, ObjectNode pod, Cause cause) {
        String name = ObjectMetaView.of(pod).name();
        ResourceKey key = new ResourceKey(Resources.PODS, job.key().namespace(), name);
        return writer.because(cause).create(key, pod).handle((written, refused) -> {
            if (refused == null) {
                event(job, "Normal", "SuccessfulCreate", "Created pod: " + name);
                return new Done(ReconcileResult.wrote(written), new Changed(1, 0, 0, 0));
            }
            ApiException refusal = ObjectWriter.refusal(refused);
            if (ObjectWriter.namespaceEnds(refusal)) {
                return Done.NOTHING;
            }
            event(job, "Warning", "FailedCreate", "Error creating: " + refusal.text());
            return new Done(ReconcileResult.FAILED, Changed.NOTHING);
        });
    }

    /** Removes the finalizer of counted pods. */
    CompletionStage<ReconcileResult> untrack(List<JobPod> pods) {
        return ReconcileResult.all(pods.stream()
                .map(pod -> writer.strategic(pod.key(), TrackingFinalizer.removal(pod.uid(), null))
                        .handle(JobPodWriter::unlessGone))
                .toList());
    }

    CompletionStage<ReconcileResult> adopt(JobFacts job, JobPod pod) {
        ObjectNode reference = Owners.controllerReference("batch/v1", "Job", job.object());
        ObjectNode patch = Owners.adoption(reference, pod.uid());
        Json.child(patch, "metadata").putArray("finalizers").add(JobPod.FINALIZER);
        return writer.strategic(pod.key(), patch).handle(JobPodWriter::unlessGone);
    }

    CompletionStage<ReconcileResult> release(JobFacts job, JobPod pod) {
        ObjectNode patch = Owners.release(job.uid(), pod.uid());
        Json.child(patch, "metadata").setAll(Json.child(TrackingFinalizer.removal(pod.uid(), null), "metadata"));
        return writer.strategic(pod.key(), patch).handle(JobPodWriter::unlessGone);
    }

    /** The view will show the deletion of a pod that is gone. */
    private static ReconcileResult unlessGone(@Nullable WriteResponse written, @Nullable Throwable refused) {
        if (written != null) {
            return ReconcileResult.wrote(written);
        }
        return refused != null && ObjectWriter.gone(ObjectWriter.refusal(refused))
                ? ReconcileResult.NOTHING
                : ReconcileResult.FAILED;
    }

    private void event(JobFacts job, String type, String reason, String message) {
        context.events().record(job.object(), "", type, reason, message, JobReconciler.COMPONENT);
    }
}
