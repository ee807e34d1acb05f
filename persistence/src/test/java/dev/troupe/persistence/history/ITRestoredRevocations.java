package dev.troupe.persistence.history;

import static dev.troupe.persistence.history.Journals.differences;
import static org.assertj.core.api.Assertions.assertThat;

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
import dev.troupe.protocol.object.OwnTrustBundles;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.WriteRequest;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ITRestoredRevocations {
    private static final ResourceKey LIST = TroupeState.REVOKED_CERTIFICATES;
    private static final ResourceKey DELETED = ResourceKey.parse("secrets/kube-system/bootstrap-token-aaaaaa");
    private static final ResourceKey VALID = ResourceKey.parse("secrets/kube-system/bootstrap-token-bbbbbb");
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
    void keepsTheRevocationsInTheDatabaseInTheBackupAndInANewerOne(@TempDir Path folder) throws Exception {
        DatabaseAddress own = TestDatabase.create();
        Path older = folder.resolve("older");
        Path newer = folder.resolve("newer");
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
