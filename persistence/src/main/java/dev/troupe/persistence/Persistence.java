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
import dev.troupe.persistence.history.BackupSource;
import dev.troupe.persistence.history.CompactionTimer;
import dev.troupe.persistence.history.Forgetting;
import dev.troupe.persistence.history.JournalHistory;
import dev.troupe.persistence.history.NameIndexer;
import dev.troupe.persistence.history.ObjectEventReader;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.history.SecretSweeper;
import dev.troupe.persistence.history.SequenceRepair;
import dev.troupe.persistence.journal.BatchStore;
import dev.troupe.persistence.journal.CommitListener;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.DirectStore;
import dev.troupe.persistence.journal.ForgottenNames;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.LatestEntries;
import dev.troupe.persistence.journal.NameReader;
import dev.troupe.persistence.journal.Recovery;
import dev.troupe.persistence.journal.RollbackDetector;
import dev.troupe.persistence.membership.ClusterFoundingLock;
import dev.troupe.persistence.membership.MemberDirectory;
import dev.troupe.persistence.plugin.JournalHints;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.JournalParts;
import dev.troupe.persistence.replication.MemberDisks;
import dev.troupe.persistence.replication.MemberMachine;
import dev.troupe.persistence.replication.NodeExit;
import dev.troupe.persistence.replication.Replication;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.journal.EntityJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    /** Null for an external database. */
    private final @Nullable Replication replication;

    private final NodeExit exit;
    private final ThreadPoolExecutor readers;
    private final RowCipher cipher;
    private final JournalReader reader;
    private final LatestEntries lastRows = new LatestEntries();
    private final JournalFeed feed;
    private final RevisionListener heads;
    private final JournalWriter writer;
    private final Recovery recovery;
    private final EntityJournal journal;
    private final JournalHistory history;
    private final CompactionTimer compaction;
    private final ForgottenNames forgotten;
    private final Forgetting forgetting;
    private final SecretSweeper secrets;
    private final NameIndexer indexer;

    private Persistence(ActorSystem<?> system, PersistenceSettings settings, @Nullable EmbeddedPostgres embedded)
            throws IOException, SQLException {
        this.exit = new NodeExit(system);
        this.embedded = embedded;
        this.database = new Database(address(settings, embedded), settings.connectTimeout(), settings.connections());
        database.starting(true);
        if (embedded == null) {
            database.migrate(settings.startTimeout());
        } else {
            database.migrateEmbedded(settings.startTimeout());
        }
        this.replication = settings.isEmbedded()
                ? new Replication(MemberMachine.of(
                        ReplicationSettings.from(system.settings().config()), database))
                : null;
        boolean member = replication != null && replication.startsAsMember();
        this.readers = readers(settings.connections());
        this.cipher = cipher(database, settings, member);
        this.reader = new JournalReader(database, cipher);
        new SequenceRepair(database, reader, cipher).run();
        RollbackDetector continuity = new RollbackDetector(reader, era -> restart(system, era, member));
        this.forgotten = new ForgottenNames(database, readers, exit::restart);
        this.feed = new JournalFeed(reader, lastRows, continuity, forgotten, settings.feed(), readers);
        feed.start(settings.loadRows());
        this.heads = new RevisionListener(database, feed, cipher, continuity);
        FeedPeers peers = new FeedPeers(system, feed, settings.feed().pushMaxBytes());
        CommitListener direct = (rows, stored) -> {
            committed(rows);
            peers.push(stored);
        };
        this.writer = new JournalWriter(new DirectStore(database, cipher, continuity, direct), settings.maxBatchRows());
        this.recovery = new Recovery(
                lastRows,
                feed::catchUp,
                () -> heads.connected() || database.outage().lasts(),
                new NameReader(reader::lastRows, lastRows, readers),
                forgotten,
                feed::head);
        this.history = new JournalHistory(
                new ObjectEventReader(system, cipher),
                database,
                reader,
                cipher,
                feed,
                settings.history(),
                settings.keep(),
                writer,
                settings.disk(database, system.settings().config()));
        this.journal = new JournalHints(recovery, writer, history.space().gate(), feed);
        this.secrets = history.sweeper();
        this.forgetting = new Forgetting(
                database, forgotten, this::forget, settings.history().batchRows());
        this.indexer = history.indexer();
        this.compaction = new CompactionTimer(history, forgetting, settings.history());
        if (replication != null && member) {
            writer.continueWith(() -> use(replication.resume(replication.host(parts()))));
        }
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
        EmbeddedPostgres embedded = null;
        try {
            embedded = settings.isEmbedded() ? EmbeddedPostgres.start(settings.embedded()) : null;
            Persistence persistence = new Persistence(system, settings, embedded);
            CoordinatedShutdown.get(system)
                    .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "troupe-persistence", () -> {
                        persistence.close();
                        return CompletableFuture.completedFuture(Done.getInstance());
                    });
            return persistence;
        } catch (IOException | SQLException e) {
            if (embedded != null) {
                embedded.close();
            }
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

    /** Returns what a StorageVersionMigration of Secrets does. */
    public SecretEncryption secretEncryption() {
        return () -> CompletableFuture.supplyAsync(history::encryptSecrets, Thread::startVirtualThread);
    }

    /** Replaces the key for Secrets if the key of a replaced CA decrypts it. Blocks. */
    public void renewSecretKey() {
        history.renewSecretKey();
    }

    /** Returns the source from which scheduled backups read. */
    public BackupSource backupSource() {
        return history.backupSource();
    }

    /** Whether the database answers; blocks at most for the connect timeout. For readiness checks. */
    public boolean databaseReachable() {
        return database.reachable();
    }

    /** The journal, for the entities of this node. */
    public EntityJournal journal() {
        return journal;
    }

    /** Returns the journal's writer, for the journal plugin. */
    public JournalWriter writer() {
        return writer;
    }

    /** Returns the journal's reader, for the plugins. */
    public JournalReader reader() {
        return reader;
    }

    /** Returns what the plugins use to recover persistent actors. */
    public Recovery recovery() {
        return recovery;
    }

    /** Returns the database, which gives the plugins connections for data outside the journal. */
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

    /** The members that replicate the journal; empty while this node writes to a database directly. */
    public Optional<JournalGroup> group() {
        return replication == null ? Optional.empty() : replication.group();
    }

    /**
     * Opens the journal in this node's embedded database to other control nodes, unless it is open. Writes wait
     * meanwhile, for about a second.
     *
     * @param uid the uid of this node's actor system
     */
    public synchronized JournalGroup replicate(long uid) throws IOException, SQLException {
        Replication own = Objects.requireNonNull(replication, "an external database is not replicated");
        if (own.group().isEmpty()) {
            writer.continueWith(() -> use(own.found(own.host(parts()), uid)));
        }
        return own.group().orElseThrow();
    }

    private JournalParts parts() {
        return new JournalParts(database, cipher, this::committed, history, compaction, forgotten, secrets, exit);
    }

    private BatchStore use(JournalGroup group) {
        feed.catchUpBy(group::barrier);
        recovery.alwaysCatchUp();
        history.replicate(group);
        history.space().replicate(new MemberDisks(group, history.space()));
        return group.store();
    }

    /** For the journal plugin: deletes the events of a persistent actor up to a sequence number. Blocks. */
    public void deleteEvents(String persistenceId, long to) throws SQLException {
        JournalGroup group = group().orElse(null);
        if (group != null) {
            group.decide(new LogCommand.DeleteEvents(persistenceId, to));
            return;
        }
        try (Connection connection = database.pooled()) {
            JournalReader.deleteEvents(connection, persistenceId, to);
        }
    }

    /** Removes what compaction leaves of deleted objects. A timer runs it. */
    public Forgetting forgetting() {
        return forgetting;
    }

    /** Synchronized with {@link #replicate}: a member's database changes only through the log. */
    private synchronized void forget(long revision) throws SQLException {
        JournalGroup group = group().orElse(null);
        if (group != null) {
            group.decide(new LogCommand.Forget(revision));
            return;
        }
        try (Connection connection = database.pooled()) {
            ForgottenNames.advance(connection, revision);
        }
    }

    /** Returns the executor for the plugins' blocking reads, which runs at most one for each connection. */
    public ThreadPoolExecutor readers() {
        return readers;
    }

    private void committed(List<CommittedRow> rows) {
        rows.forEach(lastRows::apply);
        feed.committedHere(rows);
        secrets.committed(rows);
    }

    /** Ends as a node that was removed from its cluster, so that its supervisor starts it again. */
    private void restart(ActorSystem<?> system, long era, boolean member) throws SQLException {
        if (member || group().isPresent()) {
            exit.restart("its database has lost the last entries of the log, and must apply them again");
            return;
        }
        Restoration.endEra(database, era);
        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.clusterDowningReason());
    }

    private void close() {
        database.outage().ending();
        compaction.close();
        history.space().close();
        indexer.close();
        secrets.close();
        writer.close();
        try {
            if (replication != null) {
                replication.close();
            }
            feed.close();
            readers.shutdown();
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

    private static RowCipher cipher(Database database, PersistenceSettings settings, boolean member)
            throws IOException, SQLException {
        return settings.secretsKeyFile().isEmpty()
                ? RowCipher.NONE
                : RowCipher.open(database, KeyEncryptionKey.read(Path.of(settings.secretsKeyFile())), !member);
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
