package dev.troupe.simulator.members;

import dev.troupe.persistence.history.BackupSource;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.history.Origin;
import dev.troupe.simulator.members.MemoryDatabase.Tables;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Objects;
import java.util.OptionalLong;

/** Reads a member's database after a barrier, and takes time for that. A file stands for the tables from which it was read. */
record ModelBackupSource(Scenario scenario, Jvm jvm) implements BackupSource {
    private Tables snapshot() throws IOException {
        if (jvm.clock.result(jvm.group().barrier()).isEmpty() || hasLostRows()) {
            throw new IOException(Shipping.UNAVAILABLE);
        }
        Tables tables = jvm.database.tables();
        jvm.clock.park(jvm.random.nextLong(scenario.limits.step()));
        return tables;
    }

    /** PostgreSQL takes no connections while it recovers from a crash, and the JVM ends meanwhile. */
    private boolean hasLostRows() {
        return jvm.database.tables().head() < jvm.group().state().head();
    }

    private static boolean continues(Tables tables, long revision) {
        return Objects.requireNonNull(tables.position()).state().compacted() <= revision
                && revision <= tables.head()
                && Era.start(revision) == Era.start(tables.head());
    }

    @Override
    public long writeAll(OutputStream target, Instant now) throws IOException {
        Tables tables = snapshot();
        target.write(scenario.asBytes(tables));
        return tables.head();
    }

    @Override
    public OptionalLong writeChanges(long after, OutputStream target, Instant now) throws IOException {
        Tables tables = snapshot();
        target.write(scenario.asBytes(tables));
        return continues(tables, after) ? OptionalLong.of(tables.head()) : OptionalLong.empty();
    }

    @Override
    public boolean continuesFrom(long revision, Instant writtenBy) throws IOException {
        return continues(snapshot(), revision);
    }

    @Override
    public Origin origin(InputStream backup, boolean whole) throws IOException {
        long revision = scenario.tables(backup.readAllBytes()).head();
        return () -> {
            long head = snapshot().head();
            return Era.start(revision) == Era.start(head) && revision > head;
        };
    }
}
