package dev.troupe.workload.deployment;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectReconciler;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.workload.WriteResult;
import dev.troupe.workload.deployment.plan.DeploymentAction;
import dev.troupe.workload.deployment.plan.DeploymentCauses;
import dev.troupe.workload.deployment.plan.DeploymentFacts;
import dev.troupe.workload.deployment.plan.DeploymentPlan;
import dev.troupe.workload.deployment.plan.DeploymentRevisions;
import dev.troupe.workload.deployment.plan.DeploymentStatus;
import dev.troupe.workload.deployment.plan.ReplicaSetFactory;
import dev.troupe.workload.plan.Owners;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.plan.StatusPatch;
import dev.troupe.workload.plan.Templates;
import dev.troupe.workload.replicaset.plan.ReplicaSetFacts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Reconciles one Deployment with its ReplicaSets. */
final class DeploymentReconciler implements ObjectReconciler {
    private static final String COMPONENT = "deployment-controller";

    private final Controller.Context context;
    private final ObjectWriter writer;
    private final Map<ResourceKey, ReplicaSetFacts> sets = new HashMap<>();
    private final DeploymentCauses causes = new DeploymentCauses();
    private boolean recreate;

    DeploymentReconciler(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, COMPONENT);
    }

    /** The strategy Recreate needs pods as well: it waits until the last old one is deleted. */
    @Override
    public List<FeedFilter> watched(StoredObject self) {
        DeploymentFacts deployment = DeploymentFacts.of(self);
        LabelSelector selector = deployment.selector();
        FeedFilter ownSets = Owners.claimable(Resources.REPLICA_SETS, self, selector);
        FeedFilter pods = FeedFilter.of(Resources.PODS)
                .inNamespace(self.key().namespace())
                .matching(pod -> selector.matches(pod.header().labels()));
        return deployment.recreate() ? List.of(ownSets, pods) : List.of(ownSets);
    }

    @Override
    public boolean changed(Change change) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.PODS)) {
            return recreate && change.type() == Change.Type.DELETED;
        }
        if (change.type() == Change.Type.DELETED) {
            causes.changed(key, sets.remove(key), null, change.revision());
        } else {
            ReplicaSetFacts set = ReplicaSetFacts.of(change.object());
            causes.changed(key, sets.put(key, set), set, change.revision());
        }
        return true;
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
        DeploymentFacts deployment = DeploymentFacts.of(self);
        recreate = deployment.recreate();
        DeploymentPlan plan = DeploymentPlan.decide(deployment, sets.values(), () -> oldPodsRun(deployment));
        causes.planned(deployment, plan);
        if (plan.steps().isEmpty() || DeploymentStatus.beginsAnew(deployment, plan)) {
            return writeStatus(deployment, plan);
        }
        CompletionStage<ReconcileResult> all = CompletableFuture.completedFuture(ReconcileResult.NOTHING);
        for (DeploymentAction step : plan.steps()) {
            all = all.thenCombine(take(deployment, plan, step), ReconcileResult::and);
        }
        return all;
    }

    private CompletionStage<ReconcileResult> take(
            DeploymentFacts deployment, DeploymentPlan plan, DeploymentAction step) {
        return switch (step) {
            case DeploymentAction.Adopt(ReplicaSetFacts set) -> {
                ObjectNode reference = Owners.controllerReference("apps/v1", "Deployment", deployment.object());
                yield ReconcileResult.of(writer.strategic(set.key(), Owners.adoption(reference, set.uid())));
            }
            case DeploymentAction.Release(ReplicaSetFacts set) ->
                ReconcileResult.of(writer.strategic(set.key(), Owners.release(deployment.uid(), set.uid())));
            case DeploymentAction.Create create -> create(deployment, create);
            case DeploymentAction.Amend amend ->
                ReconcileResult.of(writer.merge(amend.set().key(), ReplicaSetFactory.amending(amend)));
            case DeploymentAction.Scale scale ->
                scale(deployment, scale, causes.ofScaling(deployment, plan, scale.set()));
            case DeploymentAction.Remove(ReplicaSetFacts set) ->
                ReconcileResult.of(
                        writer.because(Reason.LIMIT.at(deployment.object())).delete(set.key(), set.uid()));
            case DeploymentAction.Note(String revision) -> {
                ObjectNode patch = Json.object();
                ObjectNode metadata = patch.putObject("metadata").put("uid", deployment.uid());
                metadata.putObject("annotations").put(DeploymentRevisions.REVISION, revision);
                // Through the status, because other writes of annotations start a generation.
                yield WriteResult.ofStatus(writer, deployment.key(), patch);
            }
        };
    }

    private CompletionStage<ReconcileResult> scale(
            DeploymentFacts deployment, DeploymentAction.Scale step, Cause cause) {
        ReplicaSetFacts set = step.set();
        return writer.because(cause)
                .merge(set.key(), ReplicaSetFactory.scaling(deployment, step))
                .handle((written, refused) -> {
                    if (refused != null) {
                        return ReconcileResult.refused(refused);
                    }
                    if (step.replicas() != set.replicas()) {
                        scaled(deployment, set.name(), set.replicas(), step.replicas());
                    }
                    return ReconcileResult.wrote(written);
                });
    }

    private CompletionStage<ReconcileResult> create(DeploymentFacts deployment, DeploymentAction.Create step) {
        int collisions = deployment.status().path("collisionCount").asInt();
        String hash = Templates.hash(deployment.template(), collisions);
        ObjectNode set = ReplicaSetFactory.replicaSet(deployment, step, hash);
        String name = ObjectMetaView.of(set).name();
        ResourceKey key = new ResourceKey(
                Resources.REPLICA_SETS, deployment.object().key().namespace(), name);
        return writer.because(causes.ofCreation(deployment))
                .create(key, set)
                .handle((written, refused) -> refused == null
                        ? created(deployment, step, written)
                        : notCreated(deployment, key, ObjectWriter.refusal(refused)))
                .thenCompose(round -> round);
    }

    private CompletionStage<ReconcileResult> created(
            DeploymentFacts deployment, DeploymentAction.Create step, WriteResponse written) {
        String name = written.object().key().name();
        if (step.replicas() > 0) {
            scaled(deployment, name, 0, step.replicas());
        }
        ObjectNode status = DeploymentStatus.created(deployment, name, now());
        return patchStatus(deployment, status).thenApply(ReconcileResult.wrote(written)::and);
    }

    /** If the name exists, it belongs to another template with the same hash, or this Deployment created it earlier. */
    private CompletionStage<ReconcileResult> notCreated(
            DeploymentFacts deployment, ResourceKey key, ApiException refusal) {
        if (refusal.code() == 409) {
            return context.objects()
                    .get(key)
                    .thenCompose(existing -> ours(deployment, existing)
                            ? CompletableFuture.completedFuture(
                                    new ReconcileResult(existing.revision(), null, null, true))
                            : patchStatus(deployment, DeploymentStatus.collided(deployment)));
        }
        if (ObjectWriter.namespaceEnds(refusal)) {
            return CompletableFuture.completedFuture(ReconcileResult.NOTHING);
        }
        String message = "Failed to create new replica set \"" + key.name() + "\": " + refusal.text();
        record(deployment, "Warning", "ReplicaSetCreateError", message);
        return patchStatus(deployment, DeploymentStatus.refused(deployment, message, now()))
                .thenApply(ReconcileResult.FAILED::and);
    }

    private static boolean ours(DeploymentFacts deployment, StoredObject existing) {
        ReplicaSetFacts set = ReplicaSetFacts.of(existing);
        return set.controllerUid().equals(deployment.uid()) && Templates.same(set.template(), deployment.template());
    }

    private CompletionStage<ReconcileResult> writeStatus(DeploymentFacts deployment, DeploymentPlan plan) {
        ObjectNode status = DeploymentStatus.of(deployment, plan, now());
        ReconcileResult later = ReconcileResult.again(DeploymentStatus.untilDeadline(deployment, plan, status, now()));
        return patchStatus(deployment, status).thenApply(later::and);
    }

    private CompletionStage<ReconcileResult> patchStatus(DeploymentFacts deployment, ObjectNode status) {
        ObjectNode patch = StatusPatch.between(deployment.status(), status, deployment.uid());
        return WriteResult.ofStatus(writer, deployment.key(), patch);
    }

    /** Whether an unfinished pod exists that no ReplicaSet of the current template owns. */
    private boolean oldPodsRun(DeploymentFacts deployment) {
        Set<String> olds = new HashSet<>();
        String wanted = Templates.digest(deployment.template());
        for (ReplicaSetFacts set : sets.values()) {
            if (!set.stored().is(wanted)) {
                olds.add(set.uid());
            }
        }
        FeedFilter theirs = FeedFilter.of(Resources.PODS)
                .inNamespace(deployment.object().key().namespace())
                .matching(pod -> olds.contains(pod.header().controllerUid()));
        List<PodSummary> pods = new ArrayList<>();
        context.feed().list(theirs).objects().forEach(pod -> pods.add(PodSummary.of(pod)));
        return pods.stream().anyMatch(pod -> !pod.finished());
    }

    private void scaled(DeploymentFacts deployment, String set, int from, int to) {
        String direction = to > from ? "up" : "down";
        String message = "Scaled " + direction + " replica set " + set + " from " + from + " to " + to;
        record(deployment, "Normal", "ScalingReplicaSet", message);
    }

    private void record(DeploymentFacts deployment, String type, String reason, String message) {
        context.events().record(deployment.object(), "", type, reason, message, COMPONENT);
    }

    private Instant now() {
        return context.clock().instant();
    }
}
