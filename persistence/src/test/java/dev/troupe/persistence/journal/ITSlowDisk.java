package dev.troupe.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.RevisionRange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * A journal whose history takes longer to read than a query may take: the server waits for two milliseconds at each row
 * that it reads, and a query without data for two seconds fails.
 */
class ITSlowDisk {
    private static final int ROWS = 1_200;
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "busy");
    private static final String SLOW = """
            CREATE FUNCTION slow() RETURNS boolean LANGUAGE plpgsql COST 1 AS
              'BEGIN PERFORM pg_sleep(0.001); RETURN true; END';
            CREATE POLICY slow ON event_journal USING (slow()) WITH CHECK (true);
            ALTER TABLE event_journal ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY""";

    private final DatabaseAddress database = TestDatabase.create();

    private TestNode start(DatabaseAddress address) {
        return new TestNode(
                ConfigFactory.parseString("troupe.persistence.load-rows = 10").withFallback(TestSystem.local(address)));
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = TestDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private DatabaseAddress impatient() {
        return new DatabaseAddress(database.jdbcUrl() + "?socketTimeout=2", database.user(), database.password());
    }

    /** Two objects, one of which changes often. */
    private void fill() throws SQLException {
        try (TestNode node = start(database)) {
            node.put(new ResourceKey("configmaps", "default", "quiet"), "v");
            node.put(KEY, "v");
            node.put(KEY, "w");
        }
        execute("INSERT INTO event_journal (ordering, persistence_id, sequence_number, writer, write_timestamp,"
                + " adapter_manifest, event_ser_id, event_ser_manifest, event_payload)"
                + " SELECT ordering + n, persistence_id, sequence_number + n, writer, write_timestamp, adapter_manifest,"
                + " event_ser_id, event_ser_manifest, event_payload FROM event_journal, generate_series(1, " + ROWS
                + ") n WHERE ordering = 3");
        execute("ANALYZE event_journal");
        execute(SLOW);
    }

    @Test
    void aNodeStartsAndTellsHistoryHoweverLongThatTakes() throws SQLException, IOException {
        fill();
        try (TestNode node = start(impatient())) {
            assertThat(node.feed().head()).isEqualTo(ROWS + 3);
            assertThat(node.get(KEY).revision()).isEqualTo(ROWS + 3);
            assertThat(node.put(KEY, "new").sequenceNumber()).isEqualTo(ROWS + 3);

            ClusterHistory history = node.persistence().history();
            AtomicInteger told = new AtomicInteger();
            history.story(
                    new RevisionRange(RevisionRange.FROM_THE_BEGINNING, ROWS + 4, null),
                    entry -> told.incrementAndGet());
            assertThat(told).hasValue(ROWS + 4);
            told.set(0);
            history.state(3, object -> told.addAndGet((int) object.revision()));
            assertThat(told).hasValue(1 + 3);
            assertThat(history.verify(difference -> {}).rows()).isEqualTo(ROWS + 4);
            history.backup(new ByteArrayOutputStream());
            assertThat(history.compact(ROWS / 4).deleted()).isEqualTo(ROWS / 4 - 2);
        }
    }

    @Test
    void aQueryThatTakesTooLongIsNamedAndNotWhatFollowsFromIt() throws SQLException {
        fill();
        try (Database impatient = new Database(this::impatient, Duration.ofSeconds(5), 1)) {
            assertThatThrownBy(() -> {
                        try (Snapshot snapshot = Snapshot.open(impatient, RowCipher.NONE)) {
                            snapshot.read("SELECT count(*) FROM event_journal", List.of(), row -> {});
                        }
                    })
                    .satisfies(failure -> assertThat(Failures.text(failure)).contains("Read timed out"));
        }
    }
}
