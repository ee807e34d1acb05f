package dev.troupe.persistence.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.Sql;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.JournalRange;
import dev.troupe.protocol.history.KeyFilter;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ITJournalHistory {
    private static final ResourceKey A = new ResourceKey("configmaps", "default", "a");
    private static final ResourceKey B = new ResourceKey("configmaps", "default", "b");

    private final DatabaseAddress database = TestDatabase.create();
    private final TestNode node = new TestNode(TestSystem.local(database));

    @AfterEach
    void stop() {
        node.close();
    }

    private List<String> state(long revision) {
        return Journals.state(node.persistence().history(), revision);
    }

    private List<JournalEntry> story(long after, long upTo, @Nullable ResourceKey key) {
        return Journals.story(node.persistence().history(), after, upTo, key);
    }

    private void write() {
        node.put(A, "1");
        node.put(B, "2");
        node.put(A, "3");
        node.delete(B);
        node.put(B, "5");
    }

    @Test
    void theStateOfEveryRevisionCanBeTold() {
        write();

        assertThatThrownBy(() -> state(0))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(410))
                .hasMessageStartingWith("history begins at revision 1, which was written at 20");
        assertThat(state(1)).containsExactly("configmaps/default/a@1 1");
        assertThat(state(2)).containsExactly("configmaps/default/a@1 1", "configmaps/default/b@2 2");
        assertThat(state(3)).containsExactly("configmaps/default/a@3 3", "configmaps/default/b@2 2");
        assertThat(state(4)).containsExactly("configmaps/default/a@3 3");
        assertThat(state(5)).containsExactly("configmaps/default/a@3 3", "configmaps/default/b@5 5");
        assertThat(node.persistence().history().extent()).isEqualTo(new JournalRange(0, 5));
    }

    @Test
    void theStateOfSomeKeysHasThoseThatWereDeletedLater() {
        write();
        node.delete(A);
        node.put(new ResourceKey("secrets", "other", "c"), "7");

        assertThat(selectedState(2, _ -> true))
                .containsExactlyInAnyOrder("configmaps/default/a@1", "configmaps/default/b@2");
        assertThat(selectedState(3, B::equals)).containsExactly("configmaps/default/b@2");
        assertThat(selectedState(4, _ -> true)).containsExactly("configmaps/default/a@3");
        assertThat(selectedState(7, key -> !key.equals(B))).containsExactly("secrets/other/c@7");
    }

    private List<String> selectedState(long revision, Predicate<ResourceKey> wanted) {
        List<String> told = new ArrayList<>();
        node.persistence()
                .history()
                .selectedState(revision, new KeyFilter(Set.of(), wanted), object -> told.add(object.toString()));
        return told;
    }

    @Test
    void aSelectionReadsNeitherTheRowsOfOthersNorTheNamesOfThoseLongGone() throws SQLException {
        ResourceKey gone = new ResourceKey("configmaps", "earlier", "gone");
        node.put(gone, "1");
        node.delete(gone);
        for (int revision = 3; revision <= 122; revision++) {
            node.put(revision % 60 == 0 ? A : B, "" + revision);
        }
        try (Connection connection = TestDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE event_journal SET event_payload = 'U' WHERE persistence_id = '" + B + "'");
        }
        List<ResourceKey> asked = new ArrayList<>();
        List<Long> told = new ArrayList<>();

        node.persistence()
                .history()
                .selectedStory(0, 122, new KeyFilter(Set.of(), A::equals), entry -> told.add(entry.revision()));

        assertThat(told).containsExactly(60L, 120L);
        assertThat(selectedState(119, key -> asked.add(key) && key.equals(A)))
                .containsExactly("configmaps/default/a@60");
        assertThat(asked).containsExactlyInAnyOrder(A, B);
    }

    @Test
    void aSelectionOfNamespacesHasAllTheirRowsAndNoOthers() {
        ResourceKey own = new ResourceKey("configmaps", "shop", "own");
        for (int revision = 1; revision <= 200; revision++) {
            node.put(revision % 2 == 0 ? own : A, "" + revision);
        }
        node.delete(own);
        Set<ResourceKey> asked = new HashSet<>();
        KeyFilter shop = new KeyFilter(Set.of("shop", "no\0ne"), key -> asked.add(key) || asked.contains(key));
        List<Long> told = new ArrayList<>();
        List<Integer> sizes = new ArrayList<>();
        List<String> state = new ArrayList<>();

        node.persistence().history().selectedStory(4, 196, shop, entry -> told.add(entry.revision()));
        node.persistence().history().listStory(4, 196, shop, event -> sizes.add(event.bytes()));
        node.persistence().history().selectedState(7, shop, object -> state.add(object.toString()));

        assertThat(told)
                .isEqualTo(LongStream.rangeClosed(3, 98).map(n -> 2 * n).boxed().toList());
        assertThat(sizes).hasSameSizeAs(told).allMatch(size -> size > 0);
        assertThat(state).containsExactly("configmaps/shop/own@6");
        assertThat(asked).containsExactly(own);
    }

    @Test
    void lookingUpARevisionLeavesThePooledConnectionAsItWas() throws SQLException {
        write();
        try (Database pool = new Database(() -> database, Duration.ofMinutes(1), 1)) {
            try (Snapshot snapshot = Snapshot.borrow(pool, RowCipher.NONE)) {
                node.put(A, "6");
                assertThat(snapshot.number("SELECT max(ordering) FROM event_journal"))
                        .isEqualTo(5);
            }
            String settings = "SELECT concat_ws(', ', current_setting('transaction_isolation'),"
                    + " current_setting('transaction_read_only'), current_setting('enable_seqscan'))";
            try (Connection connection = pool.pooled()) {
                assertThat(Sql.first(connection, settings, row -> row.getString(1)))
                        .contains("read committed, off, on");
            }
        }
    }

    @Test
    void storiesAreToldBackwardsWhileTheCallerWantsMore() {
        write();
        for (int i = 6; i <= 15; i++) {
            node.put(A, "" + i);
        }
        List<Long> told = new ArrayList<>();
        node.persistence()
                .history()
                .storiesBackwards(List.of(B, A), 14, entry -> told.add(entry.revision()) && entry.exists());
        assertThat(told).containsExactly(5L, 4L, 14L, 13L, 12L, 11L, 10L, 9L, 8L, 7L, 6L, 3L, 1L);
    }

    @Test
    void oneResourceCanBeToldAlone() {
        write();
        node.put(new ResourceKey("configmapsx", "default", "c"), "6");
        node.put(new ResourceKey("secrets", "default", "d"), "7");
        List<String> told = new ArrayList<>();
        node.persistence().history().state(6, Set.of("configmaps"), object -> told.add(object.toString()));
        assertThat(told).containsExactly("configmaps/default/a@3", "configmaps/default/b@5");
    }

    @Test
    void someResourcesCanBeToldAlone() {
        assertToldAlone(node);
    }

    @Test
    void someResourcesCanBeToldAloneInAnyOrderOfNames() {
        try (TestNode english = new TestNode(TestSystem.local(TestDatabase.createEnglish()))) {
            assertToldAlone(english);
        }
    }

    private static void assertToldAlone(TestNode node) {
        node.put(A, "1");
        node.put(new ResourceKey("configmapsx", "default", "c"), "2");
        node.put(new ResourceKey("secrets", "default", "d"), "3");
        assertThat(state(node, Set.of("configmaps"))).containsExactly("configmaps/default/a@1");
        assertThat(state(node, Set.of("secrets", "configmapsx", "pods")))
                .containsExactlyInAnyOrder("configmapsx/default/c@2", "secrets/default/d@3");
    }

    private static List<String> state(TestNode node, Set<String> resources) {
        List<String> told = new ArrayList<>();
        node.persistence().history().state(3, resources, object -> told.add(object.toString()));
        return told;
    }

    @Test
    void theStoryIsToldInOrderWithWhatHappened() {
        write();

        List<JournalEntry> all = story(RevisionRange.FROM_THE_BEGINNING, 5, null);
        assertThat(all)
                .extracting(JournalEntry::toString)
                .containsExactly(
                        "CREATED configmaps/default/a@1",
                        "CREATED configmaps/default/b@2",
                        "UPDATED configmaps/default/a@3",
                        "DELETED configmaps/default/b@4",
                        "CREATED configmaps/default/b@5");
        assertThat(all.get(3).event().facts()).containsExactly(new DomainEvent.Deleted());
        assertThat(all.get(3).event().verb()).isEqualTo("delete");
        assertThat(all.get(3).event().by().user()).isEqualTo("system:troupe:test");
        assertThat(story(1, 3, null)).extracting(JournalEntry::revision).containsExactly(2L, 3L);
        assertThat(story(RevisionRange.FROM_THE_BEGINNING, 5, B))
                .extracting(JournalEntry::revision)
                .containsExactly(2L, 4L, 5L);
    }

    /** More rows than one query of the read journal takes, by their number and by their size, with a gap. */
    @Test
    void theLongStoryOfOneObjectIsComplete() throws SQLException {
        for (int i = 1; i <= 120; i++) {
            node.put(A, i + "x".repeat(i % 4 == 0 ? 900_000 : 0));
        }
        Journals.execute(database, "DELETE FROM event_journal WHERE sequence_number BETWEEN 60 AND 69");

        assertThat(story(2, 119, A))
                .extracting(JournalEntry::revision)
                .isEqualTo(LongStream.rangeClosed(3, 119)
                        .filter(i -> i < 60 || i > 69)
                        .boxed()
                        .toList());
    }

    @Test
    void aCompactionDuringTheStoryOfOneObjectIsAnErrorAndNoGap() {
        for (int i = 1; i <= 60; i++) {
            node.put(A, "v" + i);
        }
        ClusterHistory history = node.persistence().history();

        assertThatThrownBy(() -> history.story(new RevisionRange(RevisionRange.FROM_THE_BEGINNING, 60, A), entry -> {
                    if (entry.revision() == 1) {
                        history.compact(60);
                    }
                }))
                .isInstanceOf(ApiException.class)
                .hasMessage("the history of configmaps/default/a was compacted while it was read");
    }

    @Test
    void aTimeMeansTheLastRowThatWasWrittenByThen() throws SQLException {
        write();
        Instant begin = Instant.parse("2026-11-25T15:00:00Z");
        try (Connection connection = TestDatabase.connect(database);
                Statement statement = connection.createStatement()) {
            statement.execute("UPDATE event_journal SET write_timestamp = " + begin.toEpochMilli()
                    + " + 1000 * (ordering / 2)"); // 1: 0 s, 2 and 3: 1 s, 4 and 5: 2 s
        }
        assertThat(at(begin.minusMillis(1))).isZero();
        assertThat(at(begin)).isEqualTo(1);
        assertThat(at(begin.plusMillis(999))).isEqualTo(1);
        assertThat(at(begin.plusSeconds(1))).isEqualTo(3);
        assertThat(at(begin.plusSeconds(2))).isEqualTo(5);
        assertThat(at(begin.plusSeconds(60))).isEqualTo(5);
    }

    private long at(Instant instant) {
        return node.persistence().history().revisionAt(new PointInTime.Time(instant));
    }

    @Test
    void rowsKnowWhenTheyWereWritten() {
        Instant before = Instant.now();
        node.put(A, "1");

        assertThat(at(before.minusSeconds(1))).isZero();
        assertThat(at(Instant.now().plusSeconds(1))).isEqualTo(1);
    }

    @Test
    void whatHasNotHappenedIsRefused() {
        write();

        assertThatThrownBy(() -> node.persistence().history().revisionAt(new PointInTime.Revision(6)))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(400))
                .hasMessage("there is no revision 6 yet: the newest is 5");
    }
}
