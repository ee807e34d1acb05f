package dev.troupe.resource;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/** A journal in memory that fails on request, with its plugins for the actor system that has {@link #config}. */
final class FailingJournal implements EntityJournal {
    private static final Map<String, FailingJournal> BY_ID = new ConcurrentHashMap<>();
    private static final Last NONE = new Last(0, ObjectState.ABSENT);

    final AtomicBoolean failNextWrite = new AtomicBoolean();
    final AtomicBoolean failNextRead = new AtomicBoolean();

    /** Whether it takes every name for a new one. */
    final AtomicBoolean assumesNew = new AtomicBoolean();

    /** Ends each successful write. */
    volatile CompletableFuture<Void> acknowledgement = CompletableFuture.completedFuture(null);

    volatile @Nullable RuntimeException outage;

    private final Map<String, Last> last = new ConcurrentHashMap<>();
    private final Set<String> assumed = ConcurrentHashMap.newKeySet();
    private final AtomicLong revision = new AtomicLong();

    private record Last(long number, ObjectState state) {}

    Config config() {
        String id = UUID.randomUUID().toString();
        BY_ID.put(id, this);
        return ConfigFactory.parseMap(Map.of(
                JOURNAL_PLUGIN + ".class",
                Journal.class.getName(),
                JOURNAL_PLUGIN + ".id",
                id,
                SNAPSHOT_PLUGIN + ".class",
                Snapshots.class.getName(),
                SNAPSHOT_PLUGIN + ".id",
                id));
    }

    long entries(String path) {
        return last.getOrDefault(path, NONE).number();
    }

    @Override
    public boolean assumeNew(String path) {
        return assumesNew.get() && assumed.add(path);
    }

    @Override
    public @Nullable RuntimeException outage() {
        return outage;
    }

    private CompletionStage<Void> append(PersistentRepr event) {
        if (event.sequenceNr() != entries(event.persistenceId()) + 1) {
            return CompletableFuture.failedFuture(new StaleNumber());
        }
        if (failNextWrite.getAndSet(false)) {
            return CompletableFuture.failedFuture(new IOException("the test wants it"));
        }
        JournalEntry entry = (JournalEntry) event.payload();
        entry.committedAt(revision.incrementAndGet());
        last.put(event.persistenceId(), new Last(event.sequenceNr(), entry.state()));
        return acknowledgement;
    }

    private Future<Optional<SelectedSnapshot>> snapshot(String path) {
        if (assumed.remove(path)) {
            return Future.successful(Optional.empty());
        }
        Last found = last.getOrDefault(path, NONE);
        return failNextRead.getAndSet(false)
                ? Futures.failed(new IOException("the test wants it"))
                : Future.successful(Optional.of(
                        SelectedSnapshot.create(new SnapshotMetadata(path, found.number(), 0L), found.state())));
    }

    private static FailingJournal of(Config plugin) {
        return Objects.requireNonNull(BY_ID.get(plugin.getString("id")));
    }

    private static <T> Future<T> unused() {
        return Futures.failed(new UnsupportedOperationException("entities never ask for this"));
    }

    public static final class Journal extends AsyncWriteJournal {
        private final FailingJournal journal;

        public Journal(Config config) {
            this.journal = of(config);
        }

        @Override
        public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
            return FutureConverters.asScala(
                    journal.append(writes.iterator().next().payload().head())
                            .thenApply(_ -> List.of(Optional.empty())));
        }

        @Override
        public Future<Long> doAsyncReadHighestSequenceNr(String path, long snapshot) {
            return Future.successful(snapshot);
        }

        @Override
        public Future<Void> doAsyncReplayMessages(
                String path, long from, long to, long max, Consumer<PersistentRepr> replay) {
            return unused();
        }

        @Override
        public Future<Void> doAsyncDeleteMessagesTo(String path, long to) {
            return unused();
        }
    }

    public static final class Snapshots extends SnapshotStore {
        private final FailingJournal journal;

        public Snapshots(Config config) {
            this.journal = of(config);
        }

        @Override
        public Future<Optional<SelectedSnapshot>> doLoadAsync(String path, SnapshotSelectionCriteria criteria) {
            return journal.snapshot(path);
        }

        @Override
        public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
            return unused();
        }

        @Override
        public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
            return unused();
        }

        @Override
        public Future<Void> doDeleteAsync(String path, SnapshotSelectionCriteria criteria) {
            return unused();
        }
    }

    private static final class StaleNumber extends RuntimeException implements Outdated {
        private static final long serialVersionUID = 1L;
    }
}
