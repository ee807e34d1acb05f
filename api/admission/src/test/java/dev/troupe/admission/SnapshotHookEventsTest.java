package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.SnapshotHooks;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SnapshotHookEventsTest {
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    private ObjectNode run() {
        ResourceKey pod = ResourceKey.parse("pods/shop/db");
        return new SnapshotHooks.Run("a", pod, "u", "7", "db", SnapshotHooks.AFTER).event(clock.instant());
    }

    private ResourceKey create(ObjectNode event, UserInfo caller) {
        WriteOptions options = WriteOptions.internal(caller, "test", clock.instant());
        TestChain.before(cluster, clock)
                .write(new WriteRequest.Create(Builders.key(event), event, options))
                .toCompletableFuture()
                .join();
        return Builders.key(event);
    }

    @BeforeEach
    void createNamespace() {
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", "shop");
        cluster.put(namespace);
    }

    @Test
    void anOrdinaryEventAboutAnObjectOfSuchANameIsAcceptedAndIsNoRun() {
        for (String pod : List.of("troupe-snapshot-hook", SnapshotHooks.EVENT_PREFIX + new UUID(1, 2))) {
            ObjectNode event = run();
            Json.child(event, "metadata").put("name", pod + ".18a3f0c2d4e5b678");
            assertThat(SnapshotHooks.isEvent(Builders.key(event))).as(pod).isFalse();
            assertThat(cluster.find(create(event, new UserInfo("bob", List.of()))))
                    .isPresent();
        }
    }

    @Test
    void onlyNodesRecordRuns() {
        assertThat(cluster.find(create(run(), UserInfo.node("a")))).isPresent();
        assertThatThrownBy(() -> create(run(), new UserInfo("bob", List.of())))
                .hasMessageContaining("only nodes may write events with the name troupe-snapshot-hook.UUID");
    }
}
