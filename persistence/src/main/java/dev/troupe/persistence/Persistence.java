package dev.troupe.persistence;

import dev.troupe.api.Failures;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.persistence.database.ServerProof;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.feed.FeedPeers;
import dev.troupe.persistence.feed.JournalFeed;
import dev.troupe.persistence.feed.RevisionListener;
import dev.troupe.persistence.history.CompactionTimer;
import dev.troupe.persistence.history.JournalHistory;
import dev.troupe.persistence.history.ObjectStories;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.history.SecretSweeper;
import dev.troupe.persistence.history.SequenceRepair;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.Continuity;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.LatestEntries;
import dev.troupe.persistence.journal.NameReader;
import dev.troupe.persistence.journal.Recovery;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.membership.ClusterFoundingLock;
import dev.troupe.persistence.membership.MemberDirectory;
import dev.troupe.persistence.plugin.JournalHints;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.journal.EntityJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ClassicActorSystemProvider;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.typed.ActorSystem;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The persistence of one node: the database, the journal's writer, and the change feed. It stops with the actor system,
 * after everything else.
 */
public final class Persistence implements Extension {
    private static final Logger LOG = LoggerFactory.getLogger(Persistence.class);
    private static final long IDLE_READER_SECONDS = 10;

    private final @Nullable EmbeddedPostgres embedded;
    private final Database database;
    private final ThreadPoolExecutor readers;
    private final RowCipher cipher;
    private final JournalReader reader;
    private final JournalFeed feed;
    private final RevisionListener heads;
    private final FeedPeers peers;
    private final JournalWriter writer;
    private final Recovery recovery;
    private final EntityJournal journal;
    private final JournalHistory history;
    private final CompactionTimer compaction;
    private final SecretSweeper secrets;

    private Persistence(ActorSystem<?> system, PersistenceSettings settings) throws IOException, SQLException {
        this.embedded = settings.isEmbedded() ? EmbeddedPostgres.start(settings.embedded()) : null;
        this.database = new Database(address(settings, embedded), settings.connectTimeout(), settings.connections());
        database.starting(true);
        database.migrate(settings.startTimeout());
        this.readers = readers(settings.connections());
        this.cipher = cipher(database, settings);
        this.reader = new JournalReader(database, cipher);
        new SequenceRepair(database, reader, cipher).run();
        LatestEntries lastRows = new LatestEntries();
        Continuity continuity = new Continuity(reader, era -> restart(system, era));
        this.feed = new JournalFeed(reader, lastRows, continuity, settings.feed(), readers);
        feed.start(settings.loadRows());
        this.heads = new RevisionListener(database, feed, cipher, continuity);
        this.peers = new FeedPeers(system, feed, settings.feed().pushMaxBytes());
        this.writer = new JournalWriter(
                database,
                cipher,
                continuity,
                settings.maxBatchRows(),
                (rows, stored) -> committed(lastRows, rows, stored));
        this.recovery = new Recovery(
                lastRows,
                feed::catchUp,
                () -> heads.connected() || database.outage().lasts(),
                new NameReader(reader, lastRows, readers));
        this.journal = new JournalHints(recovery, writer);
        this.history = new JournalHistory(
                new ObjectStories(system, cipher), database, reader, cipher, feed, settings.history(), writer::waiting);
        this.secrets = history.sweeper();
        this.compaction = new CompactionTimer(history, settings.history().compactEvery());
        database.starting(false);
    }

    /**
     * The instance of this actor system. The first call creates it from the system's configuration: it starts the
     * embedded database if configured, migrates the schema and loads the feed; it blocks meanwhile.
     *
     * @throws IllegalStateException if the database cannot be started or does not answer in time
     */
    public static Persistence get(ClassicActorSystemProvider system) {
        return system.classicSystem().registerExtension(PersistenceId.INSTANCE);
    }

    static Persistence create(ActorSystem<?> system, PersistenceSettings settings) {
        try {
            Persistence persistence = new Persistence(system, settings);
            CoordinatedShutdown.get(system)
                    .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "troupe-persistence", () -> {
                        persistence.close();
                        return CompletableFuture.completedFuture(Done.getInstance());
                    });
            return persistence;
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("cannot start persistence: " + Failures.text(e), e);
        }
    }

    /** This node's view of the cluster. */
    public ChangeFeed feed() {
        return feed;
    }

    /** The cluster's history in the journal. */
    public ClusterHistory history() {
        return history;
    }

    /** Whether the database answers; blocks at most for the connect timeout. For readiness checks. */
    public boolean databaseReachable() {
        return database.reachable();
    }

    /** The journal, for the entities of this node. */
    public EntityJournal journal() {
        return journal;
    }

    /** For the journal plugin. */
    public JournalWriter writer() {
        return writer;
    }

    /** For the plugins. */
    public JournalReader reader() {
        return reader;
    }

    /** For the plugins. */
    public Recovery recovery() {
        return recovery;
    }

    /** For the plugins: connections for data outside the journal. */
    public Database database() {
        return database;
    }

    /** The directory through which nodes on this database find each other. */
    public MemberDirectory memberDirectory() {
        return new MemberDirectory(database);
    }

    /**
     * The lock that members hold; this call does not acquire it.
     *
     * @param superseded runs if another cluster has replaced this node's cluster on this database
     */
    public ClusterFoundingLock membership(Runnable superseded) {
        return new ClusterFoundingLock(database, superseded);
    }

    /** For the plugins: runs blocking reads, at most one per connection. */
    public ThreadPoolExecutor readers() {
        return readers;
    }

    private void committed(LatestEntries lastRows, List<CommittedRow> rows, Supplier<List<Row>> stored) {
        rows.forEach(lastRows::apply);
        feed.committedHere(rows);
        peers.push(stored);
        secrets.committed(rows);
    }

    /** Ends as a node that was removed from its cluster, so that its supervisor starts it again. */
    private void restart(ActorSystem<?> system, long era) throws SQLException {
        Restoration.endEra(database, era);
        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
    }

    private void close() {
        database.outage().ending();
        compaction.close();
        secrets.close();
        writer.close();
        feed.close();
        readers.shutdown();
        try {
            heads.close();
            database.close();
            if (embedded != null) {
                embedded.stop();
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RowCipher cipher(Database database, PersistenceSettings settings) throws IOException, SQLException {
        return settings.secretsKeyFile().isEmpty()
                ? RowCipher.NONE
                : RowCipher.open(database, KeyEncryptionKey.read(Path.of(settings.secretsKeyFile())));
    }

    private static Supplier<DatabaseAddress> address(
            PersistenceSettings settings, @Nullable EmbeddedPostgres embedded) {
        if (embedded != null) {
            return embedded::address;
        }
        DatabaseAddress fixed = new DatabaseAddress(settings.database(), settings.user(), settings.password());
        if (!ServerProof.isAskedFor(settings.database())) {
            LOG.warn(
                    "the connection to the database at {} does not verify the server: an attacker in the network can"
                            + " read and change everything, Secrets too. Add sslmode=verify-full and sslrootcert=FILE to the URL in"
                            + " troupe.persistence.database",
                    fixed);
        }
        return () -> fixed;
    }

    private static ThreadPoolExecutor readers(int threads) {
        ThreadPoolExecutor readers = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_READER_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("troupe-reader-", 0).factory(),
                new ThreadPoolExecutor.DiscardPolicy()); // only after it has terminated
        readers.allowCoreThreadTimeOut(true);
        return readers;
    }
}
