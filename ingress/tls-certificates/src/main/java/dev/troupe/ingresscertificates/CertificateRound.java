package dev.troupe.ingresscertificates;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The writes of one reconciliation, and when the next one is due. */
final class CertificateRound {
    private static final Duration RETRY = Duration.ofSeconds(30);

    /** A timer does not notice when the clock is set. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);

    private final Controller.Context context;
    private final ObjectWriter writer;
    private final Map<ResourceKey, Refusal> refusals;
    private final Instant now;
    private final List<CompletionStage<ReconcileResult>> writes = new ArrayList<>();
    private Instant next;

    /** Why an object could not be written. It waits alone, so that it does not delay the other certificates. */
    record Refusal(String message, Instant until) {}

    /** @param refusals outlive the round; thread-safe */
    CertificateRound(Controller.Context context, ObjectWriter writer, Map<ResourceKey, Refusal> refusals) {
        this.context = context;
        this.writer = writer;
        this.refusals = refusals;
        this.now = context.clock().instant();
        this.next = now.plus(LONGEST_WAIT);
        refusals.values().removeIf(refusal -> refusal.until().plus(LONGEST_WAIT).isBefore(now));
    }

    Instant now() {
        return now;
    }

    @Nullable
    StoredObject find(ResourceKey key) {
        return context.feed().find(key).orElse(null);
    }

    void wakeAt(Instant time) {
        next = time.isBefore(next) ? time : next;
    }

    /** Why the last write of an object has failed, for a message; empty if it has not. */
    Optional<String> refusal(ResourceKey key) {
        return Optional.ofNullable(refusals.get(key)).map(Refusal::message);
    }

    /** Whether an object's write was refused a moment ago. */
    boolean mustWait(ResourceKey key) {
        if (refusals.get(key) instanceof Refusal refusal && now.isBefore(refusal.until())) {
            wakeAt(refusal.until());
            return true;
        }
        return false;
    }

    /** Sends a write unless it {@link #mustWait}; completes with whether it was accepted. */
    CompletionStage<Boolean> write(ResourceKey key, Function<ObjectWriter, CompletionStage<WriteResponse>> write) {
        if (mustWait(key)) {
            return CompletableFuture.completedFuture(false);
        }
        CompletionStage<ReconcileResult> result = write.apply(writer).handle((written, refused) -> {
            if (refused == null) {
                refusals.remove(key);
                return ReconcileResult.wrote(written);
            }
            if (ObjectWriter.gone(ObjectWriter.refusal(refused))) {
                return ReconcileResult.FAILED;
            }
            refusals.put(key, new Refusal(Failures.text(refused), now.plus(RETRY)));
            return ReconcileResult.again(Duration.ZERO);
        });
        writes.add(result);
        return result.thenApply(done -> done.revision() > 0);
    }

    /** Creates an object, or replaces the revision that it names. */
    CompletionStage<Boolean> store(ResourceKey key, ObjectNode object) {
        boolean isNew = ObjectMetaView.of(object).resourceVersion().isEmpty();
        return write(key, to -> isNew ? to.create(key, object) : to.update(key, object));
    }

    /** Gives a ConfigMap these data, and these labels if it is new. */
    CompletionStage<Boolean> storeMap(ResourceKey key, Map<String, String> labels, Map<String, String> data) {
        StoredObject present = find(key);
        if (present != null && data(present).equals(data)) {
            return CompletableFuture.completedFuture(true);
        }
        ObjectNode map =
                present == null ? Json.object().put("apiVersion", "v1").put("kind", "ConfigMap") : present.tree();
        ObjectNode metadata =
                Json.child(map, "metadata").put("namespace", key.namespace()).put("name", key.name());
        labels.forEach((name, value) -> Json.child(metadata, "labels").put(name, value));
        data.forEach(map.putObject("data")::put);
        return store(key, map);
    }

    static Map<String, String> data(StoredObject map) {
        return map.view()
                .path("data")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asText()));
    }

    CompletionStage<ReconcileResult> result() {
        ReconcileResult later = ReconcileResult.again(Duration.between(now, next));
        return ReconcileResult.all(writes).thenApply(later::and);
    }
}
