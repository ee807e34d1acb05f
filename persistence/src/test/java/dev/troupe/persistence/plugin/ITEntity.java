package dev.troupe.persistence.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.journal.JournalException;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The entity on the plugins and a real database. */
class ITEntity {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "web");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final DatabaseAddress database = TestDatabase.create();
    private TestNode node = start();

    private TestNode start() {
        return new TestNode(
                ConfigFactory.parseString("troupe.persistence.load-rows = 1").withFallback(TestSystem.local(database)));
    }

    private void restart() {
        node.close();
        node = start();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void repliesCarryTheRevision() {
        assertThat(node.put(KEY, "one").revision()).isEqualTo(1);
        assertThat(node.put(KEY, "two").revision()).isEqualTo(2);
        assertThat(node.get(KEY).revision()).isEqualTo(2);

        assertThat(node.feed().await(2)).succeedsWithin(TIMEOUT);
        assertThat(node.feed().find(KEY).orElseThrow().revision()).isEqualTo(2);
    }

    @Test
    void recoversItsLastEntryWithRevisionAndSequenceNumber() {
        node.put(KEY, "one");
        restart();

        assertThat(node.get(KEY).revision()).isEqualTo(1);
        assertThat(node.put(KEY, "two").sequenceNumber()).isEqualTo(2);
    }

    @Test
    void aDeletedObjectRecoversAsGoneAndItsNameContinues() {
        node.put(KEY, "one");
        node.delete(KEY);
        node.passivate(KEY);

        assertThat(node.get(KEY).exists()).isFalse();
        assertThat(node.put(KEY, "two").sequenceNumber()).isEqualTo(3);
    }

    /** The first attempt has the number 1, which the database refuses. */
    @Test
    void aNameThatMemoryHasForgottenIsCreatedAfterItsOldRows() {
        node.put(KEY, "one");
        node.delete(KEY);
        node.put(new ResourceKey("configmaps", "default", "other"), "one");
        restart();
        await().until(() -> node.persistence().journal().assumeNew(KEY.path()));

        assertThat(node.put(KEY, "two").sequenceNumber()).isEqualTo(3);
        assertThat(node.get(KEY).revision()).isEqualTo(4);
    }

    /** As when a shard is stopped by force before its entity recovers. */
    @Test
    void anAssumptionThatNoRecoveryHasUsedDoesNotHideALaterObject() {
        await().until(() -> node.persistence().journal().assumeNew(KEY.path()));
        try (TestNode other = start()) {
            other.put(KEY, "elsewhere");
        }
        assertThat(node.feed().await(1)).succeedsWithin(TIMEOUT);

        assertThat(node.get(KEY).revision()).isEqualTo(1);
    }

    @Test
    void aWriteThatTheDatabaseNeverAcceptsIsAnInternalErrorWithItsCause() throws SQLException {
        node.put(KEY, "one");
        try (Connection connection = TestDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "ALTER TABLE event_journal ADD CONSTRAINT small CHECK (octet_length(event_payload) < 5000)");
        }

        assertThatThrownBy(() -> node.put(KEY, "x".repeat(5000)))
                .cause()
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(500))
                .hasMessageContaining("small");
        assertThat(node.put(KEY, "two").revision()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 5})
    void theJournalAcceptsOnlyTheSuccessorOfTheHighestRowAfterCompaction(long number) {
        List.of("one", "two", "three").forEach(data -> node.put(KEY, data));
        assertThat(node.persistence().history().compact(3).deleted()).isEqualTo(2);

        assertThat(node.append(Entries.creation(KEY, "late"), number))
                .failsWithin(TIMEOUT)
                .withThrowableOfType(ExecutionException.class)
                .withCauseInstanceOf(JournalException.Refused.class);
        assertThat(node.put(KEY, "four").sequenceNumber()).isEqualTo(4);
    }
}
