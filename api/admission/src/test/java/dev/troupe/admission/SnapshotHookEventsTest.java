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
import org.junit.jupiter.api.Test;

class SnapshotHookEventsTest {
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    private ResourceKey recordRunAs(UserInfo caller) {
        ResourceKey pod = ResourceKey.parse("pods/shop/db");
        ObjectNode event = new SnapshotHooks.Run("a", pod, "u", "7", "db", SnapshotHooks.AFTER).event(clock.instant());
        WriteOptions options = WriteOptions.internal(caller, "test", clock.instant());
        TestChain.before(cluster, clock)
                .write(new WriteRequest.Create(Builders.key(event), event, options))
                .toCompletableFuture()
                .join();
        return Builders.key(event);
    }

    @Test
    void onlyNodesRecordRuns() {
        ObjectNode namespace = Json.object().put("apiVersion", "v1").put("kind", "Namespace");
        namespace.putObject("metadata").put("name", "shop");
        cluster.put(namespace);
        assertThat(cluster.find(recordRunAs(UserInfo.node("a")))).isPresent();
        assertThatThrownBy(() -> recordRunAs(new UserInfo("bob", List.of())))
                .hasMessageContaining("only nodes may write events whose names begin with troupe-snapshot-hook.");
    }
}
