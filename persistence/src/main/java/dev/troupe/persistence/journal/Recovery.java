package dev.troupe.persistence.journal;

import dev.troupe.protocol.journal.ChangeType;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Returns the last rows for persistent actors that start: from memory for every name with an object, else from the
 * database, in batches.
 *
 * <p>Memory may be outdated in three cases, in which the answer waits: a write of an earlier incarnation on this node
 * is still queued; a write was refused or its outcome is unknown; or this node receives no notifications of new rows
 * although the database answers. In an outage only memory is available: entities stay readable, and unknown names are
 * treated as new but must not write. The database prevents all remaining conflicts: it accepts an entry only as the
 * successor of its name's highest row.
 */
public final class Recovery {
    private final LatestEntries lastRows;
    private final Supplier<? extends CompletionStage<Long>> catchUp;
    private final BooleanSupplier informed;
    private final NameReader names;
    private final ForgottenNames forgotten;
    private final LongSupplier head;
    private final ConcurrentHashMap<String, CompletableFuture<Void>> writing = new ConcurrentHashMap<>();
    private final Set<String> doubtful = ConcurrentHashMap.newKeySet();
    private final Set<String> guessed = ConcurrentHashMap.newKeySet();
    private final Set<String> assumed = ConcurrentHashMap.newKeySet();

    /** The sequence numbers of actors that are between the two steps of their recovery. */
    private final ConcurrentHashMap<String, Long> recovering = new ConcurrentHashMap<>();

    private volatile boolean replicated;

    /**
     * @param catchUp brings memory up to the committed head
     * @param informed whether a query would return nothing new, because notifications arrive or the database is
     *     unreachable
     * @param names reads names that are not in memory
     * @param head the newest revision in memory
     */
    public Recovery(
            LatestEntries lastRows,
            Supplier<? extends CompletionStage<Long>> catchUp,
            BooleanSupplier informed,
            NameReader names,
            ForgottenNames forgotten,
            LongSupplier head) {
        this.forgotten = forgotten;
        this.head = head;
        this.lastRows = lastRows;
        this.catchUp = catchUp;
        this.informed = informed;
        this.names = names;
    }

    /** From now on each recovery waits for the log: another member may have acknowledged writes that this one has not applied. */
    public void alwaysCatchUp() {
        replicated = true;
    }

    /**
     * A write starts.
     *
     * @throws JournalException.Unavailable if the actor started in an outage, so that earlier writes to its name are
     *     unknown
     */
    public void writes(WriteJob job) {
        String id = job.persistenceId();
        if (guessed.contains(id)) {
            throw new JournalException.Unavailable("it did not answer when " + id + " started", false);
        }
        CompletableFuture<Void> settled = new CompletableFuture<>();
        writing.put(id, settled);
        var _ = job.done().whenComplete((done, failure) -> {
            if (failure != null && databaseKnowsBetter(failure)) {
                doubtful.add(id);
            }
            writing.remove(id, settled);
            settled.complete(null);
        });
    }

    /**
     * The last row of a persistence id, empty if it never wrote. Fails if memory is outdated and the database
     * unreachable.
     */
    public CompletionStage<Optional<CommittedRow>> lastRow(String persistenceId) {
        CompletableFuture<Void> pending = writing.get(persistenceId);
        if (pending != null) {
            return pending.thenCompose(settled -> lastRow(persistenceId));
        }
        if (doubtful.contains(persistenceId)) {
            // The journal may have refused the write because it has forgotten the name.
            return catchUp.get().thenCompose(_ -> forgotten.refreshLater()).thenCompose(_ -> {
                doubtful.remove(persistenceId);
                return find(persistenceId);
            });
        }
        if (replicated) {
            return catchUp.get().thenCompose(_ -> find(persistenceId));
        }
        if (!informed.getAsBoolean()) {
            // It may disappear during this check.
            return catchUp.get().exceptionally(unavailable -> 0L).thenCompose(_ -> find(persistenceId));
        }
        return find(persistenceId);
    }

    /** The first step of a recovery: as {@link #lastRow}, but empty at once after {@link #assumeNew}, if its reasons still hold. */
    public CompletionStage<Optional<CommittedRow>> snapshotRow(String persistenceId) {
        CompletionStage<Optional<CommittedRow>> last = assumed.remove(persistenceId) && isProbablyNew(persistenceId)
                ? CompletableFuture.completedFuture(Optional.empty())
                : lastRow(persistenceId);
        return last.thenApply(row -> {
            recovering.put(persistenceId, sequenceNumber(row));
            return row;
        });
    }

    /** As {@link #snapshotRow}, for the entity of an object. A forgotten name continues above all numbers that it may have had. */
    public CompletionStage<Optional<CommittedRow>> objectRow(String persistenceId) {
        return snapshotRow(persistenceId).thenApply(row -> {
            long upTo = forgotten.revision();
            if (!row.map(CommittedRow::end).orElse(NameEnd.NONE).isForgotten(upTo)) {
                return row;
            }
            // The head, so that the number stays valid while the journal forgets more.
            long number = Math.max(upTo, head.getAsLong());
            recovering.put(persistenceId, number);
            return Optional.of(new CommittedRow(0, persistenceId, number, ChangeType.DELETED, null));
        });
    }

    /** The second step: the number that the first one has found, so that the database is asked at most once. */
    public CompletionStage<Long> highestSequenceNumber(String persistenceId) {
        Long found = recovering.remove(persistenceId);
        return found == null
                ? lastRow(persistenceId).thenApply(Recovery::sequenceNumber)
                : CompletableFuture.completedFuture(found);
    }

    private static long sequenceNumber(Optional<CommittedRow> row) {
        return row.map(CommittedRow::sequenceNumber).orElse(0L);
    }

    /**
     * Lets the next recovery find nothing, if only the database knows the last row and memory is not outdated: most likely
     * there is none. Returns whether it will.
     */
    public boolean assumeNew(String persistenceId) {
        boolean probablyNew = isProbablyNew(persistenceId);
        if (probablyNew) {
            assumed.add(persistenceId);
        }
        return probablyNew;
    }

    private boolean isProbablyNew(String persistenceId) {
        return lastRows.find(persistenceId) == null
                && !writing.containsKey(persistenceId)
                && !doubtful.contains(persistenceId)
                && !guessed.contains(persistenceId)
                && informed.getAsBoolean();
    }

    private CompletionStage<Optional<CommittedRow>> find(String id) {
        CommittedRow known = lastRows.find(id);
        if (known != null) {
            return CompletableFuture.completedFuture(found(id, known));
        }
        return names.ask(id).thenCompose(answered -> find(id)).exceptionally(unavailable -> {
            guessed.add(id);
            return Optional.empty();
        });
    }

    private Optional<CommittedRow> found(String id, CommittedRow last) {
        guessed.remove(id);
        return last.sequenceNumber() == 0 ? Optional.empty() : Optional.of(last);
    }

    private static boolean databaseKnowsBetter(Throwable failure) {
        return switch (failure) {
            case JournalException.Refused refused -> true;
            case JournalException.Unavailable unavailable -> unavailable.undecided();
            default -> false;
        };
    }
}
