package dev.troupe.resource;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.Decision;
import dev.troupe.protocol.WireMessage;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Messages of an object's entity. Other components use ObjectClient. */
sealed interface ObjectCommand {

    /** Reads the object. */
    record Read(ActorRef<Reply> replyTo) implements ObjectCommand, WireMessage {}

    /**
     * Changes the object.
     *
     * @param id identifies the request if it is sent again; the uid of the object that it creates. Empty if it is sent once
     * @param unreadable the objects that the sender's node cannot read, which its controllers may take for absent
     */
    record Write(
            WriteRequest request,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String id,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<ResourceKey> unreadable,
            ActorRef<Reply> replyTo)
            implements ObjectCommand, WireMessage {
        @SuppressWarnings("ConstantValue") // Jackson passes null if the field is missing
        public Write {
            id = Objects.requireNonNullElse(id, "");
            unreadable = Objects.requireNonNullElse(unreadable, Set.of());
        }

        public Write(WriteRequest request, String id, ActorRef<Reply> replyTo) {
            this(request, id, Set.of(), replyTo);
        }
    }

    /** What a busy entity sends to itself when the work ends for which it waits. */
    sealed interface Continuation extends ObjectCommand {}

    /** The values for a write were allocated, or refused. */
    record Allocated(
            Write write,
            @Nullable Map<String, String> granted,
            @Nullable Throwable failure) implements Continuation {}

    /** The values that a committed write has given up are free. */
    record Released(ActorRef<Reply> client, WriteResponse written) implements Continuation {}

    /** A decision that takes long has been made on another thread. */
    record Decided(
            Write write,
            @Nullable Decision decision,
            @Nullable Throwable failure) implements Continuation {}

    /**
     * The entity has recovered after a failed write.
     *
     * @param write to be decided again; null if its client has an answer
     */
    record Restarted(@Nullable Write write) implements Continuation {}

    /** Starts the entity, and with it its controller. */
    enum Wake implements ObjectCommand, WireMessage {
        INSTANCE
    }

    /** Cluster Sharding's message to stop an entity. */
    enum Stop implements ObjectCommand {
        INSTANCE
    }

    /** Replies of the entity. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Found.class, name = "found"),
        @JsonSubTypes.Type(value = Answered.class, name = "answered"),
        @JsonSubTypes.Type(value = Refused.class, name = "refused"),
        @JsonSubTypes.Type(value = Unsure.class, name = "unsure")
    })
    sealed interface Reply extends WireMessage {}

    record Found(StoredObject object) implements Reply {}

    record Answered(WriteResponse written) implements Reply {}

    /** The entity has done nothing, and the sender should ask again: its node has no valid lease, or it is about to stop. */
    record Unsure() implements Reply {}

    /** @param status the JSON of Kubernetes' Status object, with a further field for warnings */
    record Refused(byte[] status) implements Reply {
        static Refused of(ApiException refusal) {
            ObjectNode status = refusal.toStatus();
            refusal.warnings().forEach(warning -> status.withArray("warnings").add(warning));
            return new Refused(Json.write(status));
        }

        ApiException refusal() {
            JsonNode tree = Json.read(status);
            return ApiException.fromStatus(tree).withWarnings(Json.texts(tree.path("warnings")));
        }
    }
}
