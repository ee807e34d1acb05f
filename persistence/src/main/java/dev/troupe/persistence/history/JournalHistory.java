package dev.troupe.persistence.history;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseDisk;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.feed.JournalFeed;
import dev.troupe.persistence.feed.RevisionListener;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.CompactionResult;
import dev.troupe.protocol.history.CompactionStatus;
import dev.troupe.protocol.history.JournalMembers;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.JournalRows;
import dev.troupe.protocol.history.KeepSettings;
import dev.troupe.protocol.history.KeptContent;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.ListedEvent;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.history.VerificationError;
import dev.troupe.protocol.history.VerificationResult;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The cluster's history, read from the journal. */
public final class JournalHistory implements ClusterHistory {
    /** The maximum number of concurrent readers. Each uses its own database connection. */
    private static final int READERS = 4;

    private static final int WAITING_READERS = 128;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private static final int RETRY_AFTER_SECONDS = 1;

    private final ObjectEventReader stories;
    private final Database database;
    private final JournalReader reader;
    private final RowCipher cipher;
    private final JournalFeed feed;
    private final HistorySettings settings;
    private final Compactor compactor;
    private final HistoryQueryLimiter readers = new HistoryQueryLimiter(READERS, WAITING_READERS, LONGEST_WAIT);
    private final QueryPace pace = new QueryPace(System.nanoTime());
    private final SecretTimes secretTimes;
    private final KeptSecrets kept;
    private final JournalSpaceMonitor room;
    private final NameIndex names = new NameIndex();
    private final SearchedNames searched = new SearchedNames();
    private volatile Replicas replicas = Replicas.NONE;

    /**
     * @param feed this node's view, which verification compares with the journal
     * @param writer of this node; compaction yields to its writes
     */
    public JournalHistory(
            ObjectEventReader stories,
            Database database,
            JournalReader reader,
            RowCipher cipher,
            JournalFeed feed,
            HistorySettings settings,
            KeepSettings keep,
            JournalWriter writer,
            DatabaseDisk disk) {
        this.stories = stories;
        this.database = database;
        this.reader = reader;
        this.cipher = cipher;
        this.feed = feed;
        this.settings = settings;
        this.secretTimes = new SecretTimes(this, () -> keep.inForce(feed, disk.node()), settings.retention());
        this.kept = new KeptSecrets(database, reader, secretTimes);
        this.compactor = new Compactor(database, reader, disk, settings.batchRows(), writer::waiting);
        this.room = new JournalSpaceMonitor(
                new JournalSpaceMonitor.Parts(database, reader, writer, this, disk, feed), settings.maxBytes());
    }

    /** From now on, this node's database is one of several. */
    public void replicate(Replicas others) {
        replicas = others;
    }

    /** An operation on a snapshot. */
    @FunctionalInterface
    private interface Reading<T> {
        T run(Snapshot snapshot) throws SQLException;
    }

    @Override
    public JournalRange extent() {
        return glance(Snapshot::extent);
    }

    @Override
    public Instant begins() {
        return glance(snapshot -> index(snapshot).begins());
    }

    @Override
    public long revisionAt(PointInTime moment) {
        return glance(snapshot -> index(snapshot).revisionAt(moment));
    }

    private static TimeIndex index(Snapshot snapshot) {
        return new TimeIndex(
                snapshot::number,
                snapshot.extent().compacted(),
                snapshot.extent().head());
    }

    @Override
    public void state(long revision, Set<String> resources, Consumer<StoredObject> each) {
        reading(snapshot -> {
            index(snapshot).requireState(revision);
            new StateAt(snapshot, revision, resources).readObjects(_ -> true, each);
            return snapshot.extent();
        });
    }

    @Override
    public void selectedState(long revision, KeyFilter wanted, Consumer<StoredObject> each) {
        reading(snapshot -> {
            index(snapshot).requireState(revision);
            new CollectionAt(snapshot, revision, names, searched).read(wanted, each);
            return snapshot.extent();
        });
    }

    @Override
    public void collection(
            long revision, FeedFilter place, Predicate<ResourceKey> wanted, Predicate<StoredObject> each) {
        reading(snapshot -> {
            requireState(snapshot, revision);
            new CollectionAt(snapshot, revision, names, searched).read(place, wanted, each);
            return snapshot.extent();
        });
    }

    @Override
    public Instant timeOf(long revision) {
        return glance(snapshot -> {
            requireState(snapshot, revision);
            return index(snapshot).timeOf(revision);
        });
    }

    private static void requireState(Snapshot snapshot, long revision) throws SQLException {
        TimeIndex index = index(snapshot);
        index.requireState(index.revisionAt(new PointInTime.Revision(revision)));
    }

    @Override
    public void story(RevisionRange span, Consumer<JournalEntry> each) {
        reading(snapshot -> {
            index(snapshot).requireChangesAfter(span.after());
            ResourceKey object = span.object();
            if (object != null) {
                stories.read(snapshot, object.path(), span, each);
            } else {
                new EventRangeReader(snapshot, span).read(each);
            }
            return snapshot.extent();
        });
    }

    @Override
    public void selectedStory(long after, long upTo, KeyFilter wanted, Consumer<JournalEntry> each) {
        reading(snapshot -> {
            index(snapshot).requireChangesAfter(after);
            new EventRangeReader(snapshot, new RevisionRange(after, upTo, null)).read(wanted, names, each);
            return snapshot.extent();
        });
    }

