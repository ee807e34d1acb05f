package dev.troupe.protocol.journal;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The description of one change: what happened, who requested it and when.
 *
 * @param facts what happened, in order
 * @param mergePatch the difference from the previous object, as an RFC 7386 merge patch; null for a creation
 * @param by the user who sent the request
 * @param verb the verb of the request: {@code create}, {@code update}, {@code patch}, {@code delete}
 * @param at when the entity decided
 * @param cause why a controller sent the request; null if it did not say, as in all rows of earlier versions
 */
public record ObjectEvent(
        List<DomainEvent> facts,
        @Nullable JsonNode mergePatch,
        UserInfo by,
        String verb,
        Instant at,
        @Nullable Cause cause) {
    public ObjectEvent {
        facts = List.copyOf(facts);
    }

    /** An event without a cause. */
    public ObjectEvent(List<DomainEvent> facts, @Nullable JsonNode mergePatch, UserInfo by, String verb, Instant at) {
        this(facts, mergePatch, by, verb, at, null);
    }

    /** The same event without the content that it changed. */
    public ObjectEvent withoutPatch() {
        return new ObjectEvent(facts, null, by, verb, at, cause);
    }
}
