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
 */
public record ObjectEvent(
        List<DomainEvent> facts, @Nullable JsonNode mergePatch, UserInfo by, String verb, Instant at) {
    public ObjectEvent {
        facts = List.copyOf(facts);
    }
}
