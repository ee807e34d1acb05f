package dev.troupe.resource;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.protocol.WireMessage;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.plan.Decision;
import java.util.Map;
import java.util.Objects;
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
     */
    record Write(
            WriteRequest request,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String id,
            ActorRef<Reply> replyTo) implements ObjectCommand, WireMessage {
        @SuppressWarnings("ConstantValue") // Jackson passes null if the field is missing
        public Write {
            id = Objects.requireNonNullElse(id, "");
        }
    }

    /** What the entity sends to itself when something has ended for which it waits. */
    sealed interface Own extends ObjectCommand {}

    /** The journal has returned the last entry, or cannot yet. */
    record Loaded(
            EntityJournal.@Nullable LastEntry last,
            @Nullable Throwable failure) implements Own {}

    /** Time to ask the journal again. */
    enum Load implements Own {
        INSTANCE
    }

    /** The values for a write were allocated, or refused. */
    record Claimed(
            Write write,
            Map<String, String> granted,
            @Nullable Throwable failure) implements Own {}

    /** The values that a committed write has given up are free. */
    record Released(ActorRef<Reply> client, WriteResponse written) implements Own {}

    /** A decision that takes long has been made on another thread. */
    record Decided(
            Write write,
            @Nullable Decision decision,
            @Nullable Throwable failure) implements Own {}

    /** A write is in the journal, or has failed. */
    record Committed(
            Write write,
            JournalEntry entry,
            WriteResponse answer,
            @Nullable Throwable failure) implements Own {}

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

    /** The entity's node has no valid lease. The entity has done nothing, and may move to another node soon. */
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
