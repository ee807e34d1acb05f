package dev.troupe.persistence.plugin;

import dev.troupe.api.Failures;
import dev.troupe.persistence.Persistence;
import dev.troupe.persistence.journal.JournalException;
import dev.troupe.persistence.journal.PendingRow;
import dev.troupe.persistence.journal.Row;
import dev.troupe.persistence.journal.StoredEvent;
import dev.troupe.persistence.journal.WriteJob;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.protocol.trace.Tracing;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.dispatch.Futures;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * Pekko's journal, {@code troupe.journal}. It queues writes for the node's single writer, and answers recoveries from
 * memory. It accepts {@link JournalEntry} under the persistence id of its object, and all other events that Pekko can
 * serialize; it does not support tags.
 */
public final class TroupeJournal extends AsyncWriteJournal {
    private final Persistence persistence = Persistence.get(context().system());
    private final Serialization serialization =
            SerializationExtension.get(context().system());

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        List<PendingRow> rows = new ArrayList<>(1);
        List<Optional<Exception>> outcomes = new ArrayList<>(1);
        try {
            for (AtomicWrite write : writes) {
                outcomes.add(prepare(write, rows));
            }
            return rows.isEmpty() ? Future.successful(outcomes) : submit(new WriteJob(rows), outcomes);
        } catch (JournalException e) {
            return Futures.failed(e);
        }
    }

    private Future<Iterable<Optional<Exception>>> submit(WriteJob job, List<Optional<Exception>> outcomes) {
        persistence.recovery().writes(job);
        TraceSpan span = trace(job.rows().getFirst().event());
        persistence.writer().submit(job);
        Promise<Iterable<Optional<Exception>>> written = Promise.apply();
        var _ = job.done().whenComplete((done, failure) -> {
            if (failure == null) {
                written.success(outcomes);
            } else {
                span.failed(Failures.text(failure));
                written.failure(failure);
            }
            span.end();
        });
        return written.future();
    }

    private static TraceSpan trace(Object event) {
        if (!(event instanceof JournalEntry entry)) {
            return TraceSpan.NONE;
        }
        TraceSpan span = Tracing.below(entry.traceparent(), "journal");
        if (span != TraceSpan.NONE) {
            entry.tracedBy(span.traceparent());
        }
        return span;
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long to) {
        return reading(() -> {
            persistence.deleteEvents(persistenceId, to);
            return null;
        });
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long from, long to, long max, Consumer<PersistentRepr> replay) {
        return reading(() -> {
            for (StoredEvent event : persistence.reader().events(persistenceId, from, to, max)) {
                replay.accept(replayed(event));
            }
            return null;
        });
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
        return FutureConverters.asScala(persistence.recovery().highestSequenceNumber(persistenceId));
    }

    /** Adds the rows of a write, or returns the reason why it can never be written. */
    private Optional<Exception> prepare(AtomicWrite write, List<PendingRow> rows) {
        List<PendingRow> prepared = new ArrayList<>();
        try {
            for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
                prepared.add(prepare(event));
            }
        } catch (Exception e) {
            if (write.payload().head().payload() instanceof JournalEntry) { // a rejection would stop the entity
                throw new JournalException.Unwritable(write.persistenceId(), Failures.text(e));
            }
            return Optional.of(e);
        }
        rows.addAll(prepared);
        return Optional.empty();
    }

    private PendingRow prepare(PersistentRepr event) {
        Object payload = event.payload();
        if (payload instanceof JournalEntry entry) {
            if (!entry.key().path().equals(event.persistenceId())) {
                throw new IllegalArgumentException(
                        "an entry of " + entry.key() + " under the persistence id " + event.persistenceId());
            }
            return PendingRow.of(entry, event.sequenceNr(), event.writerUuid(), event.manifest());
        }
        if (payload instanceof Tagged) {
            throw new UnsupportedOperationException("this journal does not support tags");
        }
        Serializer serializer = serialization.findSerializerFor(payload);
        byte[] bytes = serialization.serialize(payload).get();
        return new PendingRow(
                event.persistenceId(),
                event.sequenceNr(),
                event.writerUuid(),
                event.timestamp() == 0 ? System.currentTimeMillis() : event.timestamp(),
                event.manifest(),
                serializer.identifier(),
                Serializers.manifestFor(serializer, payload),
                bytes,
                payload);
    }

    private PersistentRepr replayed(StoredEvent event) {
        Row row = event.row();
        Object payload = serialization
                .deserialize(row.payload(), row.serializerId(), row.manifest())
                .get();
        if (payload instanceof JournalEntry entry) {
            entry.committedAt(row.ordering());
        }
        return PersistentRepr.apply(
                        payload,
                        row.sequenceNumber(),
                        row.persistenceId(),
                        event.adapterManifest(),
                        false,
                        ActorRef.noSender(),
                        event.writer())
                .withTimestamp(event.writtenAtMillis());
    }

    /** A blocking read from the database. */
    @FunctionalInterface
    private interface Read {
        @Nullable
        Void run() throws SQLException;
    }

    private Future<Void> reading(Read read) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        persistence.readers().execute(() -> {
            try {
                done.complete(read.run());
            } catch (SQLException | RuntimeException e) {
                done.completeExceptionally(e);
            }
        });
        return FutureConverters.asScala(done);
    }
}
