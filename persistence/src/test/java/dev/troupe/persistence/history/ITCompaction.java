package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.map;
import static dev.troupe.persistence.history.Journals.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.persistence.support.Recorder;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.CompactionResult;
import dev.troupe.protocol.history.CompactionStatus;
import dev.troupe.protocol.history.JournalRange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ITCompaction {
    private static final String ORDERINGS = "SELECT ordering FROM event_journal ORDER BY ordering";

    private final DatabaseAddress database = TestDatabase.create();
    private TestNode node = start();

    private TestNode start() {
        return new TestNode(ConfigFactory.parseString(
                        "troupe.persistence { load-rows = 1000, history { batch-rows = 3, retention = 1h } }")
                .withFallback(TestSystem.local(database)));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private ClusterHistory history() {
        return node.persistence().history();
    }

    /** Rows 1 to 12: "a" is changed often, "gone" is deleted, "again" is deleted and created again, "once" stays. */
    private void write() {
        node.put(map("a"), "1");
        node.put(map("once"), "2");
        node.put(map("gone"), "3");
        node.put(map("again"), "4");
        node.put(map("a"), "5");
        node.delete(map("gone"));
        node.delete(map("again"));
        node.put(map("a"), "8");
        node.put(map("again"), "9");
        node.put(map("a"), "10");
        node.put(map("again"), "11");
        node.put(map("a"), "12");
    }

    @Test
    void keepsWhatIsNeededToTellTheStateAndWhatCameAfter() throws Exception {
        write();
        List<String> at8 = state(history(), 8);
        List<String> at10 = state(history(), 10);

        assertThat(history().compact(8)).isEqualTo(new CompactionResult(8, 4));

        assertThat(column(database, ORDERINGS)).containsExactly("2", "6", "7", "8", "9", "10", "11", "12");
        assertThat(state(history(), 8)).isEqualTo(at8);
        assertThat(state(history(), 10)).isEqualTo(at10);
        assertThat(history().extent()).isEqualTo(new JournalRange(8, 12));
        assertThatThrownBy(() -> state(history(), 7))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(410));
        assertThat(differences(node)).isEmpty();
    }

    @Test
    void neverTakesTheNewestRowOfAnEntity() throws Exception {
        write();

        history().compact(12);

        assertThat(column(database, ORDERINGS)).containsExactly("2", "6", "11", "12");
        assertThat(history().compact(12)).isEqualTo(new CompactionResult(12, 0));
        assertThat(differences(node)).isEmpty();
        assertThat(node.put(map("a"), "13").revision()).isEqualTo(13);
    }

    @Test
    void ofADeletionOnlyTheFactStays() throws Exception {
        node.put(map("gone"), "secret");
        node.delete(map("gone"));
        node.put(map("a"), "3");

        history().compact(2);

        List<String> payloads =
                column(database, "SELECT convert_from(event_payload, 'UTF8') FROM event_journal WHERE ordering = 2");
        assertThat(payloads.getFirst())
                .startsWith("D configmaps/default/gone\n")
                .doesNotContain("secret");
        assertThat(differences(node)).isEmpty();
    }

    @Test
    void aDeletedNameGoesOnCountingAfterARestart() {
        write();
        history().compact(12);
        node.close();
        node = start();

        TestNode.State made = node.put(map("gone"), "back");

        assertThat(made.sequenceNumber()).isEqualTo(3);
        assertThat(made.revision()).isEqualTo(13);
        assertThat(differences(node)).isEmpty();
    }

    @Test
    void theFeedLoadsAJournalWithHoles() {
        write();
        List<String> before = state(history(), 12);
        history().compact(10);
        node.close();
        node = start();

        assertThat(node.feed().head()).isEqualTo(12);
        assertThat(node.feed().list(FeedFilter.of("configmaps")).objects())
                .extracting(object -> object + " " + object.tree().at("/data/k").asText())
                .containsExactlyInAnyOrderElementsOf(before);
        Recorder recorder = new Recorder();
        node.feed().subscribe(FeedFilter.of("configmaps"), 10, recorder);
        await().untilAsserted(() -> assertThat(recorder.heard()).containsExactly("MODIFIED again@11", "MODIFIED a@12"));
    }

    @Test
    void watchesFromBelowAreExpiredOnEveryNodeAndOthersGoOn() {
        write();
        try (TestNode other = start()) {
            Recorder running = new Recorder();
            other.feed().subscribe(FeedFilter.of("configmaps"), 3, running);

            history().compact(8);

            for (TestNode each : List.of(node, other)) {
                await().untilAsserted(() -> assertThatThrownBy(
                                () -> each.feed().subscribe(FeedFilter.of("configmaps"), 7, new Recorder()))
                        .isInstanceOfSatisfying(ApiException.class, expired -> {
                            assertThat(expired.code()).isEqualTo(410);
                            assertThat(expired.text()).isEqualTo("too old resource version: 7 (8)");
                        }));
                each.feed().subscribe(FeedFilter.of("configmaps"), 8, new Recorder());
            }
            node.put(map("a"), "13");
            await().untilAsserted(() -> assertThat(running.heard()).hasSize(10).endsWith("MODIFIED a@13"));
        }
    }

    @Test
    void aHoleThatANodeHasYetToReadIsReadAsRemoved() throws Exception {
        node.put(map("a"), "1");
        Journals.execute(database, "INSERT INTO event_journal SELECT 5, 'other', 1, false, '', 0, '', 4, '', ''");
        Journals.execute(database, "SELECT pg_notify('troupe_head', '5')"); // 2 to 4 are deleted

        await().untilAsserted(() -> assertThat(node.feed().head()).isEqualTo(5));
        assertThat(node.put(map("a"), "6").revision()).isEqualTo(6);
    }

    /** Compaction waits for a lock in the middle of a transaction, as long as the test likes. */
    @Test
    void writesGoOnMeanwhile() throws Exception {
        for (int i = 0; i < 300; i++) {
            node.put(map("m" + i % 10), "v" + i);
        }
        CompletableFuture<CompactionResult> running;
        try (var connection = TestDatabase.connect(database);
                var statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("SELECT ordering FROM event_journal WHERE ordering = 100 FOR UPDATE");
            running = CompletableFuture.supplyAsync(() -> history().compact(290));
            await().until(() -> !column(database, "SELECT pid FROM pg_locks WHERE NOT granted")
                    .isEmpty());
            for (int i = 0; i < 20; i++) {
                assertThat(node.put(map("m" + i), "x").revision()).isEqualTo(301 + i);
            }
            assertThat(running).isNotDone();
            connection.rollback();
        }
        assertThat(running.join()).isEqualTo(new CompactionResult(290, 280));
        assertThat(differences(node)).isEmpty();
    }

    @Test
    void anInterruptedRunIsFinishedByTheNext() throws Exception {
        write();
        Journals.execute(database, "UPDATE troupe_history SET compacted = 8, swept = 5");
        Journals.execute(database, "DELETE FROM event_journal WHERE ordering = 1");
        assertThat(differences(node)).isEmpty();

        assertThat(history().compact(3)).isEqualTo(new CompactionResult(8, 3));
        assertThat(column(database, ORDERINGS)).containsExactly("2", "6", "7", "8", "9", "10", "11", "12");
    }

    @Test
    void onlyOneRunsAtATime() throws Exception {
        write();
        try (var connection = TestDatabase.connect(database);
                var statement = connection.createStatement()) {
            statement.execute("SELECT pg_advisory_lock(" + 0x54524F555046L + ")");
            assertThatThrownBy(() -> history().compact(8))
                    .isInstanceOfSatisfying(
                            ApiException.class,
                            refusal -> assertThat(refusal.code()).isEqualTo(429));
        }
        assertThatThrownBy(() -> history().compact(13)).hasMessageContaining("there is no revision 13 yet");
    }

    @Test
    void aWrongClockMakesNothingOld() throws Exception {
        write();
        Instant now = Instant.parse("2030-01-13T00:00:00Z");
        long day = Duration.ofDays(1).toMillis();
        String daily =
                "UPDATE event_journal SET write_timestamp = " + now.toEpochMilli() + " - (12 - ordering) * " + day;
        Journals.execute(database, daily);
        Duration week = Duration.ofDays(7);
        Instant ahead = now.plus(Duration.ofDays(30));

        assertThat(new HistoryAge(history(), week).oldUpTo(now, 0)).isEqualTo(5);
        HistoryAge running = new HistoryAge(history(), week);
        assertThat(running.oldUpTo(ahead, 0)).isEqualTo(5);
        assertThat(running.oldUpTo(ahead.plus(week), week.toNanos()))
                .as("when the week has really passed")
                .isEqualTo(12);

        Journals.execute(database, daily + " + CASE WHEN ordering > 10 THEN 30 * " + day + "::bigint ELSE 0 END");
        assertThat(new HistoryAge(history(), week).oldUpTo(ahead, 0))
                .as("after writes with the wrong clock")
                .isEqualTo(4);

        Journals.execute(
                database, daily + "; UPDATE event_journal SET write_timestamp = 1 WHERE ordering IN (6, 9, 11)");
        assertThat(new HistoryAge(history(), week).oldUpTo(now, 0))
                .as("after writes with a clock that is behind")
                .isLessThanOrEqualTo(5);
    }

    @Test
    void whatIsOlderThanTheRetentionGoes() throws Exception {
        write();
        long old = Instant.now().minus(Duration.ofHours(2)).toEpochMilli();
        Journals.execute(database, "UPDATE event_journal SET write_timestamp = " + old + " WHERE ordering <= 8");

        HistoryAge age = new HistoryAge(history(), Duration.ofHours(1));
        age.oldUpTo(Instant.ofEpochMilli(old), 0);

        CompactionResult result =
                history().compact(age.oldUpTo(Instant.now(), Duration.ofHours(2).toNanos()));

        assertThat(result).isEqualTo(new CompactionResult(8, 4));
        CompactionStatus status = history().compaction();
        assertThat(status.compacted()).isEqualTo(8);
        assertThat(status.swept()).isEqualTo(8);
        assertThat(status.head()).isEqualTo(12);
        assertThat(status.rows()).isEqualTo(8);
        assertThat(status.compactedAt()).isNotNull();
        assertThat(status.retention()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void rowsOfOtherActorsStay() throws Exception {
        Journals.execute(
                database,
                "INSERT INTO event_journal SELECT n, 'allocator', n, false, '', 0, '', 4, '', ''"
                        + " FROM generate_series(1, 5) n");
        node.close();
        node = start();
        node.put(map("a"), "6");

        assertThat(history().compact(6).deleted()).isZero();
        assertThat(differences(node)).isEmpty();
    }

    @Test
    void theLedgerForgetsWritersWhoseHistoryIsGone() throws Exception {
        write();
        HistoryLedger ledger = new HistoryLedger(1);
        try (Database open = new Database(() -> database, Duration.ofSeconds(30), 1);
                Snapshot snapshot = Snapshot.open(open, RowCipher.NONE)) {
            ledger.follow(snapshot);
        }
        assertThat(ledger).extracting("sources").isNotEqualTo(Map.of());
        history().compact(12);
        try (Database open = new Database(() -> database, Duration.ofSeconds(30), 1);
                Snapshot snapshot = Snapshot.open(open, RowCipher.NONE)) {
            ledger.follow(snapshot);
        }
        assertThat(ledger).extracting("sources").isEqualTo(Map.of());
    }
}
