package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.history.KeptSecret;
import dev.troupe.protocol.history.SecretErasure;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.StoredObject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deleted Secrets whose content stays for a time. Without a key, the database shows which rows have it. */
class ITKeptSecrets {
    private static final String WITH_CONTENT = "SELECT DISTINCT persistence_id FROM event_journal"
            + " WHERE position(convert_to('hunter2', 'UTF8') in event_payload) > 0";

    private final DatabaseAddress database = TestDatabase.create();

    private TestNode keeping(String time) {
        return new TestNode(TestSystem.local(database)
                .withValue("troupe.keep-deleted.secrets", ConfigValueFactory.fromAnyRef(time)));
    }

    private static ResourceKey secret(String name) {
        return new ResourceKey("secrets", "default", name);
    }

    private static long createAndDelete(TestNode node, ResourceKey key) {
        node.put(key, "hunter2");
        return node.delete(key).revision();
    }

    private void awaitContentOf(String... names) {
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(column(database, WITH_CONTENT))
                        .map(id -> id.substring(id.lastIndexOf('/') + 1))
                        .containsExactlyInAnyOrder(names));
    }

    /** The next sweep completes it. It ends with the oldest row, so this shows when it is done. */
    private void interruptErasureOf(String name) throws SQLException {
        Journals.execute(
                database,
                "UPDATE event_journal SET event_ser_manifest = '1 erased', event_payload ="
                        + " convert_to(replace(convert_from(event_payload, 'UTF8'), 'hunter2', ''), 'UTF8')"
                        + " WHERE persistence_id = '"
                        + secret(name).path() + "' AND sequence_number = 2");
    }

    private static void controlNode(TestNode node, String name, boolean hasLabel, String seconds) {
        ResourceKey key = ResourceKey.clusterScoped("nodes", name);
        ObjectNode tree = Entries.object(key, hasLabel ? Map.of(NodeKeys.CONTROL_LABEL, "") : Map.of(), "")
                .tree();
        tree.withObject("/metadata/annotations").put(KeepTimes.SECRETS_ANNOTATION, seconds);
        JournalEntry entry = Entries.creation(key, "");
        node.append(new JournalEntry(entry.type(), entry.event(), StoredObject.of(key, tree)), 1)
                .toCompletableFuture()
                .join();
    }

    @Test
    void aClockThatIsAheadEndsNoTime() throws SQLException {
        long deletion;
        try (TestNode node = keeping("1h")) {
            createAndDelete(node, secret("first"));
            deletion = createAndDelete(node, secret("a"));
        }
        // To the next start, this looks like a clock that has jumped by a month.
        Journals.execute(
                database, "UPDATE event_journal SET write_timestamp = write_timestamp - 30 * 86400000::bigint");
        interruptErasureOf("first");
        try (TestNode node = keeping("1h")) {
            ClusterHistory history = node.persistence().history();
            awaitContentOf("a");
            assertThat(history.kept().secrets(""))
                    .extracting(KeptSecret::revision)
                    .containsExactly(deletion);
            assertThatThrownBy(() -> history.compact(deletion)).hasMessageContaining("are kept until");
        }
    }

    /** The node c1 has had a day. It keeps that without a setting, and otherwise the hour of c2 is the longest time. */
    @ParameterizedTest
    @CsvSource({",24", "0s,1"})
    void theLongestTimeOfAllControlNodesCounts(@Nullable String setting, int hours) throws SQLException {
        try (TestNode node = keeping("1h")) {
            controlNode(node, "c1", true, "86400");
            controlNode(node, "c2", true, "3600");
            controlNode(node, "mistyped", true, "1 day");
            controlNode(node, "worker", false, "86400");
            createAndDelete(node, secret("first"));
            createAndDelete(node, secret("a"));
        }
        interruptErasureOf("first");
        Config config =
                TestSystem.local(database).withValue("troupe.machine.name", ConfigValueFactory.fromAnyRef("c1"));
        if (setting != null) {
            config = config.withValue("troupe.keep-deleted.secrets", ConfigValueFactory.fromAnyRef(setting));
        }
        try (TestNode restarted = new TestNode(config)) {
            awaitContentOf("a");
            createAndDelete(restarted, secret("b"));
            createAndDelete(restarted, SecretErasure.of(createAndDelete(restarted, secret("c"))));
            awaitContentOf("a", "b");
            assertThat(restarted.persistence().history().kept().secrets(""))
                    .extracting(kept -> Duration.between(kept.deletedAt(), kept.until()))
                    .containsExactly(Duration.ofHours(hours), Duration.ofHours(hours));
        }
    }

    @Test
    void staysUntilAnOrderOrAShorterTime() {
        try (TestNode node = keeping("1h")) {
            ClusterHistory history = node.persistence().history();
            StoredObject old =
                    Objects.requireNonNull(node.put(secret("a"), "one").object());
            long deletion = createAndDelete(node, secret("a"));
            createAndDelete(node, SecretErasure.of(createAndDelete(node, secret("b"))));
            awaitContentOf("a");

            KeptSecret kept = history.kept().secret(old).orElseThrow();
            assertThat(history.kept().secrets("default")).containsExactly(kept);
            assertThat(history.kept().secrets("other")).isEmpty();
            assertThat(kept.revision()).isEqualTo(deletion);
            assertThat(kept.lastVersion()).isEqualTo(deletion - 1);
            assertThat(kept.deletedBy()).isEqualTo(TestNode.options().caller().user());
            assertThat(kept.until()).isEqualTo(kept.deletedAt().plusSeconds(3600));

            assertThatThrownBy(() -> history.compact(deletion))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(409))
                    .hasMessageContaining("Compact up to revision " + (deletion - 1));
            history.compact(deletion - 1);
            assertThat(state(history, deletion - 1)).containsExactly("secrets/default/a@2 hunter2");

            createAndDelete(node, SecretErasure.ALL);
            createAndDelete(node, secret("later"));
            awaitContentOf("later");
            history.compact(deletion);
            assertThat(differences(node)).isEmpty();
        }
        try (TestNode restarted = keeping("1s")) {
            awaitContentOf();
            restarted.put(secret("again"), "hunter2");
            restarted.delete(secret("again"));
            restarted.put(secret("again"), "new");
            awaitContentOf();
            assertThat(restarted.persistence().history().kept().secrets("")).isEmpty();
            assertThat(state(restarted.persistence().history(), restarted.feed().head()))
                    .singleElement()
                    .asString()
                    .endsWith(" new");
        }
    }
}
