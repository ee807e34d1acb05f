package dev.troupe.persistence.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.TroupeState;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectMemoryTest {
    private static final int MIB = 1 << 20;
    private static final int LARGE = MIB / 2; // with its metadata, it needs a whole region
    private static final UserInfo ADMINISTRATOR = new UserInfo("root", List.of(UserInfo.MASTERS));
    private static final UserInfo ALICE = new UserInfo("alice", List.of());
    private static final UserInfo CONTROLLER = UserInfo.controller("replicaset-controller");

    private final ObjectMemory memory = new ObjectMemory(60 * MIB);

    @Test
    void theNamespaceThatFillsTheHeapIsStoppedFirst() {
        assertThat(fill("greedy", 100)).isEqualTo(20);

        assertThat(isRefused(ALICE, null, object("greedy", "small", 1))).isTrue();
        assertThat(isRefused(CONTROLLER, null, object("greedy", "large", LARGE)))
                .isTrue();
        assertThat(isRefused(ALICE, null, object("modest", "a", LARGE))).isFalse();

        memory.changed("greedy", object("greedy", "0", LARGE), null);
        assertThat(isRefused(ALICE, null, object("greedy", "small", 1))).isFalse();
    }

    @Test
    void manyNamespacesGetHalfOfTheHeapTogether() {
        int stored = 0;
        for (int i = 0; i < 100; i++) {
            stored += fill("team-" + i, 1);
        }

        assertThat(stored).isEqualTo(30);
    }

    @Test
    void whatKeepsTheClusterRunningOrFreesMemoryGoesOn() {
        fill("kube-system", 100);
        StoredObject large = object("kube-system", "0", LARGE);
        StoredObject larger = object("kube-system", "0", 2 * LARGE);

        assertThat(isRefused(ALICE, large, larger)).isTrue();
        assertThat(isRefused(ALICE, larger, large)).isFalse();
        assertThat(isRefused(CONTROLLER, large, larger)).isFalse();
        assertThat(isRefused(CONTROLLER, null, large)).isFalse();
        assertThat(memory.refusal(large, entry(ChangeType.DELETED, ALICE, larger)))
                .isNull();
    }

    @Test
    void aFullNamespaceHealsUntilItsReserveIsUsedUp() {
        fill("full", 100);
        StoredObject small = object("full", "small", 1);
        StoredObject grown = object("full", "small", 100);

        assertThat(isRefused(CONTROLLER, null, small)).isFalse();
        assertThat(isRefused(ADMINISTRATOR, null, small)).isFalse();
        assertThat(isRefused(ALICE, small, grown)).isFalse();

        for (int i = 0; i < 5; i++) {
            memory.changed("full", null, object("full", "more-" + i, LARGE));
        }
        assertThat(isRefused(CONTROLLER, null, small)).isTrue();
        assertThat(isRefused(ALICE, small, grown)).isTrue();
    }

    @Test
    void aLargeNamespaceHealsAfterOthersHaveFilledTheHeap() {
        fill("production", 6);
        for (int i = 0; i < 100; i++) {
            fill("team-" + i, 1);
        }

        assertThat(isRefused(CONTROLLER, null, object("production", "small", 1)))
                .isFalse();
        assertThat(isRefused(ALICE, null, object("production", "small", 1))).isTrue();
    }

    @Test
    void aUserCanBeRevokedInAFullCluster() {
        for (int i = 0; i < 50; i++) {
            memory.changed("kube-system", null, object("kube-system", "" + i, LARGE));
        }

        assertThat(isRefused(ADMINISTRATOR, null, object("kube-system", "other", 1)))
                .isTrue();
        assertThat(isRefused(ADMINISTRATOR, null, object("kube-system", TroupeState.REVOKED_CERTIFICATES.name(), 1)))
                .isFalse();
    }

    @Test
    void theNamespaceOfAnAddOnIsNotPartOfTheCluster() {
        fill("kube-flannel", 100);

        assertThat(isRefused(CONTROLLER, null, object("kube-flannel", "more", LARGE)))
                .isTrue();
    }

    /** Returns how many objects that take one MiB were accepted. */
    private int fill(String namespace, int attempts) {
        int stored = 0;
        while (stored < attempts && !isRefused(ALICE, null, object(namespace, "" + stored, LARGE))) {
            memory.changed(namespace, null, object(namespace, "" + stored++, LARGE));
        }
        return stored;
    }

    private boolean isRefused(UserInfo author, @Nullable StoredObject before, StoredObject after) {
        return memory.refusal(before, entry(before == null ? ChangeType.CREATED : ChangeType.UPDATED, author, after))
                != null;
    }

    private static JournalEntry entry(ChangeType type, UserInfo author, StoredObject object) {
        return new JournalEntry(type, new ObjectEvent(List.of(), null, author, "update", Instant.EPOCH, null), object);
    }

    private static StoredObject object(String namespace, String name, int bytes) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        tree.putObject("metadata").put("namespace", namespace).put("name", name);
        tree.putObject("data").put("a", "x".repeat(bytes));
        return StoredObject.of(new ResourceKey("configmaps", namespace, name), tree);
    }
}
