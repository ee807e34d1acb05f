package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.execute;
import static dev.troupe.persistence.history.Journals.map;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.journal.JournalException;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** Rows that are numbered as versions before schema 8 did it. {@code ITDataOfFormat2} has some that such a version wrote. */
class ITSequenceRepair {
    private static final ResourceKey KEY = map("reused");

    private final DatabaseAddress database = TestDatabase.create();

    private TestNode start() {
        return new TestNode(TestSystem.local(database));
    }

    /** A deletion with the number 4, compacted; then a creation and an update with the numbers 1 and 2. */
    private void damage() throws SQLException {
        try (TestNode node = start()) {
            List.of("a", "b", "c").forEach(value -> node.put(KEY, value));
            node.persistence().history().compact(node.delete(KEY).revision());
            node.put(KEY, "again");
            node.put(KEY, "live");
        }
        execute(database, "UPDATE event_journal SET sequence_number = sequence_number - 4 WHERE ordering > 4");
    }

    private void forgetTheCheck() throws SQLException {
        execute(database, "INSERT INTO troupe_unchecked DEFAULT VALUES");
    }

    private List<String> numbers() throws SQLException {
        return column(database, "SELECT ordering || ':' || sequence_number FROM event_journal ORDER BY ordering");
    }

    @Test
    void theLiveObjectCanBeChangedAndSurvivesCompaction() throws SQLException {
        damage();
        forgetTheCheck();
        try (TestNode node = start()) {
            assertThat(numbers()).containsExactly("4:4", "5:5", "6:6");
            assertThat(column(database, "SELECT one FROM troupe_unchecked")).isEmpty();
            assertThat(differences(node)).isEmpty();
            node.persistence().history().compact(node.put(KEY, "changed").revision());
        }
        try (TestNode node = start()) {
            assertThat(node.feed().find(KEY).orElseThrow().tree().at("/data/k").asText())
                    .isEqualTo("changed");
        }
    }

    /** The running node has loaded the damaged rows, as one of the version before during an upgrade. */
    @Test
    void aNodeWithTheOldNumbersInMemoryCannotOverwriteTheObject() throws SQLException {
        damage();
        try (TestNode old = start()) {
            long last = old.get(KEY).sequenceNumber();
            forgetTheCheck();
            start().close();
            assertThat(old.append(Entries.creation(KEY, "stale"), last + 1))
                    .failsWithin(Duration.ofMinutes(1))
                    .withThrowableOfType(ExecutionException.class)
                    .withCauseInstanceOf(JournalException.Refused.class);
        }
        assertThat(numbers()).containsExactly("4:4", "5:5", "6:6");
    }

    /** So nodes that know this object can still change it. */
    @Test
    void anObjectThatHasReplacedTheHiddenOneKeepsItsNumber() throws SQLException {
        damage();
        try (TestNode old = start()) {
            assertThat(old.put(KEY, "replaced").sequenceNumber()).isEqualTo(5);
            forgetTheCheck();
            start().close();
            assertThat(numbers()).containsExactly("4:2", "5:3", "6:4", "7:5");
            assertThat(old.put(KEY, "changed").sequenceNumber()).isEqualTo(6);
        }
    }
}
