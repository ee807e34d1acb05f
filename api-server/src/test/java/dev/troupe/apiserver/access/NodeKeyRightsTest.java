package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.protocol.network.EncryptionKeys;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which WireGuard keys a worker may publish. */
final class NodeKeyRightsTest {

    private static String key(String key) {
        return "{\"metadata\":{\"annotations\":{\"" + EncryptionKeys.PUBLIC_KEY + "\":\"" + key + "\"}}}";
    }

    @Test
    void aWorkerPublishesAKeyOfItsOwnOnItsOwnNode(@TempDir Path directory) throws Exception {
        try (ServerFixture server = new ServerFixture();
                WorkerFixture worker = new WorkerFixture(server, directory, "w1")) {
            server.cluster.create(WorkerFixture.object("Node", "", "w1"));
            ObjectNode other = WorkerFixture.object("Node", "", "w2");
            Json.child(other, "metadata").putObject("annotations").put(EncryptionKeys.PUBLIC_KEY, "theirs");
            server.cluster.create(other);

            assertThat(worker.merge("/api/v1/nodes/w1", key("mine")).statusCode())
                    .isEqualTo(200);
            assertThat(worker.merge("/api/v1/nodes/w2", key("mine")).statusCode())
                    .isEqualTo(403);
            assertThat(worker.merge("/api/v1/nodes/w1", key("theirs")).body())
                    .contains("may not report theirs, which is not its own");
        }
    }
}
