package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.column;
import static dev.troupe.persistence.history.Journals.differences;
import static dev.troupe.persistence.history.Journals.map;
import static dev.troupe.persistence.history.Journals.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.protocol.history.KeepTimes;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.WriteRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Restorations of Secrets that were deleted later. */
class ITRestoredSecrets extends WithEncryptedSecrets {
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

    @Test
    void aSecretWhoseLastChangeWasErasedComesBackAsTheFullBackupHasIt() throws Exception {
        Path full = files.resolve("full");
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            node.put(secret("changed"), "one");
            node.put(secret("replaced"), "predecessor");
            Files.write(full, backup(node.persistence().history()));
            node.put(secret("changed"), "two");
            node.delete(secret("replaced"));
            node.put(secret("replaced"), "successor");
            List.of(secret("changed"), secret("replaced")).forEach(node::delete);
            await().untilAsserted(() -> assertThat(column(database, "SELECT event_ser_manifest FROM event_journal"))
                    .containsOnly("1 erased"));
        }
        PersistenceSettings settings = PersistenceSettings.from(with(database, "ca.key"));
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        BackupFiles.join(List.of(full, changesAfter(2, settings)), joined, Instant.now());

        Restoration.Restored restored = Restoration.run(
                settings,
                new ByteArrayInputStream(joined.toByteArray()),
                new Restoration.Options(Map.of(), true, new PointInTime.Revision(5)));
        assertThat(restored.outdated()).containsExactly("secrets/default/changed");
        assertThat(restored.erased()).containsExactly("secrets/default/replaced");
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            assertThat(state(node.persistence().history(), node.feed().head()))
                    .singleElement()
                    .asString()
                    .matches("secrets/default/changed@\\d+ one");
            node.put(secret("changed"), "two");
            assertThat(differences(node)).isEmpty();
        }
    }

    private Path changesAfter(long revision, PersistenceSettings settings) throws Exception {
        Path file = files.resolve("changes");
        return Restoration.within(settings, source -> {
            try (Snapshot snapshot = Snapshot.open(source, RowCipher.NONE);
                    OutputStream out = Files.newOutputStream(file)) {
                BackupWriter.writeChanges(snapshot, revision, out, Instant.now());
                return file;
            }
        });
    }

    @Test
    void whatWasRotatedUnderItsNameStaysDeletedAfterCompaction() throws Exception {
        byte[] older;
        try (TestNode node = new TestNode(with(database, "ca.key"))) {
            createToken(node, "revoked");
            createToken(node, "valid");
            node.put(secret("password"), "hunter2");
            node.put(TroupeState.SIGNING_KEYS, "leaked");
            older = backup(node.persistence().history());
            List.of(secret("revoked"), secret("password"), TroupeState.SIGNING_KEYS)
                    .forEach(node::delete);
            createToken(node, "revoked");
            node.put(secret("password"), "new");
            node.put(TroupeState.SIGNING_KEYS, "new");
            node.put(secret("valid"), "changed");
        }
        Journals.execute(database, "DELETE FROM event_journal WHERE ordering <= 7");
        assertThat(restoreOver(database, older, new Restoration.Options(Map.of(), true, null)))
                .containsExactly(
                        "not " + TroupeState.SIGNING_KEYS.path(), "not secrets/default/revoked", "valid", "password");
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
}
