package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A worker whose Node was last reported by a version that is too old. */
final class RetiredWorkerTest {
    private static final String STATUS = "/api/v1/nodes/w1/status";

    private static String ready(String field) {
        return "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"True\"}]," + field + "}}";
    }

    @Test
    void becomesReadyOnlyAfterItsUpgrade(@TempDir Path directory) throws Exception {
        try (ServerFixture server = new ServerFixture();
                WorkerFixture worker = new WorkerFixture(server, directory, "w1")) {
            var node = WorkerFixture.object("Node", "", "w1");
            node.withObject("/status/nodeInfo").put("kubeletVersion", "v1.36.0-troupe");
            node.withArray("/status/declaredFeatures").add("TroupeClusterVersion6");
            server.cluster.put(node);

            HttpResponse<String> old = worker.merge(STATUS, ready("\"nodeInfo\":{\"bootID\":\"second\"}"));
            assertThat(old.statusCode()).isEqualTo(403);
            assertThat(old.body())
                    .contains(
                            "runs a Troupe older than 0.5.0",
                            "Stop all nodes",
                            "or upgrade node by node to 0.5.0 first");

            HttpResponse<String> upgraded =
                    worker.merge(STATUS, ready("\"declaredFeatures\":[\"TroupeClusterVersion7\"]"));
            assertThat(upgraded.statusCode()).as(upgraded.body()).isEqualTo(200);
        }
    }
}
