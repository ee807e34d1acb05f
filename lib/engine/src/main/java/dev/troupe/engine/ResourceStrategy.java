package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldError;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of the engine's decisions that is specific to a kind; Kubernetes calls it the resource's strategy. All
 * methods are pure, except that they change the trees passed to them.
 */
public interface ResourceStrategy {
    /** The rules of a passive kind. */
    ResourceStrategy PASSIVE = new ResourceStrategy() {};

    /** The rules of a passive kind with {@code metadata.generation}. */
    ResourceStrategy COUNTED = new ResourceStrategy() {
        @Override
        public boolean countsGenerations() {
            return true;
        }
    };

    /** Adjusts a new object before defaulting and validation: resets what clients may not set. */
    default void prepareCreate(ObjectNode object, Instant now) {
        object.remove("status");
    }

    /** Writes into a new object who creates it, if its kind has fields for that. */
    default void recordCreator(ObjectNode object, UserInfo caller) {}

    /** Adjusts a changed object before defaulting and validation. Its status is the current one already. */
    default void prepareUpdate(ObjectNode current, ObjectNode next) {}

    /** Adjusts an object after a write of its status: restores what such a write may not change. */
    default void prepareStatusUpdate(ObjectNode current, ObjectNode next) {}

    /**
     * Errors that the kind's general validation cannot find, for example in the expressions that an object contains.
     * Not called for writes of the status.
     *
     * @param before the current object, null for a new one
     */
    default List<FieldError> validate(@Nullable JsonNode before, JsonNode next) {
        return List.of();
    }

    /** As {@link #validate}, for a write of the status. */
    default List<FieldError> validateStatus(JsonNode before, JsonNode next, Instant now) {
        return List.of();
    }

    /** Warnings for the client about a valid object. Parameters as those of {@link #validate}. */
    default List<String> warnings(@Nullable JsonNode before, JsonNode next) {
        return List.of();
    }

    /** Whether the kind has no say in deletions, so that they need not parse the object. */
    default boolean deletesPlainly() {
        return equals(PASSIVE);
    }

    /** Whether it can take long to decide about a write, so that others must not wait for the same thread. */
    default boolean isSlow() {
        return false;
    }

    /**
     * The values from shared ranges that the object needs or specifies itself, without those that {@code before}
     * already has.
     *
     * @param before the current object, null for a new one
     */
    default List<AllocationRequest> allocationRequests(@Nullable JsonNode before, JsonNode next) {
        return List.of();
    }

    /** Writes the allocated values into the object, before validation. */
    default void applyAllocations(ObjectNode next, Map<String, String> allocated) {}

    /**
     * The values from shared ranges that the object had, and has no more.
     *
     * @param next the object after the write, or null if it was removed
     */
    default List<AllocationRequest> released(StoredObject before, @Nullable StoredObject next) {
        return List.of();
    }

    /** Allocates the values of {@link #allocationRequests}. */
    default Allocator allocator() {
        return Allocator.NONE;
    }

    /**
     * Checks whether the caller may write this content. Whether they may write the object at all has been checked.
     *
     * @param before the object as it is, null for a new one
     * @throws ApiException 403 if not
     */
    default void authorize(UserInfo caller, @Nullable StoredObject before, StoredObject next) {}

    /** As {@link #authorize}, for kinds whose permissions depend on the verb or the subresource. */
    default void authorizeRequest(WriteRequest request, @Nullable StoredObject before, StoredObject next) {
        authorize(request.options().caller(), before, next);
    }

    /** Whether {@code metadata.generation} counts the changes of the spec. */
    default boolean countsGenerations() {
        return false;
    }

    /** The fields of the metadata whose changes count as generations too. */
    default List<String> countedMetadata() {
        return List.of();
    }

    /** Adds the times that are missing in the spec of a changed object. */
    default void recordSpecTimes(JsonNode current, ObjectNode next, Instant now) {}

    /** Adds the times of its changes to a status that is being written. */
    default void recordTransitions(JsonNode current, ObjectNode next, Instant now) {}

    /**
     * How long the object stays after a request to delete it, in seconds; 0 removes it at once.
     *
     * @param requested the value in the request, null for none
     */
    default long graceSeconds(ObjectNode current, @Nullable Long requested) {
        return 0;
    }

    /** What a deletion without a propagation policy does with dependents: {@code Orphan}, or null to delete them. */
    default @Nullable String defaultPropagation() {
        return null;
    }

    /**
     * Whether a condition of the kind (as a namespace's content) still prevents the removal of a terminating object.
     */
    default boolean holdsDeletion(ObjectNode current) {
        return false;
    }

    /** Called once when an object becomes terminating, to show it in its status. */
    default void prepareTermination(ObjectNode next) {}

    /** Shows in the status of a pod that it is evicted, in the same write as its deletion. */
    default void prepareEviction(ObjectNode next, Instant now) {}

    /**
     * Applies the body of a subresource that is not {@code status}.
     *
     * @param next a copy of the current object, to be changed
     * @param body the subresource's own object ({@code Scale}, {@code Binding}, …)
     * @throws ApiException if the kind refuses it
     */
    default void applySubresource(ResourceKey key, String subresource, ObjectNode next, ObjectNode body, Instant now) {
        throw ApiException.noSuchPath();
    }

    /** The domain events of a change; empty if the generic update event is sufficient. */
    default List<DomainEvent> facts(JsonNode before, JsonNode after) {
        return List.of();
    }
}
