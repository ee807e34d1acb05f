package dev.troupe.persistence.feed;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.journal.ChunkedReads;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.ForgottenNames;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.LatestEntries;
import dev.troupe.persistence.journal.PastState;
import dev.troupe.persistence.journal.RollbackDetector;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.protocol.trace.Tracing;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The change feed of this node.
 *
 * <p>Rows arrive from the writers of this node and of others, in any order. One thread sorts them, applies them to the
 * view and notifies the subscribers. Gaps of some milliseconds are normal. A longer one occurs if a writer failed
 * between its commit and its push, or if a push was lost; the missing rows are then read from the database. Missing
 * rows at the end are detected by the head that each commit announces. The feed does not poll the database.
 */
public final class JournalFeed implements ChangeFeed, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalFeed.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "change-feed");
    private static final long OUTAGE_RETRY_MILLIS = 200;
    private static final long UNREADABLE_RETRY_MILLIS = 10_000;
    private static final long NO_HOLE = -1;

    private final FeedView view;
    private final RevisionSequencer sequencer = new RevisionSequencer();
    private final LatestEntries lastRows;
    private final JournalReader reader;
    private final RollbackDetector continuity;
    private final ForgottenNames forgotten;
    private final Executor readers;
    private volatile Supplier<CompletableFuture<Long>> committedHead;
    private final long timeoutNanos;
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final AtomicLong announced = new AtomicLong();
    private final Thread thread;
    private volatile boolean open = true;

    // Only the feed's thread uses these.
    private boolean reading;
    private long holeAt = NO_HOLE;
    private long holeSince;
    private long urgentUpTo;

    /** The number of rows per query; only the reader that fills a gap uses it. */
    private volatile int readRows = ChunkedReads.FIRST_ROWS;

    /**
     * @param lastRows is updated with every received row
     * @param continuity is told what was committed
     * @param readers runs queries
     */
    public JournalFeed(
            JournalReader reader,
            LatestEntries lastRows,
            RollbackDetector continuity,
            ForgottenNames forgotten,
            FeedSettings settings,
            Executor readers) {
        this.view = new FeedView(settings.windowRows(), settings.windowBytes());
        this.lastRows = lastRows;
        this.reader = reader;
        this.continuity = continuity;
        this.forgotten = forgotten;
        this.readers = readers;
        this.committedHead = new RevisionReader(reader, readers)::committedHead;
        this.timeoutNanos = settings.holeTimeout().toNanos();
        this.thread = Thread.ofPlatform().daemon().name("troupe-feed").unstarted(this::run);
    }

    /**
     * Loads the current objects and the recent rows into the window, then starts the feed. Blocks.
     *
     * @param windowRows the number of rows before the head to load into the window
     */
    public void start(int windowRows) throws SQLException {
        long head;
        try (Snapshot snapshot = reader.snapshot()) {
            head = snapshot.extent().head();
            long floor = snapshot.floor();
            view.compacted(floor);
            long base = Math.max(floor, head - windowRows);
            new PastState(snapshot, base).read(row -> {
                CommittedRow committed = CommittedRow.of(row);
                lastRows.apply(committed);
                view.load(committed);
            });
            sequencer.startAt(base);
            view.startAt(base);
            ChunkedReads.read(rows -> {
                long after = sequencer.applied();
                List<CommittedRow> next = withoutHoles(after, head, rows, snapshot.rows(after, head, rows));
                next.forEach(lastRows::apply);
                accept(next);
                return sequencer.applied() < head ? rows : 0;
            });
        }
        LOG.info("change feed started at revision {} with {} objects", head, lastRows.size());
        thread.start();
        FeedMetrics.started(this);
    }

    /** Receives rows that this node has stored. The caller has already updated {@link LatestEntries}. */
    public void committedHere(List<CommittedRow> rows) {
        known(rows);
        tasks.add(() -> accept(rows));
    }

    /** From now on {@link #catchUp} asks this for the head, and not the database. The database must have its rows by then. */
    public void catchUpBy(Supplier<CompletableFuture<Long>> head) {
        committedHead = head;
    }

    /** Receives rows that another node has pushed. */
    public void pushed(List<CommittedRow> rows) {
        long applied =
                view.head(); // lower revisions arrived another way; their object may be deleted and forgotten since
        rows.stream().filter(row -> row.revision() > applied).forEach(lastRows::apply);
        known(rows);
        tasks.add(() -> accept(rows));
    }

    /** Records these rows as committed, so that later announcements of their revisions are redundant. */
    private void known(List<CommittedRow> rows) {
        continuity.committed(rows.getLast());
        announced.accumulateAndGet(rows.getLast().revision(), Math::max);
    }

    /** Everything up to this revision is known to be committed; its rows may still arrive. */
    public void announce(long head) {
        continuity.committed(head);
        if (head > announced.getAndAccumulate(head, Math::max)) {
            tasks.add(() -> sequencer.announce(head));
        }
    }

    /** As {@link #announce}, for rows that will not be pushed. */
    public void announceUnpushed(long head) {
        tasks.add(() -> {
            sequencer.announce(head);
            urgentUpTo = Math.max(urgentUpTo, head);
        });
    }

    /** Everything below this revision was compacted: watches from there end with 410. */
    public void compacted(long revision) {
        view.compacted(revision);
    }

    /** The heap that the objects in this node's view take. */
    public ObjectMemory memory() {
        return view.memory();
    }

    /** All objects of all kinds in this node's view. */
    public Listing everything() {
        return view.everything();
    }

    @Override
    public long head() {
        return view.head();
    }

    /** The highest revision that is known to be committed; its row may still arrive. */
    long committed() {
        return Math.max(announced.get(), view.head());
    }

    /** The number of tasks that wait for the feed's thread. */
    int waiting() {
        return tasks.size();
    }

    @Override
    public CompletionStage<Void> await(long revision) {
        return view.await(revision);
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return committedHead.get().thenCompose(head -> {
            announce(head);
            return view.await(head).thenApply(reached -> head);
        });
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        return view.find(key);
    }

    @Override
    public Set<ResourceKey> unreadable() {
        return view.unreadable();
    }

    @Override
    public Listing list(FeedFilter filter) {
        return view.list(filter);
    }

    @Override
    public Part listAfter(FeedFilter filter, ResourceKey after, int about) {
        return view.listAfter(filter, after, about);
    }

    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        FeedSubscription subscription = new FeedSubscription(filter, subscriber, this, fromRevision);
        if (fromRevision == 0) {
            Listing existing = view.listAndRegister(subscription);
            tasks.add(() -> subscription.startWith(existing));
        } else {
            List<WatchCacheEvent> missed = view.register(subscription, fromRevision);
            tasks.add(() -> subscription.startAfter(missed));
        }
        return subscription;
    }

    void unsubscribe(FeedSubscription subscription) {
        view.unregister(subscription);
    }

    void bookmark(FeedSubscription subscription) {
        tasks.add(() -> subscription.bookmark(view.head()));
    }

    @Override
    public void close() {
        open = false;
        FeedMetrics.closed(this);
        thread.interrupt();
    }

    private void run() {
        while (open) {
            try {
                Runnable task = nextTask();
                if (task != null) {
                    task.run();
                }
                checkForHole();
            } catch (InterruptedException e) {
                return; // closed
            } catch (RuntimeException e) {
                LOG.error("the feed failed at revision {}", view.head(), e);
            }
        }
    }

    private @Nullable Runnable nextTask() throws InterruptedException {
        if (holeAt == NO_HOLE || reading) {
            return tasks.take();
        }
        return tasks.poll(timeoutNanos - (System.nanoTime() - holeSince), TimeUnit.NANOSECONDS);
    }

    private void accept(List<CommittedRow> rows) {
        List<CommittedRow> next = sequencer.offer(rows);
        if (next.isEmpty()) {
            return;
        }
        continuity.committed(next.getLast());
        List<TraceSpan> spans = Tracing.isOn() ? spans(next) : List.of();
        FeedView.Applied applied = view.apply(next);
        for (FeedView.Delivery delivery : applied.deliveries()) {
            delivery.to().deliver(delivery.row());
        }
        if (!applied.reached().isEmpty()) {
            readers.execute(() -> applied.reached().forEach(future -> future.complete(null)));
        }
        spans.forEach(TraceSpan::end);
    }

    private static List<TraceSpan> spans(List<CommittedRow> rows) {
        return rows.stream()
                .map(row -> Tracing.ofChange(row.revision(), "feed"))
                .filter(span -> span != TraceSpan.NONE)
                .toList();
    }

    private void checkForHole() {
        // This node restarts instead of following the journal into another era.
        if (!sequencer.isBehind() || !continuity.isInEra(sequencer.holeEnd())) {
            holeAt = NO_HOLE;
            return;
        }
        long now = System.nanoTime();
        if (holeAt != sequencer.applied()) {
            holeAt = sequencer.applied();
            holeSince = now;
        }
        boolean due = now - holeSince >= timeoutNanos || sequencer.applied() < urgentUpTo;
        if (due && !reading) {
            reading = true;
            long after = sequencer.applied();
            long upTo = sequencer.holeEnd();
            readers.execute(() -> fill(after, upTo));
        }
    }

    /** Runs on a reader's thread. */
    private void fill(long after, long upTo) {
        int limit = readRows;
        long began = System.nanoTime();
        try {
            List<CommittedRow> rows = withoutHoles(after, upTo, limit, reader.rows(after, upTo, limit));
            if (rows.stream().anyMatch(CommittedRow::isRemoved)) {
                forgotten.requireDeletionsAfter(after);
            }
            readRows = ChunkedReads.next(limit, System.nanoTime() - began);
            rows.forEach(lastRows::apply);
            tasks.add(() -> {
                reading = false;
                accept(rows);
            });
        } catch (SQLException e) {
            // The gap stays until the database answers. Perhaps the query was too large, so use a smaller one.
            FAILURES.warn("read the rows after revision", after, e);
            readRows = Math.max(1, limit / 2);
            readAgainAfter(OUTAGE_RETRY_MILLIS);
        } catch (RuntimeException e) {
            // Skipping the rows would make the view wrong.
            LOG.error("cannot read the rows from {} to {}; this node's view stays at the old revision", after, upTo, e);
            readAgainAfter(UNREADABLE_RETRY_MILLIS);
        }
    }

    private void readAgainAfter(long millis) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, readers)
                .execute(() -> tasks.add(() -> reading = false));
    }

    /**
     * The rows after {@code after} without gaps: all revisions up to {@code upTo} were committed, so missing ones were
     * deleted.
     *
     * @param found the first rows after {@code after}; fewer than {@code limit} mean that there are no more
     */
    private static List<CommittedRow> withoutHoles(long after, long upTo, int limit, List<Row> found) {
        long end = found.size() < limit ? upTo : found.getLast().ordering();
        List<CommittedRow> rows = new ArrayList<>();
        long next = after + 1;
        for (Row row : found) {
            for (; next < row.ordering(); next++) {
                rows.add(CommittedRow.removed(next));
            }
            rows.add(CommittedRow.of(row));
            next++;
        }
        for (; next <= end; next++) {
            rows.add(CommittedRow.removed(next));
        }
        return rows;
    }
}
