package dev.troupe.persistence.plugin;

import dev.troupe.persistence.Persistence;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.journal.Recovery;
import dev.troupe.persistence.journal.StoredEvent;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.ObjectState;
import dev.troupe.protocol.object.StoredObject;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * Pekko's snapshot store, {@code troupe.snapshot-store}. It stores nothing: an entity's last row contains its whole
 * state, so the {@link ObjectState} of that row, which is in memory, serves as the snapshot.
 * Other persistent actors have no snapshots here and replay their events.
 */
public sealed class LastEntryStore extends SnapshotStore {
    private final Persistence persistence = Persistence.get(context().system());

    /** {@code troupe.object-store}, for the entities of objects. Only their names can be forgotten. */
    public static final class OfObjects extends LastEntryStore {
        @Override
        CompletionStage<Optional<CommittedRow>> lastRow(Recovery recovery, String persistenceId) {
            return recovery.objectRow(persistenceId);
        }
    }

    CompletionStage<Optional<CommittedRow>> lastRow(Recovery recovery, String persistenceId) {
        return recovery.snapshotRow(persistenceId);
    }

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        CompletionStage<Optional<SelectedSnapshot>> found = lastRow(persistence.recovery(), persistenceId)
                .thenCompose(row -> {
                    if (row.isEmpty() || row.get().type() == null) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    return row.get().sequenceNumber() <= criteria.maxSequenceNr()
                            ? CompletableFuture.completedFuture(snapshot(row.get()))
                            : older(persistenceId, criteria);
                });
        return FutureConverters.asScala(found);
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        return FutureConverters.asScala(CompletableFuture.failedFuture(
                new UnsupportedOperationException("an entity's last entry is its snapshot")));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return done();
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return done();
    }

    private static Optional<SelectedSnapshot> snapshot(CommittedRow row) {
        ChangeType type = row.type();
        if (type == null) {
            return Optional.empty();
        }
        StoredObject object = row.object();
        return Optional.of(SelectedSnapshot.create(
                new SnapshotMetadata(row.persistenceId(), row.sequenceNumber(), 0L),
                object == null || type == ChangeType.DELETED ? ObjectState.ABSENT : ObjectState.of(object)));
    }

    /** A recovery to an earlier point, which only tools request. */
    private CompletionStage<Optional<SelectedSnapshot>> older(String id, SnapshotSelectionCriteria criteria) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        List<StoredEvent> events =
                                persistence.reader().events(id, criteria.maxSequenceNr(), criteria.maxSequenceNr(), 1);
                        return events.isEmpty()
                                ? Optional.empty()
                                : snapshot(CommittedRow.of(events.getFirst().row()));
                    } catch (SQLException e) {
                        throw new CompletionException(e);
                    }
                },
                persistence.readers());
    }

    private static Future<Void> done() {
        return FutureConverters.asScala(CompletableFuture.<@Nullable Void>completedFuture(null));
    }
}
