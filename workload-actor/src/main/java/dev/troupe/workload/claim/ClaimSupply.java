package dev.troupe.workload.claim;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodResourceClaimView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.claim.plan.GeneratedClaims;
import dev.troupe.workload.claim.plan.Reservations;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Makes a pod's claims from their templates, and reserves allocated claims for a pod that no scheduler has placed. */
final class ClaimSupply {
    private final Controller.Context context;
    private final ObjectWriter writer;

    ClaimSupply(Controller.Context context, ObjectWriter writer) {
        this.context = context;
        this.writer = writer;
    }

    CompletionStage<ReconcileResult> to(StoredObject pod) {
        if (pod.header().terminating() || Reservations.isDone(pod)) {
            return ReconcileResult.nothing();
        }
        return ReconcileResult.all(pod.asPod().spec().resourceClaims().stream()
                .map(entry -> supply(pod, entry))
                .toList());
    }

    private CompletionStage<ReconcileResult> supply(StoredObject pod, PodResourceClaimView entry) {
        if (entry.resourceClaimTemplateName().isEmpty()) {
            return find(pod, Resources.RESOURCE_CLAIMS, entry.resourceClaimName())
                    .map(claim -> reserve(claim, pod))
                    .orElseGet(ReconcileResult::nothing);
        }
        Optional<String> named =
                pod.asPod().status().resourceClaimStatus(entry.name()).map(PodResourceClaimView::resourceClaimName);
        if (named.filter(String::isEmpty).isPresent()) {
            return ReconcileResult.nothing(); // another controller has decided that the pod needs no claim
        }
        return named.flatMap(name -> find(pod, Resources.RESOURCE_CLAIMS, name))
                .filter(claim -> GeneratedClaims.belongsTo(claim, pod))
                .map(claim -> reserve(claim, pod))
                .orElseGet(() -> generate(pod, entry));
    }

    private Optional<StoredObject> find(StoredObject pod, String resource, String name) {
        return context.feed().find(new ResourceKey(resource, pod.key().namespace(), name));
    }

    private CompletionStage<ReconcileResult> reserve(StoredObject claim, StoredObject pod) {
        if (pod.header().nodeName().isEmpty()) {
            return ReconcileResult.nothing();
        }
        return Reservations.reserve(claim, pod)
                .map(patch -> ReconcileResult.of(writer.status(claim.key(), patch)))
                .orElseGet(ReconcileResult::nothing);
    }

    private CompletionStage<ReconcileResult> generate(StoredObject pod, PodResourceClaimView entry) {
        ResourceKey key = GeneratedClaims.key(pod, entry.name(), context.feed()::find);
        if (context.feed().find(key).isPresent()) {
            return record(pod, entry, key);
        }
        String name = entry.resourceClaimTemplateName();
        Optional<StoredObject> template = find(pod, Resources.RESOURCE_CLAIM_TEMPLATES, name);
        if (template.isEmpty()) {
            warn(
                    pod,
                    entry,
                    "resource claim template \"%s\": resourceclaimtemplate.resource.k8s.io \"%s\" not found"
                            .formatted(name, name));
            return ReconcileResult.nothing();
        }
        return writer.because(Reason.BELONGS.at(pod))
                .create(key, GeneratedClaims.claim(key, pod, entry.name(), template.get()))
                .handle((created, refused) -> {
                    if (refused == null) {
                        return record(pod, entry, key).thenApply(ReconcileResult.wrote(created)::and);
                    }
                    if (!ObjectWriter.isExpected(refused)) {
                        String why = ObjectWriter.refusal(refused).text();
                        warn(pod, entry, "create ResourceClaim " + key.name() + ": " + why);
                    }
                    return CompletableFuture.completedFuture(ReconcileResult.refused(refused));
                })
                .thenCompose(result -> result);
    }

    private CompletionStage<ReconcileResult> record(StoredObject pod, PodResourceClaimView entry, ResourceKey claim) {
        return ReconcileResult.of(
                writer.strategicStatus(pod.key(), GeneratedClaims.statusPatch(pod, entry.name(), claim.name())));
    }

    private void warn(StoredObject pod, PodResourceClaimView entry, String why) {
        String message = "PodResourceClaim " + entry.name() + ": " + why;
        context.events()
                .record(pod, "", "Warning", "FailedResourceClaimCreation", message, ResourceClaimController.COMPONENT);
    }
}
