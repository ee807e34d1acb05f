package dev.troupe.workload.statefulset;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.revision.plan.Revision;
import dev.troupe.workload.statefulset.plan.ClaimFacts;
import dev.troupe.workload.statefulset.plan.Claims;
import dev.troupe.workload.statefulset.plan.StatefulAction;
import dev.troupe.workload.statefulset.plan.StatefulPodFactory;
import dev.troupe.workload.statefulset.plan.StatefulSetFacts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Performs the actions of one reconciliation, and reports them as events of the set. */
final class StatefulWrites {
    private final Controller.Context context;
    private final ObjectWriter writer;
    private final StatefulSetFacts set;
    private final StopAfter stopAfter;
    private final Map<ResourceKey, ClaimFacts> claims;

    StatefulWrites(
            Controller.Context context,
            ObjectWriter writer,
            StatefulSetFacts set,
            Map<ResourceKey, ClaimFacts> claims,
            StopAfter stopAfter) {
        this.context = context;
        this.writer = writer;
        this.set = set;
        this.stopAfter = stopAfter;
        this.claims = Map.copyOf(claims);
    }

    /** The same writes with a cause. */
    StatefulWrites because(@Nullable Cause cause) {
        return new StatefulWrites(context, writer.because(cause), set, claims, stopAfter);
    }

    CompletionStage<ReconcileResult> perform(StatefulAction action) {
        return switch (action) {
            case StatefulAction.Adopt(PodSummary pod) -> {
                ObjectNode reference = Owners.controllerReference("apps/v1", "StatefulSet", set.object());
                yield ReconcileResult.of(writer.strategic(pod.key(), Owners.adoption(reference, pod.uid())));
            }
            case StatefulAction.Release(PodSummary pod) ->
                ReconcileResult.of(writer.strategic(pod.key(), Owners.release(set.uid(), pod.uid())));
            case StatefulAction.Create(int ordinal, Revision revision) ->
                createClaims(ordinal)
                        .thenCompose(done -> done.failed()
                                ? CompletableFuture.completedFuture(done)
                                : createPod(ordinal, revision).thenApply(done::and));
            case StatefulAction.Delete(PodSummary pod) -> deletePod(pod);
            case StatefulAction.Abandon(PodSummary pod) -> deletePod(pod);
            case StatefulAction.Identify(var pod) ->
                writer.merge(pod.pod().key(), StatefulPodFactory.identifying(pod))
                        .handle((written, refused) ->
                                reported("Update", podOf(pod.pod().key().name()), written, refused));
            case StatefulAction.Claim(var pod) -> createClaims(pod.ordinal());
            case StatefulAction.Own(ClaimFacts claim, var pod) ->
                ReconcileResult.of(writer.strategic(claim.key(), Claims.owning(set, pod, claim)));
        };
    }

    private CompletionStage<ReconcileResult> deletePod(PodSummary pod) {
        return writer.delete(pod.key(), pod.uid())
                .handle((written, refused) -> reported("Delete", podOf(pod.key().name()), written, refused));
    }

    private CompletionStage<ReconcileResult> createPod(int ordinal, Revision revision) {
        String name = set.podName(ordinal);
        ResourceKey key = new ResourceKey(Resources.PODS, set.object().key().namespace(), name);
        return writer.create(key, StatefulPodFactory.pod(set, ordinal, revision, stopAfter))
                .handle((written, refused) -> reported("Create", podOf(name), written, refused));
    }

    private CompletionStage<ReconcileResult> createClaims(int ordinal) {
        List<CompletionStage<ReconcileResult>> writes = Claims.missing(set, ordinal, claims).stream()
                .map(claim -> createClaim(claim, ordinal))
                .toList();
        return ReconcileResult.all(writes);
    }

    private CompletionStage<ReconcileResult> createClaim(ObjectNode claim, int ordinal) {
        String name = ObjectMetaView.of(claim).name();
        ResourceKey key = new ResourceKey(
                Resources.PERSISTENT_VOLUME_CLAIMS, set.object().key().namespace(), name);
        String subject = "Claim " + name + ' ' + podOf(set.podName(ordinal));
        return writer.create(key, claim).handle((written, refused) -> reported("Create", subject, written, refused));
    }

    private String podOf(String name) {
        return "Pod " + name + " in StatefulSet " + set.name();
    }

    private ReconcileResult reported(
            String verb, String subject, @Nullable WriteResponse written, @Nullable Throwable refused) {
        if (written != null) {
            record("Normal", "Successful" + verb, verb + ' ' + subject + " successful");
            return ReconcileResult.wrote(written);
        }
        ApiException refusal = ObjectWriter.refusal(
                refused == null ? new IllegalStateException("a write ended without a result") : refused);
        if (verb.equals("Delete") && ObjectWriter.gone(refusal) || ObjectWriter.namespaceEnds(refusal)) {
            return ReconcileResult.NOTHING;
        }
        record("Warning", "Failed" + verb, verb + ' ' + subject + " failed error: " + refusal.text());
        return ReconcileResult.FAILED;
    }

    private void record(String type, String reason, String message) {
        context.events().record(set.object(), "", type, reason, message, StatefulSetReconciler.COMPONENT);
    }
}