    @Override
    public void listStory(long after, long upTo, KeyFilter wanted, Consumer<ListedEvent> each) {
        reading(snapshot -> {
            index(snapshot).requireChangesAfter(after);
            new EventRangeReader(snapshot, new RevisionRange(after, upTo, null)).list(wanted, names, each);
            return snapshot.extent();
        });
    }

    @Override
    public void storiesBackwards(Iterable<ResourceKey> objects, long upTo, Predicate<JournalEntry> wantsMore) {
        reading(snapshot -> {
            index(snapshot).requireState(upTo);
            for (ResourceKey object : objects) {
                ReverseEventReader.read(snapshot, object.path(), upTo, wantsMore);
            }
            return snapshot.extent();
        });
    }

    @Override
    public <T> T lookUp(Function<JournalRows, T> search) {
        return reading(snapshot -> search.apply(new SnapshotRows(snapshot)));
    }

    @Override
    public VerificationResult verify(Consumer<VerificationError> each) {
        try {
            feed.catchUp().toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ApiException refusal ? refusal : e;
        }
        ChangeFeed.Listing listing = feed.everything();
        VerificationResult own = reading(snapshot -> new Verification(snapshot, listing, each).run());
        Replicas.MemberVerdict members = replicas.compare(each);
        return own.withMembers(members.compared(), members.different());
    }

    /** A checksum of all objects at a revision. It leaves out the content of Secrets, which members erase at different times. */
    public long digest(long revision) {
        return reading(snapshot -> {
            index(snapshot).requireState(revision);
            return new StateAt(snapshot, revision, Set.of()).digest();
        });
    }

    @Override
    public Optional<JournalMembers> members() {
        return replicas.members();
    }

    @Override
    public CompactionStatus compaction() {
        return reading(snapshot -> Compactor.status(snapshot, settings.retention()));
    }

    @Override
    public CompactionResult compact(long revision) {
        revisionAt(new PointInTime.Revision(revision));
        kept.requireNoneUpTo(revision);
        replicas.compact(revision);
        return compactHere(revision);
    }

    CompactionResult compactHere(long revision) {
        try {
            return compactor.compact(revision);
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    @Override
    public void backup(OutputStream target) throws IOException {
        try {
            reading(snapshot -> {
                try {
                    BackupWriter.write(snapshot, target, Instant.now());
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return snapshot.extent();
            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** For scheduled backups. */
    public BackupSource backupSource() {
        return new DatabaseBackupSource(() -> {
            replicas.catchUp();
            return reader.snapshot();
        });
    }

    /** Prepares lists of the past in the background, until it is closed. */
    public NameIndexer indexer() {
        return new NameIndexer(names, reader, feed::head);
    }

    /** Converts the rows of Secrets, from the next start of this node on. */
    public SecretSweeper sweeper() {
        return new SecretSweeper(this::sweep, kept.times().secrets());
    }

    private SecretSweep sweep() {
        return new SecretSweep(database, reader, cipher, secretTimes.forSweep());
    }

    @Override
    public KeptContent kept() {
        return kept;
    }

    @Override
    public JournalSpaceMonitor space() {
        return room;
    }

    @Override
    public Map<String, byte[]> secretKeys() {
        return cipher.export();
    }

    @Override
    public long rotateSecretKey() {
        try (Connection connection = database.dedicated()) {
            replicas.rotateKey(cipher);
            Sql.execute(connection, "NOTIFY " + RevisionListener.KEYS);
            return sweep().run();
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    /** Replaces the key for Secrets if the key of a replaced CA decrypts it. Blocks. */
    public void renewSecretKey() {
        try {
            replicas.catchUp();
            if (cipher.needsNewKey()) {
                rotateSecretKey();
            }
            cipher.reload();
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    /** Encrypts the Secrets in all databases with the newest key. Blocks, and returns the number of rewritten rows. */
    public long encryptSecrets() {
        replicas.catchUp();
        return encryptOwnSecrets() + replicas.encryptSecretsOfOthers();
    }

    /** The same for this node's database alone. */
    public long encryptOwnSecrets() {
        try {
            cipher.reload();
            return sweep().run();
        } catch (SQLException e) {
            throw ApiException.unavailable(Failures.text(e), RETRY_AFTER_SECONDS);
        }
    }

    private <T> T reading(Reading<T> reading) {
        replicas.catchUp();
        readers.enter();
        if (settings.yieldsToWrites()) {
            LockSupport.parkNanos(pace.pause(System.nanoTime()));
        }
        long began = System.nanoTime();
        long head = feed.head();
        try (Snapshot snapshot = reader.snapshot()) {
            return reading.run(snapshot);
        } catch (SQLException e) {
            throw unavailable(e);
        } finally {
            pace.ran(began, System.nanoTime(), feed.head() - head);
            readers.leave();
        }
    }

    /** Runs a read of a few rows, which is not throttled in favour of writes. */
    private <T> T glance(Reading<T> reading) {
        replicas.catchUp();
        readers.enter();
        try (Snapshot snapshot = Snapshot.borrow(database, cipher)) {
            return reading.run(snapshot);
        } catch (SQLException e) {
            throw unavailable(e);
        } finally {
            readers.leave();
        }
    }

    static ApiException unavailable(SQLException e) {
        return ApiException.unavailable("the database does not answer: " + Failures.text(e), RETRY_AFTER_SECONDS);
    }
}
