package dev.troupe.resource.event;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;

/** Deletes events that are older than an hour. One instance runs in the cluster. */
public final class EventExpiry implements Reconciler<ResourceKey> {
    /** kube-apiserver's default {@code --event-ttl}. */
    public static final Duration TIME_TO_LIVE = Duration.ofHours(1);

    /** Clients may create events with any time, and still expect to read them back. */
    private static final Duration SHORTEST_LIFE = Duration.ofMinutes(1);

    private final Controller.Context context;
    private final ObjectWriter writer;

    public static Behavior<ReconcileLoop.Message> create(Controller.Context context) {
        return ReconcileLoop.create(context, new EventExpiry(context));
    }

    private EventExpiry(Controller.Context context) {
        this.context = context;
        this.writer = new ObjectWriter(context, "event-expiry-controller");
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(FeedFilter.of(Resources.EVENTS));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        // An event that was repeated meanwhile gets more time when it is due.
        if (change.type() != Change.Type.MODIFIED) {
            queue.accept(change.object().key());
        }
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject event = context.feed().find(key).orElse(null);
        if (event == null) {
            return ReconcileResult.nothing();
        }
        Duration left = context.clock().instant().until(end(event.view()));
        return left.isPositive()
                ? CompletableFuture.completedFuture(
                        ReconcileResult.again(left.compareTo(TIME_TO_LIVE) < 0 ? left : TIME_TO_LIVE))
                : ReconcileResult.of(writer.deleteUnchanged(event));
    }

    private static Instant end(JsonNode event) {
        String created = ObjectMetaView.of(event).creationTimestampText();
        Instant earliest = time(created).plus(SHORTEST_LIFE);
        Instant end = time(event.path("lastTimestamp").asText(created)).plus(TIME_TO_LIVE);
        return end.isAfter(earliest) ? end : earliest;
    }

    private static Instant time(String text) {
        return Objects.requireNonNullElse(Timestamps.parse(text), Instant.EPOCH);
    }
}
