package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import org.jspecify.annotations.Nullable;

/** A request to change one object. Senders must not use the trees after sending. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
@JsonSubTypes({
    @JsonSubTypes.Type(value = WriteRequest.Create.class, name = "create"),
    @JsonSubTypes.Type(value = WriteRequest.Update.class, name = "update"),
    @JsonSubTypes.Type(value = WriteRequest.Patch.class, name = "patch"),
    @JsonSubTypes.Type(value = WriteRequest.Delete.class, name = "delete")
})
public sealed interface WriteRequest {
    ResourceKey key();

    WriteOptions options();

    /** Returns the subresource, or an empty string for the object itself. */
    default String subresource() {
        return "";
    }

    /** Returns the same request with other options; it shares the trees of this one. */
    default WriteRequest with(WriteOptions options) {
        return switch (this) {
            case Create create -> new Create(create.key(), create.object(), options, create.sent());
            case Update update -> new Update(update.key(), update.subresource(), update.object(), options);
            case Patch patch -> new Patch(patch.key(), patch.subresource(), patch.type(), patch.body(), options);
            case Delete delete ->
                new Delete(
                        delete.key(),
                        delete.gracePeriodSeconds(),
                        delete.propagation(),
                        delete.uid(),
                        delete.resourceVersion(),
                        options);
        };
    }

    /** Returns the same request as a dry run, which leaves the trees of this one unchanged. */
    default WriteRequest asDryRun() {
        WriteOptions dry = options().asDryRun();
        return switch (this) {
            case Create create -> new Create(create.key(), create.object().deepCopy(), dry, create.sent());
            case Update update ->
                new Update(update.key(), update.subresource(), update.object().deepCopy(), dry);
            case Patch patch -> patch.with(dry);
            case Delete delete -> delete.with(dry);
        };
    }

    /**
     * Creates an object.
     *
     * @param object the new object, which has passed the decoder and has the name of the key
     * @param sent the object before admission, whose fields the creator owns; null if it is {@code object}. Nobody
     *     changes it
     */
    record Create(
            ResourceKey key,
            ObjectNode object,
            WriteOptions options,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            ObjectNode sent)
            implements WriteRequest {
        public Create(ResourceKey key, ObjectNode object, WriteOptions options) {
            this(key, object, options, null);
        }
    }

    /**
     * Replaces an object.
     *
     * @param subresource the subresource, such as {@code status}, {@code scale} or {@code binding}; empty for the
     *     object itself
     */
    record Update(ResourceKey key, String subresource, ObjectNode object, WriteOptions options)
            implements WriteRequest {}

    /**
     * Patches an object.
     *
     * @param body the patch as JSON text (the sender converts apply patches from YAML)
     */
    record Patch(ResourceKey key, String subresource, PatchType type, byte[] body, WriteOptions options)
            implements WriteRequest {}

    /**
     * Deletes an object.
     *
     * @param gracePeriodSeconds the grace period, or null for the object's default
     * @param propagation {@code Background}, {@code Foreground}, {@code Orphan}, null if not specified
     * @param uid a precondition, null for none
     * @param resourceVersion a precondition, null for none
     */
    record Delete(
            ResourceKey key,
            @Nullable Long gracePeriodSeconds,
            @Nullable String propagation,
            @Nullable String uid,
            @Nullable String resourceVersion,
            WriteOptions options)
            implements WriteRequest {}

    /** The patch formats of Kubernetes. */
    enum PatchType {
        JSON,
        MERGE,
        STRATEGIC,
        APPLY
    }
}
