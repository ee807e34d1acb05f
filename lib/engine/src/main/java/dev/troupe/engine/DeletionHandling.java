package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.validation.ObjectWarnings;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.time.DurationLimits;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletion of objects: grace periods, finalizers, and the finalizers for the propagation policy.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/">Finalizers</a>
 */
final class DeletionHandling {
    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    private final KindDefinition kind;
    private final ResourceStrategy strategy;
    private final ObjectFormat format;

    DeletionHandling(KindDefinition kind, ResourceStrategy strategy, ObjectFormat format) {
        this.kind = kind;
        this.strategy = strategy;
        this.format = format;
    }

    /** Removes the object, or marks it as terminating if something holds it. */
    Decision decide(StoredObject current, WriteRequest.Delete delete, Instant now) {
        return decide(current, delete, next -> {}, now);
    }

    /** The only write to an object that cannot be read is its removal. Nobody knows its finalizers, or its uid to orphan others. */
    Decision removeUnreadable(StoredObject placeholder, WriteRequest request, Instant now) {
        if (!(request instanceof WriteRequest.Delete delete)
                || !Origin.of(request.options().caller()).isPerson()) {
            throw UnreadableObjects.refusal(placeholder.key());
        }
        if ("Orphan".equals(delete.propagation())) {
            throw ApiException.badRequest(
                    "the object cannot be read, so remove the ownerReferences of its dependents yourself, and delete it without orphaning them");
        }
        Preconditions.checkDeletion(placeholder, kind, delete.uid(), delete.resourceVersion());
        StoredObject last = UnreadableObjects.placeholder(placeholder.key(), kind);
        return JournalEntries.deleted(last, last, delete.options(), now);
    }

    /** As {@link #decide}, for an Eviction of a pod. */
    Decision evict(StoredObject current, ObjectNode eviction, WriteOptions options, Instant now) {
        JsonNode deleteOptions = eviction.path("deleteOptions");
        JsonNode grace = deleteOptions.path("gracePeriodSeconds");
        JsonNode preconditions = deleteOptions.path("preconditions");
        WriteRequest.Delete delete = new WriteRequest.Delete(
                current.key(),
                grace.isNumber() ? grace.asLong() : null,
                null,
                preconditions.path("uid").asText(""),
                preconditions.path("resourceVersion").asText(""),
                options);
        return decide(current, delete, next -> strategy.prepareEviction(next, now), now);
    }

    private Decision decide(
            StoredObject current, WriteRequest.Delete delete, Consumer<ObjectNode> preparation, Instant now) {
        Preconditions.checkDeletion(current, kind, delete.uid(), delete.resourceVersion());
        if (isUnhindered(current, delete)) {
            return JournalEntries.deleted(current, current, delete.options(), now);
        }
        Before before = Before.of(kind, current, delete.options(), format);
        ObjectNode next = before.normal().deepCopy();
        if (kind.isCustom()) {
            format.complete(next); // it may have come from a former version, with other defaults
        }
        long grace = strategy.graceSeconds(next, delete.gracePeriodSeconds());
        setPropagation(next, propagation(next, delete.propagation(), strategy.defaultPropagation()));

        boolean held = grace > 0
                || strategy.holdsDeletion(next)
                || !next.path("metadata").path("finalizers").isEmpty();
        if (!held && !current.header().terminating()) {
            if (kind.resource().equals(Resources.PODS)) {
                // As in Kubernetes, the last state of a pod always shows its deletion.
                markDeleted(next, 0, now);
                return JournalEntries.deleted(current, StoredObject.of(current.key(), next), delete.options(), now);
            }
            return JournalEntries.deleted(current, current, delete.options(), now);
        }
        preparation.accept(next);
        markDeleted(next, grace, now);
        List<DomainEvent> facts = List.of(new DomainEvent.DeletionRequested(grace));
        Decision decision =
                JournalEntries.changed(current, before, next, strategy, facts, delete.options(), "delete", now);
        return JournalEntries.warn(decision, ObjectWarnings.delete(kind, delete.propagation()));
    }

    /** Whether it is clear without parsing the object that nothing holds it. */
    private boolean isUnhindered(StoredObject current, WriteRequest.Delete delete) {
        return strategy.deletesPlainly()
                && (delete.propagation() == null || delete.propagation().equals("Background"))
                && !current.header().terminating()
                && !current.mentions("\"finalizers\"");
    }

    /** Marks the object as terminating, or shortens the grace period of a terminating one. */
    private void markDeleted(ObjectNode next, long graceSeconds, Instant now) {
        ObjectNode metadata = Json.child(next, "metadata");
        if (!metadata.has("deletionTimestamp")) {
            // As in Kubernetes, an object that waits for the deletion of its content only gets the time.
            if (!strategy.holdsDeletion(next)) {
                metadata.put("deletionGracePeriodSeconds", graceSeconds);
                if (strategy.countsGenerations()) {
                    ObjectMetaFields.bumpGeneration(next);
                }
            }
            metadata.put("deletionTimestamp", Timestamps.format(now.plusSeconds(graceSeconds)));
            strategy.prepareTermination(next);
            return;
        }
        long present = DurationLimits.seconds(
                metadata.path("deletionGracePeriodSeconds").asLong(0));
        if (graceSeconds >= present) {
            return;
        }
        Instant start =
                Instant.parse(metadata.path("deletionTimestamp").asText()).minusSeconds(present);
        Instant end = start.plusSeconds(graceSeconds);
        metadata.put("deletionTimestamp", Timestamps.format(end.isBefore(now) ? now : end));
        metadata.put("deletionGracePeriodSeconds", graceSeconds);
    }

    /** The requested policy; without one, that of an earlier deletion, or the kind's default. */
    private static @Nullable String propagation(
            ObjectNode object, @Nullable String requested, @Nullable String otherwise) {
        List<String> finalizers = Json.texts(object.path("metadata").path("finalizers"));
        return requested != null || finalizers.contains(ORPHAN) || finalizers.contains(FOREGROUND)
                ? requested
                : otherwise;
    }

    /** Adds or removes the finalizers that tell the garbage collector the propagation policy. */
    private static void setPropagation(ObjectNode next, @Nullable String propagation) {
        if (propagation == null) {
            return;
        }
        ObjectNode metadata = Json.child(next, "metadata");
        ArrayNode finalizers = Json.array();
        for (JsonNode finalizer : metadata.path("finalizers")) {
            if (!finalizer.asText().equals(ORPHAN) && !finalizer.asText().equals(FOREGROUND)) {
                finalizers.add(finalizer);
            }
        }
        switch (propagation) {
            case "Orphan" -> finalizers.add(ORPHAN);
            case "Foreground" -> finalizers.add(FOREGROUND);
            case "Background" -> {}
            default ->
                throw ApiException.badRequest("invalid propagationPolicy \"" + propagation
                        + "\": must be one of Background, Foreground, Orphan");
        }
        if (finalizers.isEmpty()) {
            metadata.remove("finalizers");
        } else {
            metadata.set("finalizers", finalizers);
        }
    }

    /** Whether a terminating object can be removed. */
    static boolean isOver(ObjectNode object, ResourceStrategy strategy) {
        JsonNode metadata = object.path("metadata");
        return metadata.has("deletionTimestamp")
                && metadata.path("deletionGracePeriodSeconds").asLong(0) == 0
                && metadata.path("finalizers").isEmpty()
                && !strategy.holdsDeletion(object);
    }
}
