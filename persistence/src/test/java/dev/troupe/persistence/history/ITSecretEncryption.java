package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.map;
import static dev.troupe.persistence.history.Journals.state;
import static dev.troupe.persistence.history.Journals.story;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.SecretEncryption;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ITSecretEncryption extends WithEncryptedSecrets {
    private static final String KEYS = "SELECT DISTINCT split_part(event_ser_manifest, ' ', 2) FROM event_journal"
            + " WHERE persistence_id LIKE 'secrets/%'";

    @Test
    void rowsOfAnEarlierVersionAreEncrypted() throws Exception {
        try (TestNode earlier = new TestNode(TestSystem.local(database))) {
            earlier.put(secret("a"), "hunter2");
            earlier.put(secret("a"), "hunter2 again");
            earlier.put(map("b"), "hunter2");
        }
        assertThat(column(database, READABLE)).hasSize(3);
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            await().untilAsserted(() -> assertThat(column(database, READABLE)).containsExactly("configmaps/default/b"));
            node.put(secret("c"), "hunter2");
            assertThat(column(database, READABLE)).containsExactly("configmaps/default/b");
            assertThat(state(node.persistence().history(), 2)).containsExactly("secrets/default/a@2 hunter2 again");
            assertThat(differences(node)).isEmpty();
        }
        try (TestNode restarted = new TestNode(with(database, "ca.key"))) {
            assertThat(state(restarted.persistence().history(), restarted.feed().head()))
                    .contains("secrets/default/c@4 hunter2");
            assertThat(differences(restarted)).isEmpty();
        }
    }

    @Test
    void aDeletedSecretLeavesOnlyTheFacts() throws Exception {
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            ClusterHistory history = node.persistence().history();
            node.put(secret("a"), "one");
            node.put(secret("a"), "two");
            node.put(secret("kept"), "three");
            node.delete(secret("a"));
            await().untilAsserted(() -> assertThat(state(history, 3))
                    .containsExactly("secrets/default/a@2 ", "secrets/default/kept@3 three"));
            assertThat(story(history, 0, 4, secret("a")))
                    .extracting(
                            entry -> entry.event().verb() + " " + entry.event().mergePatch())
                    .containsExactly("create null", "update null", "delete null");
            assertThat(node.put(secret("a"), "new").sequenceNumber()).isEqualTo(4);
            assertThat(differences(node)).isEmpty();
            history.compact(4);
            assertThat(differences(node)).isEmpty();
            assertThat(state(history, 5)).contains("secrets/default/a@5 new");
        }
    }

    @Test
    void allRowsGetANewKey() throws Exception {
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("a"), "hunter2");
            List<String> before = column(database, KEYS);
            assertThat(node.persistence().history().rotateSecretKey()).isEqualTo(1);
            node.put(secret("b"), "hunter2");
            assertThat(column(database, KEYS)).hasSize(1).isNotEqualTo(before);
            assertThat(state(node.persistence().history(), 2))
                    .containsExactly("secrets/default/a@1 hunter2", "secrets/default/b@2 hunter2");
        }
    }

    @Test
    void aMigrationFinishesARotationThatWasInterrupted() throws Exception {
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("a"), "hunter2");
            List<String> before = column(database, KEYS);
            RowCipher.open(node.persistence().database(), KeyEncryptionKey.read(files.resolve("ca.key")), false)
                    .rotate();
            assertThat(column(database, KEYS)).isEqualTo(before);

            SecretEncryption encryption = node.persistence().secretEncryption();
            assertThat(encryption.encryptAll().toCompletableFuture().join()).isEqualTo(1);
            assertThat(column(database, KEYS)).hasSize(1).isNotEqualTo(before);
            assertThat(encryption.encryptAll().toCompletableFuture().join()).isZero();
        }
    }

    @Test
    void anotherClusterNeedsTheKeysOfABackup() throws Exception {
        byte[] backup;
        Map<String, byte[]> keys;
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("a"), "hunter2");
            backup = backup(node.persistence().history());
            keys = node.persistence().history().secretKeys();
        }
        String text = new String(
                new GZIPInputStream(new ByteArrayInputStream(backup)).readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(text).contains("secrets/default/a").doesNotContain("hunter2");

        DatabaseAddress same = TestDatabase.create();
        restore(same, "ca.key", backup, Map.of());
        assertContains(same, "ca.key");

        DatabaseAddress other = TestDatabase.create();
        assertThatThrownBy(() -> restore(other, "other.key", backup, Map.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another CA");
        assertThat(column(other, "SELECT persistence_id FROM event_journal")).isEmpty();
        restore(other, "other.key", backup, keys);
        assertContains(other, "other.key");
    }

    private void restore(DatabaseAddress target, String key, byte[] backup, Map<String, byte[]> keys) throws Exception {
        Restoration.run(
                PersistenceSettings.from(with(target, key)),
                new ByteArrayInputStream(backup),
                new Restoration.Options(keys, false, null));
    }

    private void assertContains(DatabaseAddress restored, String key) {
        try (TestNode node = new TestNode(with(restored, key))) {
            assertThat(state(node.persistence().history(), 1)).containsExactly("secrets/default/a@1 hunter2");
        }
    }

    @Test
    void aClusterWithoutTheKeyDoesNotStart() {
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("a"), "hunter2");
        }
        assertThatThrownBy(() -> new TestNode(with(database, "other.key")))
                .hasStackTraceContaining("cannot decrypt secrets/default/a: the cluster does not have the key");
    }
}
