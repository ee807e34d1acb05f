package dev.troupe.storage.binder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Keeps the condition {@code Unused} of bound claims, which says since when no pod has needed them. For one thread. */
final class UnusedCondition {
    private static final String TYPE = "Unused";

    /** How long a state must last to be written. So neither the gaps between a Job's pods nor short pods cause writes. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    private final ObjectWriter writer;
    private final InstantSource clock;
    private final PodsOfClaims users = new PodsOfClaims();
    private final Map<ResourceKey, Observed> claims = new HashMap<>();

    /** @param since when this controller first saw the claim with its present use. It is never earlier than the truth. */
    private record Observed(StoredObject claim, Instant since) {}

    UnusedCondition(ObjectWriter writer, InstantSource clock) {
        this.writer = writer;
        this.clock = clock;
    }

    /** @param used the claims of the pod, also if it has no node yet */
    void podChanged(ResourceKey pod, Set<ResourceKey> used, Consumer<ResourceKey> queue) {
        users.put(pod, used, key -> {
            claims.computeIfPresent(key, (_, known) -> new Observed(known.claim(), clock.instant()));
            queue.accept(key);
        });
    }

    void claimChanged(StoredObject claim, boolean deleted, Consumer<ResourceKey> queue) {
        Observed known = claims.remove(claim.key());
        if (deleted || !claim.view().at("/status/phase").asText().equals("Bound")) {
            return;
        }
        Instant since = clock.instant();
        if (known != null && known.claim().header().uid().equals(claim.header().uid())) {
            since = known.since();
        }
        claims.put(claim.key(), new Observed(claim, since));
        queue.accept(claim.key());
    }

    /** Does nothing for other keys than those of bound claims. */
    CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        Observed observed = claims.get(key);
        if (observed == null) {
            return ReconcileResult.nothing();
        }
        boolean isUnused = !users.isUsed(key);
        String written = Conditions.status(observed.claim().view(), TYPE);
        if (written.equals(isUnused ? "True" : "False")) {
            return ReconcileResult.nothing();
        }
        // Somebody may delete a claim that is called unused, so that is corrected at once.
        boolean isUrgent = written.equals("True");
        Duration rest = Duration.between(clock.instant(), observed.since().plus(SETTLING));
        if (!isUrgent && rest.isPositive()) {
            return CompletableFuture.completedFuture(ReconcileResult.again(rest));
        }
        ObjectNode patch = Json.object();
        patch.putObject("metadata").put("uid", observed.claim().header().uid());
        Conditions.set(patch.putObject("status"), TYPE, isUnused, observed.since())
                .put("reason", isUnused ? "NoPodsUsingPVC" : "PodUsingPVC")
                .put(
                        "message",
                        isUnused
                                ? "No pods are currently referencing this PVC"
                                : "A pod is currently referencing this PVC");
        return ReconcileResult.of(writer.strategicStatus(key, patch));
    }
}
