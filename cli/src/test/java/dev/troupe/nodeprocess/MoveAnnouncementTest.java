package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Json;
import dev.troupe.cluster.join.MoveAnnouncement;
import dev.troupe.kubeletapi.NodeTrust;
import dev.troupe.node.remote.ControlNodeAddresses;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.testkit.Builders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MoveAnnouncementTest {
    @Test
    void workersStoreTheNewAddressOfAControlNode(@TempDir Path directory) throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        try (ControlNodesUnderTest nodes = new ControlNodesUnderTest(directory)) {
            ControlCertificates control = nodes.certificates("c1");
            Path memory = control.node().controlNodesFile();
            ControlNodeAddresses known = new ControlNodeAddresses(List.of("127.0.0.9:6443"), memory);
            nodes.startEndpoint("w1").whenControlNodeMoves(known::add);
            nodes.cluster.create(Builders.node("c1")
                    .label(NodeKeys.CONTROL_LABEL, "")
                    .with(node -> Json.child(node, "status")
                            .putArray("addresses")
                            .addObject()
                            .put("type", "InternalIP")
                            .put("address", control.node().address())));
            Files.createFile(control.node().movedFile());
            NodeTrust link = control.open().link();

            new MoveAnnouncement(
                            control.node().moved(),
                            6443,
                            () -> link.identity().get().tls(link.authorities(), InstantSource.system()),
                            nodes.cluster)
                    .start(end);

            await().until(() -> !Files.exists(control.node().movedFile()));
            assertThat(known.all()).containsExactly("127.0.0.1:6443", "127.0.0.9:6443");
            assertThat(memory).hasContent("127.0.0.1:6443");
        } finally {
            end.complete(null);
        }
    }
}
