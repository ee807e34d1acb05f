package dev.troupe.history.blame;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.JournalEntry;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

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
    BlameLine line(String path, String text, @Nullable JsonNode before, @Nullable JsonNode value) {
        String shownUser = orEarlier ? null : user;
        String origin = orEarlier ? null : Origin.of(user).text();
        return new BlameLine(revision, at.toString(), orEarlier, shownUser, origin, path, text, before, value, "");
    }
}
