package dev.troupe.history.blame;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.JournalEntry;
import java.time.Instant;

/**
 * Who made a change, and when.
 *
 * @param orEarlier whether the search ended here, so that this change or an earlier one has set the line
 */
record Author(long revision, Instant at, String user, boolean orEarlier) {
    static Author of(JournalEntry entry) {
        return new Author(
                entry.revision(), entry.event().at(), entry.event().by().user(), false);
    }

    Author asEnd() {
        return new Author(revision, at, user, true);
    }

    /** Names no user unless it is known that the user has set the line. */
    ObjectNode json() {
        ObjectNode json = Json.object().put("revision", revision).put("at", at.toString());
        return orEarlier
                ? json.put("orEarlier", true)
                : json.put("user", user).put("origin", Origin.of(user).text());
    }
}
