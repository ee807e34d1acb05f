package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.differences;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.WriteRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ITRestoredRevocations {
    private static final ResourceKey LIST = TroupeState.REVOKED_CERTIFICATES;
    private static final ResourceKey DELETED = ResourceKey.parse("secrets/kube-system/bootstrap-token-aaaaaa");
    private static final ResourceKey VALID = ResourceKey.parse("secrets/kube-system/bootstrap-token-bbbbbb");
    private static final ResourceKey SYSTEM = ResourceKey.parse("namespaces//kube-system");
    private static final ResourceKey BINDING = ResourceKey.parse("rolebindings.rbac.authorization.k8s.io/shop/team");
    private static final ResourceKey ACCOUNT = ResourceKey.parse("serviceaccounts/shop/deployer");
    private static final ResourceKey TOKEN = ResourceKey.parse("secrets/shop/deployer-token");
    private static final String TEAM = "{\"roleRef\": {\"kind\": \"Role\", \"name\": \"edit\"}, \"subjects\": [%s]}";
    private static final String BOB = "{\"kind\": \"User\", \"name\": \"bob\"}";
    private static final String ALICE = "2020-01-01T00:00:00Z alice";
    private static final String THIEF = "2020-01-02T00:00:00Z thief";

    private static void backUp(TestNode node, Path file) throws Exception {
        try (OutputStream out = Files.newOutputStream(file)) {
            node.persistence().history().backup(out);
        }
    }

    private static Restoration.Restored restore(DatabaseAddress target, Path backup, Restoration.Options options)
            throws Exception {
        try (InputStream source = Files.newInputStream(backup)) {
            return Restoration.run(PersistenceSettings.from(TestSystem.local(target)), source, options);
        }
    }

    @Test
    void keepsTheRevocationsInTheDatabaseInTheBackupAndInANewerOne(@TempDir Path directory) throws Exception {
        DatabaseAddress own = TestDatabase.create();
        Path older = directory.resolve("older");
        Path newer = directory.resolve("newer");
        try (TestNode node = new TestNode(TestSystem.local(own))) {
            for (ResourceKey key :
                    List.of(DELETED, VALID, TroupeState.SIGNING_KEYS, TroupeState.POD_CA, CaRotationKeys.CONFIG_MAP)) {
                node.put(key, "content");
            }
            node.append(Entries.creation(OwnTrustBundles.PODS, "ca"), 1)
                    .toCompletableFuture()
                    .join();
            node.put(LIST, ALICE);
            backUp(node, older);
            List.of(DELETED, TroupeState.SIGNING_KEYS, TroupeState.POD_CA, CaRotationKeys.CONFIG_MAP)
                    .forEach(node::delete);
            node.put(TroupeState.SIGNING_KEYS, "new keys");
            ObjectNode list = Entries.object(LIST, Map.of(), ALICE).tree();
            Json.child(list, "data").put("later", THIEF).put("lockout", "2999-01-01T00:00:00Z admin");
            node.entities()
                    .write(new WriteRequest.Update(LIST, "", list, TestNode.options()))
                    .toCompletableFuture()
                    .join();
            backUp(node, newer);
        }

        assertThat(restore(own, older, new Restoration.Options(Map.of(), true, null))
                        .revoked())
                .hasSize(6)
                .contains("the certificates of thief. They were revoked later, and stay revoked");
        assertKept(own);

        DatabaseAddress beforeTheList = TestDatabase.create();
        restore(beforeTheList, newer, new Restoration.Options(Map.of(), false, new PointInTime.Revision(6)));
        assertKept(beforeTheList);

        DatabaseAddress empty = TestDatabase.create();
        restore(empty, older, new Restoration.Options(Map.of(), false, null).withNewer(newer));
        assertKept(empty);
    }

    @Test
    void asksBeforeAccessReturnsAndChangesNothingAfterARefusal(@TempDir Path directory) throws Exception {
        DatabaseAddress own = TestDatabase.create();
        Path older = backUpAccess(own, directory);
        try (TestNode node = new TestNode(TestSystem.local(own))) {
            append(node, ChangeType.UPDATED, BINDING, TEAM.formatted(BOB), 2);
            append(node, ChangeType.DELETED, ACCOUNT, "{}", 2);
        }
        List<String> listed = new ArrayList<>();
        RestoreConsent refusing = returning -> {
            listed.addAll(returning);
            throw new IOException("no");
        };
        Restoration.Options options = new Restoration.Options(Map.of(), true, null);
        assertThatThrownBy(() -> restore(own, older, options.asking(refusing))).hasMessage("no");
        assertThat(listed)
                .containsExactly(
                        BINDING.path() + ": Role edit for User thief",
                        ACCOUNT.path() + ": its tokens that have not expired");
        assertThat(existing(own)).containsExactly(BINDING, TOKEN, DELETED);

        restore(own, older, options.asking(_ -> {}));
        assertThat(existing(own)).containsExactly(BINDING, ACCOUNT, TOKEN, DELETED);
        restore(own, older, options.asking(refusing));
    }

    @Test
    void aTokenStaysDeletedWhenTheRowsOfItsDeletionAreCompacted(@TempDir Path directory) throws Exception {
        DatabaseAddress own = TestDatabase.create();
        Path older = backUpAccess(own, directory);
        forgetSecrets(own);
        assertThat(restore(own, older, new Restoration.Options(Map.of(), true, null))
                        .revoked())
                .hasSize(2);
        assertThat(existing(own)).containsExactly(BINDING, ACCOUNT);

        // In a later era, a restoration may have removed them. So they return, but not unasked.
        List<String> listed = new ArrayList<>();
        forgetSecrets(own);
        restore(own, older, new Restoration.Options(Map.of(), true, null).asking(listed::addAll));
        assertThat(listed).containsExactly(DELETED.path() + ": its token", TOKEN.path() + ": its token");
    }

    @Test
    void theJournalOfAnotherClusterHasRevokedNothing(@TempDir Path directory) throws Exception {
        Path older = backUpAccess(TestDatabase.create(), directory);
        DatabaseAddress other = TestDatabase.create();
        try (TestNode node = new TestNode(TestSystem.local(other))) {
            append(node, ChangeType.CREATED, SYSTEM, "{\"metadata\": {\"uid\": \"other\"}}", 1);
            IntStream.range(0, 10).forEach(number -> node.put(ResourceKey.parse("configmaps/shop/c" + number), "x"));
        }
        List<String> listed = new ArrayList<>();
        restore(other, older, new Restoration.Options(Map.of(), true, null).asking(listed::addAll));
        assertThat(listed).isEmpty();
        assertThat(existing(other)).containsExactly(BINDING, ACCOUNT, TOKEN, DELETED);
    }

    private static Path backUpAccess(DatabaseAddress database, Path directory) throws Exception {
        Path file = directory.resolve("older");
        try (TestNode node = new TestNode(TestSystem.local(database))) {
            append(node, ChangeType.CREATED, SYSTEM, "{\"metadata\": {\"uid\": \"own\"}}", 1);
            append(node, ChangeType.CREATED, BINDING, TEAM.formatted(BOB + ", " + BOB.replace("bob", "thief")), 1);
            append(node, ChangeType.CREATED, ACCOUNT, "{}", 1);
            append(node, ChangeType.CREATED, TOKEN, "{\"type\": \"kubernetes.io/service-account-token\"}", 1);
            node.put(DELETED, "content");
            backUp(node, file);
            node.put(ResourceKey.parse("configmaps/shop/later"), "content");
        }
        return file;
    }

    private static void append(TestNode node, ChangeType type, ResourceKey key, String fields, long number) {
        ObjectNode tree = (ObjectNode) Json.read(fields);
        tree.put("apiVersion", "v1").put("kind", "Thing"); // a row without them counts as damaged
        Json.child(tree, "metadata").put("name", key.name()).put("namespace", key.namespace());

        JournalEntry entry = new JournalEntry(type, Entries.creation(key, "").event(), StoredObject.of(key, tree));
        node.append(entry, number).toCompletableFuture().join();
    }

    /** Leaves the journal as a compaction does after the deletion of all Secrets. */
    private static void forgetSecrets(DatabaseAddress address) throws Exception {
        Restoration.within(PersistenceSettings.from(TestSystem.local(address)), database -> {
            try (Connection connection = database.dedicated();
                    Statement statement = connection.createStatement()) {
                return statement.executeUpdate(
                        "DELETE FROM event_journal WHERE starts_with(persistence_id, 'secrets/')");
            }
        });
    }

    private static List<ResourceKey> existing(DatabaseAddress database) throws Exception {
        try (TestNode node = new TestNode(TestSystem.local(database))) {
            return Stream.of(BINDING, ACCOUNT, TOKEN, DELETED)
                    .filter(key -> node.feed().find(key).isPresent())
                    .toList();
        }
    }

    private static void assertKept(DatabaseAddress database) throws Exception {
        try (TestNode node = new TestNode(TestSystem.local(database))) {
            assertThat(node.feed().find(LIST).orElseThrow().view().path("data"))
                    .isEqualTo(Json.object().put("k", ALICE).put("later", THIEF));
            assertThat(List.of(
                            DELETED,
                            VALID,
                            TroupeState.SIGNING_KEYS,
                            TroupeState.POD_CA,
                            OwnTrustBundles.PODS,
                            CaRotationKeys.CONFIG_MAP))
                    .filteredOn(key -> node.feed().find(key).isPresent())
                    .containsExactly(VALID);
            node.put(TroupeState.SIGNING_KEYS, "new keys");
            node.put(LIST, ALICE);
            assertThat(differences(node)).isEmpty();
        }
    }
}
