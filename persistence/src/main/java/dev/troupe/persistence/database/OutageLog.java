package dev.troupe.persistence.database;

import dev.troupe.api.Failures;
import dev.troupe.protocol.log.FailureLog;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each outage of the database with its first cause, and its end, however many components notice it. */
public final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "database");
    private static final long NONE = 0;

    private final AtomicLong since = new AtomicLong(NONE);
    private volatile boolean ending;
    private String firstCause = "";

    /** A component could not reach the database. */
    public synchronized void noticed(Throwable why) {
        if (ending) {
            return;
        }
        if (since.compareAndSet(NONE, System.nanoTime() | 1)) {
            firstCause = Failures.text(why) + "; writes fail until it answers, reads come from memory";
        }
        FAILURES.warn("reach", "the database", firstCause);
    }

    /** A component reached the database. */
    public void over() {
        long began = since.get();
        if (began != NONE && since.compareAndSet(began, NONE)) {
            LOG.info("the database answers again, after {}", Duration.ofNanos(System.nanoTime() - began));
        }
    }

    /** This node shuts down: do not log broken connections any more. */
    public void ending() {
        ending = true;
    }

    public boolean lasts() {
        return since.get() != NONE;
    }
}
