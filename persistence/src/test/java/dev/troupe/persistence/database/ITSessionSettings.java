package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.journal.JournalEntry;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database whose administrator has chosen other defaults. */
class ITSessionSettings {
    private final DatabaseAddress address = TestDatabase.create();

    private void setDefault(String name, String value) throws SQLException {
        try (Connection connection = TestDatabase.connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER ROLE CURRENT_USER SET " + name + " = '" + value + "'");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "synchronous_commit, off, on",
        "synchronous_commit, remote_apply, remote_apply",
        "default_transaction_isolation, serializable, read committed",
        "tcp_keepalives_idle, 7200, 3"
    })
    void everyKindOfConnectionHasWhatTheJournalNeeds(String name, String chosen, String used) throws Exception {
        setDefault(name, chosen);
        try (Database database = new Database(() -> address, Duration.ofSeconds(20), 1)) {
            List<Callable<Connection>> kinds =
                    List.of(database::pooled, database::dedicated, database::lasting, database::patient);
            for (Callable<Connection> kind : kinds) {
                try (Connection connection = kind.call();
                        Statement statement = connection.createStatement();
                        ResultSet result = statement.executeQuery("SHOW " + name)) {
                    result.next();
                    assertThat(result.getString(1)).isEqualTo(used);
                }
            }
        }
    }

    /** With the snapshot of its first statement, a writer that has waited for the lock would number from an old head. */
    @Test
    void twoNodesWriteAtOnceWhereRepeatableReadIsTheDefault() throws SQLException {
        setDefault("default_transaction_isolation", "repeatable read");
        try (TestNode one = new TestNode(TestSystem.local(address));
                TestNode other = new TestNode(TestSystem.local(address))) {
            for (int i = 0; i < 50; i++) {
                var first = one.append(entry("one-" + i), 1);
                var second = other.append(entry("other-" + i), 1);
                assertThat(first).succeedsWithin(Duration.ofMinutes(1));
                assertThat(second).succeedsWithin(Duration.ofMinutes(1));
            }
        }
    }

    private static JournalEntry entry(String name) {
        return Entries.creation(new ResourceKey("configmaps", "default", name), "v");
    }
}
