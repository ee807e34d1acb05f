package dev.troupe.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.support.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of names that a node reads at its start, with any type of write to the journal. */
class ITLiveObjects {
    private static final int NAMES = 12;
    private static final int BATCHES = 60;

    static long[] seeds() {
        return new Random(Long.getLong("troupe.random.seed", 1)).longs(3).toArray();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void holdsTheNamesWhoseLastRowIsNoDeletion(long seed) throws SQLException {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(5), 1)) {
            database.migrate(Duration.ofSeconds(20));
        }
        Random random = new Random(seed);
        TreeSet<String> live = new TreeSet<>();
        Map<String, Integer> numbers = new HashMap<>();
        try (Connection connection = TestDatabase.connect(address);
                Statement statement = connection.createStatement()) {
            long revision = 0;
            for (int batch = 0; batch < BATCHES; batch++) {
                StringBuilder rows = new StringBuilder();
                for (int row = random.nextInt(6); row >= 0; row--) {
                    String name = "configmaps/default/" + random.nextInt(NAMES);
                    boolean deletes = !live.add(name) && random.nextBoolean();
                    if (deletes) {
                        live.remove(name);
                    }
                    revision++;
                    rows.append(rows.isEmpty() ? "" : ", ")
                            .append("(%d, '%s', %d, '', %d, '1', '%s')"
                                    .formatted(
                                            revision,
                                            name,
                                            numbers.merge(name, 1, Integer::sum),
                                            EntrySerializer.IDENTIFIER,
                                            deletes ? "D" : "U"));
                }
                statement.execute("INSERT INTO event_journal (ordering, persistence_id, sequence_number, writer,"
                        + " event_ser_id, event_ser_manifest, event_payload) VALUES " + rows);
                assertThat(names(statement)).isEqualTo(live);
            }
            statement.execute("DELETE FROM live_object");
            statement.execute("SELECT troupe_find_live_objects()");
            assertThat(names(statement)).as("found again").isEqualTo(live);
            statement.execute("TRUNCATE event_journal CASCADE");
            assertThat(names(statement)).isEmpty();
        }
    }

    private static TreeSet<String> names(Statement statement) throws SQLException {
        TreeSet<String> names = new TreeSet<>();
        try (ResultSet result = statement.executeQuery("SELECT persistence_id FROM live_object")) {
            while (result.next()) {
                names.add(result.getString(1));
            }
        }
        return names;
    }
}
