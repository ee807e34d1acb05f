package dev.troupe.protocol.history;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The cluster's history. Every call reads the database and blocks until the database and the consumer have finished;
 * each sees one consistent state of the journal. Calls fail with a {@link dev.troupe.api.ApiException}: 410 for
 * compacted revisions, 400 for future ones, 429 for too many concurrent calls, 503 when the database does not answer.
 * An exception of a consumer ends the call and is passed on.
 */
public interface ClusterHistory {

    /** Returns the revisions that the journal covers. */
    JournalRange extent();

    /** Returns the time of the first state that is available. */
    Instant begins();

    /**
     * Returns the last revision that was written at a time. Times come from the clocks of the nodes that wrote the rows, so the
     * order of rows from different nodes is only as exact as these clocks agree.
     */
    long revisionAt(PointInTime moment);

    /** Returns every object as of a revision, sorted by the paths of their keys. */
    default void state(long revision, Consumer<StoredObject> each) {
        state(revision, Set.of(), each);
    }

    /**
     * Returns the objects of some resources as of a revision, in no order.
     *
     * @param resources the names of the resources, such as {@code deployments.apps}; an empty set selects all
     */
    void state(long revision, Set<String> resources, Consumer<StoredObject> each);

    /** Returns the objects with some keys as of a revision, in no order. A journal loads no others. */
    default void selectedState(long revision, KeyFilter wanted, Consumer<StoredObject> each) {
        state(revision, object -> {
            if (wanted.test(object.key())) {
                each.accept(object);
            }
        });
    }

    /**
     * Returns the objects of one resource as of a revision, in the order of their keys. It loads no others,
     * and only as many as are wanted.
     *
     * @param place selects the objects by its resource, namespace and name alone; a cluster-scoped kind has an empty namespace
     * @param wanted decides by its key whether an object is read
     * @param each receives an object, and returns whether it wants another
     */
    void collection(long revision, FeedFilter place, Predicate<ResourceKey> wanted, Predicate<StoredObject> each);

    /** Returns the time at which the state at a revision came about. */
    Instant timeOf(long revision);

    /** Returns the selected events in revision order. */
    void story(RevisionRange span, Consumer<JournalEntry> each);

    /** Returns the events of the objects with some keys in revision order. A journal loads no others. */
    default void selectedStory(long after, long upTo, KeyFilter wanted, Consumer<JournalEntry> each) {
        story(new RevisionRange(after, upTo, null), entry -> {
            if (wanted.test(entry.key())) {
                each.accept(entry);
            }
        });
    }

    /** Lists the events that {@link #selectedStory} would return, without loading them. */
    default void listStory(long after, long upTo, KeyFilter wanted, Consumer<ListedEvent> each) {
        selectedStory(
                after,
                upTo,
                wanted,
                entry -> each.accept(new ListedEvent(
                        entry.revision(), entry.key(), entry.object().jsonLength())));
    }

    /** Lets a reader look up single rows, until it returns. */
    <T> T lookUp(Function<JournalRows, T> reader);

    /**
     * Returns the events of some objects, one object after the other, each from a revision back to its oldest row.
     *
     * @param wantsMore answers false to go on with the next object
     */
    default void storiesBackwards(Iterable<ResourceKey> objects, long upTo, Predicate<JournalEntry> wantsMore) {
        for (ResourceKey object : objects) {
            List<JournalEntry> entries = new ArrayList<>();
            story(new RevisionRange(RevisionRange.FROM_THE_BEGINNING, upTo, object), entries::add);
            for (JournalEntry entry : entries.reversed()) {
                if (entry.revision() <= upTo && !wantsMore.test(entry)) {
                    break;
                }
            }
        }
    }

    /**
     * Replays every object's events, starting with its first stored object, and compares the result with the rows and
     * with what this node serves. Also compares the members of a replicated journal.
     */
    VerificationResult verify(Consumer<VerificationError> each);

    /** Returns the progress of compaction. */
    CompactionStatus compaction();

    /**
     * Deletes the rows that are not needed for the state at a revision and for later changes. Writes continue
     * meanwhile. Fails with 429 while another run is in progress, and with 409 if a kept Secret would be lost.
     *
     * @param revision at most the newest one; for an already compacted revision the call only finishes an interrupted
     *     run
     */
    CompactionResult compact(long revision);

    /** Returns the control nodes that replicate the journal, or nothing if they share one database. It needs no majority. */
    default Optional<JournalMembers> members() {
        return Optional.empty();
    }

    /** Returns what is kept of deleted objects. */
    default KeptContent kept() {
        return KeptContent.NONE;
    }

    /** Returns the journal's size, and what was dropped to limit it. */
    default JournalSpace space() {
        return JournalSpace.NONE;
    }

    /** Returns the keys that encrypt Secrets in the database and in backups, by their ids. */
    Map<String, byte[]> secretKeys();

    /** Encrypts all Secrets with a new key. Returns the number of converted rows. */
    long rotateSecretKey();

    /**
     * Writes a copy of the whole journal, as {@code docs/reference/backup-format.md} describes it.
     *
     * @throws IOException if the target takes no more
     */
    void backup(OutputStream target) throws IOException;
}
