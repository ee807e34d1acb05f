package dev.troupe.persistence.history;

import dev.troupe.api.Failures;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.protocol.journal.ChangeType;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link SecretSweep} of all Secrets at the start, and one of deleted Secrets after this node has committed their
 * deletion.
 */
public final class SecretSweeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SecretSweeper.class);

    /** Several deletions share a sweep. */
    private static final long DELAY_MILLIS = 200;

    private static final long RETRY_SECONDS = 60;

    private final Supplier<SecretSweep> sweeps;
    private final Set<String> deleted = new HashSet<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("troupe-secrets").factory());

    SecretSweeper(Supplier<SecretSweep> sweeps) {
        this.sweeps = sweeps;
        thread.execute(this::sweepAll);
    }

    private void sweepAll() {
        try {
            long converted = sweeps.get().run();
            if (converted > 0) {
                LOG.info("encrypted Secrets, or removed the contents of deleted ones: {} rows", converted);
            }
        } catch (SQLException | RuntimeException e) {
            retry(e);
        }
    }

    /** Another node has added a key. */
    public synchronized void keyChanged() {
        if (!thread.isShutdown()) {
            thread.execute(this::sweepAll);
        }
    }

    /** Whether a row is the deletion of a Secret. */
    public static boolean deletesSecret(CommittedRow row) {
        return row.type() == ChangeType.DELETED && row.persistenceId().startsWith(RowCipher.SECRETS);
    }

    /** Receives the rows that this node has stored. */
    public void committed(List<CommittedRow> rows) {
        for (CommittedRow row : rows) {
            if (deletesSecret(row)) {
                deleted(row.persistenceId());
            }
        }
    }

    private synchronized void deleted(String persistenceId) {
        if (deleted.isEmpty() && !thread.isShutdown()) {
            thread.schedule(this::sweepDeleted, DELAY_MILLIS, TimeUnit.MILLISECONDS);
        }
        deleted.add(persistenceId);
    }

    private synchronized Set<String> takeDeleted() {
        Set<String> taken = Set.copyOf(deleted);
        deleted.clear();
        return taken;
    }

    private void sweepDeleted() {
        try {
            sweeps.get().run(takeDeleted());
        } catch (SQLException | RuntimeException e) {
            retry(e);
        }
    }

    private void retry(Exception e) {
        if (!thread.isShutdown()) {
            LOG.warn(
                    "cannot encrypt Secrets in the database or remove the contents of deleted ones, retrying: {}",
                    Failures.text(e));
            thread.schedule(this::sweepAll, RETRY_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Override
    public synchronized void close() {
        thread.shutdownNow();
    }
}
