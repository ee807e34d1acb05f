package dev.troupe.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.support.Entries;
import dev.troupe.protocol.history.SpaceReport.Disk;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class WriteThrottleTest {
    private static final long MIB = 1024 * 1024;
    private static final String CONTROLLER =
            UserInfo.controller("replicaset-controller").user();
    private static final StoredObject SMALL = object("configmaps/a/small", 10);
    private static final StoredObject LARGE = object("configmaps/a/large", 512 * 1024);

    private long now;
    private final WriteThrottle gate = new WriteThrottle(() -> now);

    private static StoredObject object(String path, int bytes) {
        return Entries.object(ResourceKey.parse(path), Map.of(), "x".repeat(bytes));
    }

    private static StoredObject terminating(String... finalizers) {
        ObjectNode tree = SMALL.tree();
        ObjectNode metadata = tree.withObject("metadata").put("deletionTimestamp", "2026-01-01T00:00:00Z");
        List.of(finalizers).forEach(metadata.putArray("finalizers")::add);
        return StoredObject.of(SMALL.key(), tree);
    }

    private static JournalEntry entry(String user, ChangeType type, StoredObject object, String patch) {
        return new JournalEntry(
                type,
                new ObjectEvent(List.of(), Json.read(patch), new UserInfo(user, List.of()), "", Instant.EPOCH),
                object);
    }

    private int code(String user, @Nullable StoredObject before, ChangeType type, StoredObject after, String patch) {
        ApiException refusal = gate.refusal(before, entry(user, type, after, patch));
        return refusal == null ? 200 : refusal.code();
    }

    private int update(String user, StoredObject object) {
        return code(user, object, ChangeType.UPDATED, object, "{}");
    }

    /** How many of a thousand writes at once are accepted. */
    private int accepted(String user, StoredObject object) {
        int count = 0;
        while (count < 1000 && update(user, object) == 200) {
            count++;
        }
        return count;
    }

    private void free(long mebibytes) {
        gate.update(new Disk("m1", mebibytes * MIB, 48 * MIB, List.of(), List.of()), 0, 1024 * MIB);
    }

    @Test
    void slowsNobodyWhileThereIsRoom() {
        free(20_000);

        assertThat(accepted("ci", LARGE)).isEqualTo(1000);
        assertThat(gate.slowed()).isEmpty();
    }

    @Test
    void slowsOnlyTheNoisyWriterAndLetsItGoOnLater() {
        free(88);

        assertThat(accepted("dev", LARGE)).isEqualTo(10);
        assertThat(gate.refusal(LARGE, entry("dev", ChangeType.UPDATED, LARGE, "{}")))
                .hasMessageContaining(
                        "dev writes too much and is slowed, because the disk of the control node m1 has 88 MiB free");
        assertThat(update("dev", LARGE)).isEqualTo(429);
        assertThat(code("dev", LARGE, ChangeType.DELETED, LARGE, "{}")).isEqualTo(200);
        assertThat(update("alice", LARGE)).isEqualTo(200);
        assertThat(gate.slowed()).containsExactly("dev");

        now += TimeUnit.MINUTES.toNanos(2);
        free(88);
        assertThat(gate.slowed()).isEmpty();
        assertThat(accepted("dev", LARGE)).isEqualTo(2);
    }

    @Test
    void aLargeHistorySlowsTooButAControllerOnlyInItsBusyNamespace() {
        gate.update(null, 41 * MIB, 80 * MIB);

        assertThat(accepted(CONTROLLER, LARGE)).isEqualTo(10);
        assertThat(update(CONTROLLER, object("pods/b/web", 10))).isEqualTo(200);
        assertThat(gate.slowed()).containsExactly(CONTROLLER + " in the namespace a");
    }

    @Test
    void belowTheReserveItTakesDeletionsAndWhatKeepsTheClusterAlive() {
        free(47);

        assertThat(gate.refusal(null, entry("alice", ChangeType.CREATED, SMALL, "{}")))
                .hasMessageContaining("only deletions are accepted, because the disk of the control node m1 has 47 MiB"
                        + " free, and its reserve is 48 MiB");
        assertThat(update("alice", SMALL)).isEqualTo(507);
        assertThat(update("alice", terminating("a"))).isEqualTo(507);
        assertThat(update(CONTROLLER, object("events/a/e", 10))).isEqualTo(507);
        assertThat(List.of(
                        code("alice", SMALL, ChangeType.DELETED, SMALL, "{}"),
                        code("alice", SMALL, ChangeType.UPDATED, terminating("a", "b"), "{}"),
                        code("alice", terminating("a", "b"), ChangeType.UPDATED, terminating("a"), "{}"),
                        code("alice", SMALL, ChangeType.UPDATED, SMALL, "{\"status\":{}}"),
                        update("alice", object("leases.coordination.k8s.io/a/leader", 10)),
                        update("alice", object("configmaps/kube-system/troupe-revoked-certificates", 10)),
                        code(CONTROLLER, null, ChangeType.CREATED, object("pods/a/web", 10), "{}")))
                .containsOnly(200);
        assertThat(accepted("alice", object("leases.coordination.k8s.io/a/large", 512 * 1024)))
                .isEqualTo(4);
    }
}
