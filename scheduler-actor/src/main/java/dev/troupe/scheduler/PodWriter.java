package dev.troupe.scheduler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.api.Timestamps;
import dev.troupe.placement.PodInfo;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.pod.DisruptionTarget;
import dev.troupe.protocol.pod.ExclusivePods;
import dev.troupe.protocol.trace.Tracing;
import dev.troupe.protocol.volume.VolumeAnnotations;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the scheduler's decisions to the pods. */
final class PodWriter {
    /** The reason in the PodScheduled condition if no node is suitable. */
    static final String UNSCHEDULABLE = "Unschedulable";

    /** The reason if the attempt itself has failed. */
    static final String ERROR = "SchedulerError";

    private static final Logger LOG = LoggerFactory.getLogger(PodWriter.class);

    private final String scheduler;
    private final ObjectClient objects;
    private final EventRecorder events;
    private final InstantSource clock;

    /** @param scheduler the name of this scheduler in {@code spec.schedulerName} */
    PodWriter(String scheduler, ObjectClient objects, EventRecorder events, InstantSource clock) {
        this.scheduler = scheduler;
        this.objects = objects;
        this.events = events;
        this.clock = clock;
    }

    /**
     * @param stopAfter not null if the pod must have stopped before another one may use its volumes elsewhere
     * @param revision that the pod must have; 0 for any
     */
    CompletionStage<WriteResponse> bind(PodInfo pod, String node, @Nullable StopAfter stopAfter, long revision) {
        ObjectNode binding = Json.object().put("apiVersion", "v1").put("kind", "Binding");
        ObjectNode metadata = binding.putObject("metadata")
                .put("name", pod.key().name())
                .put("namespace", pod.key().namespace())
                .put("uid", pod.uid());
        if (revision > 0) {
            metadata.put("resourceVersion", Long.toString(revision));
        }
        if (stopAfter != null && !ExclusivePods.is(pod.object())) {
            ExclusivePods.mark(metadata.putObject("annotations"), stopAfter);
        }
        binding.putObject("target").put("apiVersion", "v1").put("kind", "Node").put("name", node);
        // The binding belongs to the trace of the pod's creation.
        RequestOrigin cause =
                RequestOrigin.of(null, Tracing.causeOf(pod.object().revision()));
        return objects.write(
                new WriteRequest.Update(pod.key(), "binding", binding, options().causedBy(cause)));
    }

    /**
     * Sets the pod's PodScheduled condition and its nominated node.
     *
     * @param message why no node is suitable
     * @param nominatedNode the node on which others are deleted for it; null for none
     */
    void unschedulable(PodInfo pod, String message, @Nullable String nominatedNode) {
        ObjectNode patch = patch(pod);
        ObjectNode status = patch.putObject("status");
        if (nominatedNode != null || !pod.nominatedNode().isEmpty()) {
            status.put("nominatedNodeName", nominatedNode);
        }
        notScheduled(pod, status, UNSCHEDULABLE, message);
        update(pod.key(), patch);
    }

    /** Reports an attempt that has failed for another reason than a lack of nodes. */
    void failed(PodInfo pod, String message) {
        events.record(pod.object(), "", "Warning", "FailedScheduling", message, scheduler);
        if (!pod.refusal().equals(ERROR + ": " + message)) {
            ObjectNode patch = forThisVersion(pod);
            notScheduled(pod, patch.putObject("status"), ERROR, message);
            update(pod.key(), patch);
        }
    }

    /**
     * Completes only if the pod was still pending, and no binding for an earlier version of it can succeed any more. The probe time is
     * the mark that {@code PodResourceClaims.wasFenced} reads.
     */
    CompletionStage<Void> fence(PodInfo pod, String reason, String message) {
        events.record(pod.object(), "", "Warning", "FailedScheduling", message, scheduler);
        ObjectNode patch = forThisVersion(pod);
        notScheduled(pod, patch.putObject("status"), reason, message)
                .put("lastProbeTime", Timestamps.format(clock.instant()));
        return update(pod.key(), patch).thenAccept(written -> {
            if (written.outcome() == WriteResponse.Outcome.UNCHANGED) {
                throw ApiException.conflict(pod.key(), "the pod has kept its version");
            }
        });
    }

