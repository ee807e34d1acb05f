package dev.troupe.resource.quota;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.WireMessage;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Messages of the ledger. Other components use {@link QuotaClient}. */
public sealed interface QuotaCommand {

    /**
     * Asks whether a write is within the quotas of its namespace, and charges it.
     *
     * @param object the object after the write, with all defaults
     * @param dryRun charges nothing
     * @param deadline when the client gives up
     */
    record Charge(ResourceKey key, ObjectNode object, boolean dryRun, Instant deadline, ActorRef<Charged> replyTo)
            implements QuotaCommand, WireMessage {}

    /**
     * The answer.
     *
     * @param id identifies the charge; 0 for none
     * @param until the write must not be executed later than this
     * @param refusal why the write exceeds a quota, empty if it does not
     */
    record Charged(long id, Instant until, String refusal) implements WireMessage {}

    /**
     * The result of a charged write.
     *
     * @param revision the revision of the written object; 0 if the write was refused
     */
    record Settled(String namespace, long id, long revision) implements QuotaCommand, WireMessage {}

    /** A change of an object, or of a quota. */
    record Changed(Change change) implements QuotaCommand {}

    /** All existing objects have been received. */
    record Synced() implements QuotaCommand {}

    /** This node's view has caught up with all committed changes. */
    record CaughtUp(@Nullable Charge charge) implements QuotaCommand {}

    /** Writes of the former ledger cannot be executed any more. */
    record Opened() implements QuotaCommand {}

    /** The entity did not tell the result of a charged write. */
    record LookupFailed(long id) implements QuotaCommand {}

    /** Time to check the charges without a result. */
    record Tick() implements QuotaCommand {}

    /** Time to write the status of the quotas. */
    record StatusDue() implements QuotaCommand {}

    /** The status of a quota was written, or not. */
    record StatusWritten(@Nullable StoredObject quota) implements QuotaCommand {}
}
