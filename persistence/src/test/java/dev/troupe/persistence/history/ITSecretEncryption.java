package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.map;
import static dev.troupe.persistence.history.Journals.state;
import static dev.troupe.persistence.history.Journals.story;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.KeyEncryptionKey;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ITSecretEncryption {
    private static final String READABLE = "SELECT persistence_id FROM event_journal"
            + " WHERE position(convert_to('hunter2', 'UTF8') in event_payload) > 0 ORDER BY ordering";
    private static final String KEYS = "SELECT DISTINCT split_part(event_ser_manifest, ' ', 2) FROM event_journal"
            + " WHERE persistence_id LIKE 'secrets/%'";

    private final DatabaseAddress database = TestDatabase.create();

    @TempDir
    private Path files = Path.of("");

    @BeforeEach
    void createKeys() throws Exception {
        for (String name : List.of("ca.key", "other.key")) {
            byte[] key = KeyPairGenerator.getInstance("EC")
                    .generateKeyPair()
                    .getPrivate()
                    .getEncoded();
            Files.writeString(
                    files.resolve(name),
                    "-----BEGIN PRIVATE KEY-----\n" + Base64.getMimeEncoder().encodeToString(key)
                            + "\n-----END PRIVATE KEY-----\n");
        }
    }

    private static ResourceKey secret(String name) {
        return new ResourceKey("secrets", "default", name);
    }

    private Config with(DatabaseAddress address, String key) {
        return TestSystem.local(address)
                .withValue(
                        "troupe.persistence.secrets-key-file",
                        ConfigValueFactory.fromAnyRef(files.resolve(key).toString()));
    }

    private static byte[] backup(ClusterHistory history) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        history.backup(out);
        return out.toByteArray();
    }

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
    void anEarlierMomentHasNoSecretsWhoseContentIsGone() throws Exception {
        byte[] backup;
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("gone"), "one");
            node.put(secret("kept"), "two");
            node.delete(secret("gone"));
            await().untilAsserted(() -> assertThat(
                            column(database, "SELECT event_ser_manifest FROM event_journal WHERE ordering = 1"))
                    .containsExactly("1 erased"));
            backup = backup(node.persistence().history());
        }
        DatabaseAddress target = TestDatabase.create();
        Restoration.Restored restored = Restoration.run(
                PersistenceSettings.from(with(target, "ca.key")),
                new ByteArrayInputStream(backup),
                new Restoration.Options(Map.of(), false, new PointInTime.Revision(2)));
        assertThat(restored.erased()).containsExactly("secrets/default/gone");
        try (TestNode node = new TestNode(with(target, "ca.key"))) {
            assertThat(state(node.persistence().history(), node.feed().head()))
                    .containsExactly("secrets/default/kept@2 two");
            assertThat(node.put(secret("gone"), "new").sequenceNumber()).isEqualTo(3);
            assertThat(differences(node)).isEmpty();
        }
    }

    private static void createToken(TestNode node, String name) {
        ObjectNode tree = Entries.object(secret(name), Map.of(), "hunter2").tree();
        tree.put("type", "kubernetes.io/service-account-token");
        JournalEntry entry = Entries.creation(secret(name), "");
        Json.child(tree, "metadata").put("uid", UUID.randomUUID().toString());
        long number = node.get(secret(name)).sequenceNumber() + 1;
        node.passivate(secret(name));
        node.append(new JournalEntry(entry.type(), entry.event(), StoredObject.of(secret(name), tree)), number)
                .toCompletableFuture()
                .join();
    }

    private List<String> restoreOver(DatabaseAddress target, byte[] backup, Restoration.Options options)
            throws Exception {
        List<String> report = Restoration.run(
                        PersistenceSettings.from(with(target, "ca.key")), new ByteArrayInputStream(backup), options)
                .revoked();
        try (TestNode node = new TestNode(with(target, "ca.key"))) {
            assertThat(differences(node)).isEmpty();
            return Stream.concat(
                            report.stream().map(line -> "not " + line.substring(0, line.indexOf('.'))),
                            Stream.of("revoked", "valid", "password")
                                    .filter(name ->
                                            node.feed().find(secret(name)).isPresent()))
                    .toList();
        }
    }

    @Test
    void aRestorationLeavesTheDeletedTokensOfServiceAccountsDeleted() throws Exception {
        byte[] older;
        byte[] newer;
        try (TestNode node = new TestNode(
                with(database, "ca.key").withValue(KeepTimes.SECRETS, ConfigValueFactory.fromAnyRef("1h")))) {
            createToken(node, "revoked");
            createToken(node, "valid");
            node.put(secret("password"), "hunter2");
            older = backup(node.persistence().history());
            node.delete(secret("revoked"));
            node.delete(secret("password"));
            createToken(node, "revoked");
            newer = backup(node.persistence().history());
        }
        List<String> expected = List.of("not secrets/default/revoked", "valid", "password");
        Restoration.Options force = new Restoration.Options(Map.of(), true, null);

        Path file = Files.write(files.resolve("newer"), newer);
        assertThat(restoreOver(TestDatabase.create(), older, force.withNewer(file)))
                .isEqualTo(expected);
        assertThat(restoreOver(database, newer, new Restoration.Options(Map.of(), true, new PointInTime.Revision(3))))
                .isEqualTo(expected);
        assertThat(restoreOver(database, older, force))
                .as("known only from the replaced journal")
                .isEqualTo(expected);
        assertThat(restoreOver(database, newer, force))
                .as("the successor was never deleted")
                .containsExactly("revoked", "valid");
    }

    @Test
    void whatBelongsToASecretThatCannotComeBackLosesThisOwner() throws Exception {
        byte[] backup;
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            for (ResourceKey owner : List.of(secret("gone"), secret("kept"))) {
                node.put(owner, "one");
            }
            createOwned(node, map("claim"), "gone");
            createOwned(node, secret("shared"), "gone", "kept");
            node.delete(secret("gone"));
            await().untilAsserted(() -> assertThat(
                            column(database, "SELECT event_ser_manifest FROM event_journal WHERE ordering = 1"))
                    .containsExactly("1 erased"));
            backup = backup(node.persistence().history());
        }
        Restoration.run(
                PersistenceSettings.from(with(database, "ca.key")),
                new ByteArrayInputStream(backup),
                new Restoration.Options(Map.of(), true, new PointInTime.Revision(4)));

        assertThat(column(database, READABLE)).containsOnly(map("claim").path());
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            assertThat(node.feed().find(map("claim")).orElseThrow().header().owners())
                    .isEmpty();
            assertThat(node.feed().find(secret("shared")).orElseThrow().header().owners())
                    .extracting(owner -> owner.name())
                    .containsExactly("kept");
            assertThat(differences(node)).isEmpty();
        }
    }

    private static void createOwned(TestNode node, ResourceKey key, String... owners) {
        ObjectNode tree = Entries.object(key, Map.of(), "hunter2").tree();
        for (String owner : owners) {
            tree.withArray("/metadata/ownerReferences")
                    .addObject()
                    .put("apiVersion", "v1")
                    .put("kind", "Secret")
                    .put("name", owner)
                    .put(
                            "uid",
                            Objects.requireNonNull(node.get(secret(owner)).object())
                                    .header()
                                    .uid());
        }
        node.entities()
                .write(new WriteRequest.Create(key, tree, TestNode.options()))
                .toCompletableFuture()
                .join();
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
