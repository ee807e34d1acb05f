package dev.troupe.protocol.journal;

import dev.troupe.protocol.object.StoredObject;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The journal, for the entities of this node. */
public interface EntityJournal {
    /**
     * The last entry of an object. Completes at once for an object that exists. Fails if only the database knows the
     * answer, and does not respond.
     *
     * @param path of the object's key
     */
    CompletionStage<LastEntry> last(String path);

    /** Whether this node's memory has no entry of an object, nor anything that speaks against it. */
    boolean isProbablyNew(String path);

    /**
     * Appends an entry. Completes after the commit; the entry has its revision then. After a failure the entity must
     * read its last entry again, because the entry may be stored, or another node may have written.
     *
     * @param number the entry's position among the entries of its object, which is the last one's plus one
     */
    CompletionStage<Void> append(JournalEntry entry, long number);

    /**
     * Where an entity continues.
     *
     * @param number the last entry's position among the entries of its object; 0 if there is none
     * @param object null if it does not exist
     */
    record LastEntry(long number, @Nullable StoredObject object) {}

    /** A failure of an append that has stored nothing, because its number does not follow the object's last one. */
    interface Outdated {}
}
