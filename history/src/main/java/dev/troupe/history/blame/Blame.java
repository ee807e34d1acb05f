package dev.troupe.history.blame;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.schema.Schema;
import dev.troupe.protocol.history.BlameAuthor;
import dev.troupe.protocol.history.BlameHead;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds who set each line of an object, from its rows, the newest first. */
final class Blame {
    /** With these limits, an answer takes less than half a second. */
    static final int MAX_ROWS = 2_000;

    private static final int MAX_BYTES = 16 * 1024 * 1024;
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final JournalEntry newest;
    private final Field object;
    private JournalEntry oldest;
    private @Nullable JournalEntry earlierDeletion;
    private boolean isAtLimit;
    private int rows = 1;
    private long bytes;

    /** @param schema null if the kind is gone */
    Blame(JournalEntry newest, @Nullable Schema schema) {
        this.newest = newest;
        this.oldest = newest;
        this.object = new Field("", shown(newest), schema, !isSecret(newest));
    }

    /** An object without the fields that repeat others. */
    private static JsonNode shown(JournalEntry entry) {
        JsonNode tree = Json.readStored(entry.object().body());
        if (tree.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
            if (metadata.get("annotations") instanceof ObjectNode annotations
                    && annotations.remove(List.of(LAST_APPLIED)).isEmpty()) {
                metadata.remove("annotations");
            }
        }
        return tree;
    }

    /** Takes the next older row, and returns whether it wants another. */
    boolean take(JournalEntry older) {
        if (!older.exists() || isCreationFound() || !uid(older).equals(uid(newest))) {
            earlierDeletion = older.exists() ? null : older;
            return false;
        }
        bytes += older.object().body().length;
        if (rows >= MAX_ROWS || bytes > MAX_BYTES) {
            isAtLimit = true;
            return false;
        }
        object.compare(shown(older), Author.of(oldest));
        oldest = older;
        rows++;
        return true;
    }

    private static boolean isSecret(JournalEntry entry) {
        return entry.key().resource().equals(Resources.SECRETS);
    }

    private static String uid(JournalEntry entry) {
        return entry.object().header().uid();
    }

    private boolean isCreationFound() {
        return oldest.type() == ChangeType.CREATED;
    }

    JournalEntry newest() {
        return newest;
    }

    /** What is known about the object as a whole. The parameters are those of {@link BlameHead}. */
    BlameHead head(long revision, long compacted, String managed, List<String> missing) {
        ResourceKey key = newest.key();
        BlameAuthor created = isCreationFound() ? author(oldest) : null;
        BlameAuthor searchEnded = isCreationFound() ? null : endOfSearch();
        BlameAuthor deleted = newest.exists() ? null : author(newest);
        BlameAuthor earlierDeleted = earlierDeletion == null ? null : author(earlierDeletion);
        return new BlameHead(
                key.resource(),
                key.namespace(),
                key.name(),
                uid(newest),
                rows,
                created,
                searchEnded,
                deleted,
                earlierDeleted,
                revision,
                compacted,
                managed,
                missing);
    }

    private static BlameAuthor author(JournalEntry entry) {
        String user = entry.event().by().user();
        return new BlameAuthor(
                entry.revision(),
                entry.event().at().toString(),
                false,
                user,
                Origin.of(user).text(),
                "");
    }

    private BlameAuthor endOfSearch() {
        String reason = isAtLimit ? BlameAuthor.LIMIT : BlameAuthor.COMPACTED;
        return new BlameAuthor(oldest.revision(), oldest.event().at().toString(), true, null, null, reason);
    }

    /** Ends the search, and gives the lines. */
    void lines(Consumer<BlameLine> each) {
        object.setBy(isCreationFound() ? Author.of(oldest) : Author.of(oldest).asEnd());
        new BlameLines(isSecret(newest), each).write(object);
    }
}