    /**
     * Tells the node which claim has the pod's extended resources, and completes with the pod's revision.
     *
     * @param status null for none
     */
    CompletionStage<Long> setExtendedClaim(PodInfo pod, @Nullable ObjectNode status) {
        if (status == null
                && pod.object().asPod().status().extendedResourceClaimName().isEmpty()) {
            return CompletableFuture.completedFuture(pod.object().revision());
        }
        ObjectNode patch = forThisVersion(pod);
        patch.putObject("status").set("extendedResourceClaimStatus", status);
        return update(pod.key(), patch).thenApply(written -> written.object().revision());
    }

    void awaitsBindingConditions(PodInfo pod, String node) {
        String message = "waiting for binding conditions for device on node " + node;
        events.record(pod.object(), "", "Normal", "BindingConditionsPending", message, scheduler);
    }

    private ObjectNode notScheduled(PodInfo pod, ObjectNode status, String reason, String message) {
        ObjectNode condition = Conditions.set(status, "PodScheduled", false, clock.instant())
                .put("reason", reason)
                .put("message", message);
        long generation = pod.object().metadata().generation();
        if (generation > 0) {
            condition.put("observedGeneration", generation);
        }
        if (!pod.refusal().isEmpty()) {
            condition.remove("lastTransitionTime"); // the patch keeps that of the present condition
        }
        return condition;
    }

    /** Tells the binder on which node a claim needs its volume. */
    void selectNode(StoredObject claim, String node) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("uid", claim.header().uid())
                .putObject("annotations")
                .put(VolumeAnnotations.SELECTED_NODE, node);
        write(new WriteRequest.Patch(claim.key(), "", WriteRequest.PatchType.MERGE, Json.write(patch), options()));
    }

    /** The pod's nominated node is used for a more important one. */
    void clearNomination(PodInfo pod) {
        ObjectNode patch = patch(pod);
        patch.putObject("status").putNull("nominatedNodeName");
        update(pod.key(), patch);
    }

    /** Deletes a pod because another one needs its place. */
    void preempt(PodInfo victim, PodInfo preemptor, String node) {
        if (victim.object().header().terminating()) {
            return;
        }
        ObjectNode patch = DisruptionTarget.patch(
                victim.uid(),
                "PreemptionByScheduler",
                scheduler + ": preempting to accommodate a higher priority pod",
                clock.instant());
        update(victim.key(), patch)
                .thenCompose(marked -> objects.write(new WriteRequest.Delete(
                                victim.key(),
                                null,
                                null,
                                victim.uid(),
                                null,
                                options().because(Reason.PREEMPTED.at(preemptor.object()))))
                        .thenAccept(deleted -> recordPreemption(marked.object(), preemptor, node)))
                .whenComplete((deleted, failure) -> {
                    if (failure != null) {
                        LOG.info("cannot delete {} for {}: {}", victim.key(), preemptor.key(), Failures.text(failure));
                    }
                });
    }

    private void recordPreemption(StoredObject victim, PodInfo preemptor, String node) {
        String message = "Preempted by pod " + preemptor.uid() + " on node " + node;
        events.record(victim, "", "Normal", "Preempted", message, scheduler);
    }

    private static ObjectNode patch(PodInfo pod) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", pod.uid());
        return patch;
    }

    private static ObjectNode forThisVersion(PodInfo pod) {
        ObjectNode patch = patch(pod);
        Json.child(patch, "metadata")
                .put("resourceVersion", Long.toString(pod.object().revision()));
        return patch;
    }

    private CompletionStage<WriteResponse> update(ResourceKey pod, ObjectNode patch) {
        return write(
                new WriteRequest.Patch(pod, "status", WriteRequest.PatchType.STRATEGIC, Json.write(patch), options()));
    }

    private CompletionStage<WriteResponse> write(WriteRequest request) {
        return objects.write(request).whenComplete((written, failure) -> {
            if (failure != null) {
                LOG.info("cannot update {}: {}", request.key(), Failures.text(failure));
            }
        });
    }

    private WriteOptions options() {
        return WriteOptions.internal(UserInfo.SCHEDULER, "scheduler", clock.instant());
    }
}
