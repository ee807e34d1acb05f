package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import java.net.http.HttpResponse;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the time after which a pod is stopped may change. */
final class StopAfterAdmissionTest {
    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        String node = """
            {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "%s"},
             "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}""";
        server.cluster.create((ObjectNode) Json.read(node.formatted("ready", "True")));
        server.cluster.create((ObjectNode) Json.read(node.formatted("lost", "Unknown")));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lost  | ''                            | "troupe.dev/stop-after": "1m"  | 403
            lost  | ''                            | "troupe.dev/exclusive": "true" | 403
            lost  | "troupe.dev/stop-after": "5m" | "troupe.dev/stop-after": "1m"  | 403
            lost  | "troupe.dev/stop-after": "5m" | "troupe.dev/stop-after": "9m"  | 200
            lost  | "troupe.dev/stop-after": "5m" | "troupe.dev/stop-after": null  | 200
            lost  | "troupe.dev/stop-after": "5m" | "note": "any"                  | 200
            ready | "troupe.dev/stop-after": "5m" | "troupe.dev/stop-after": "1m"  | 200
            """)
    void aLostNodeIsNotExpectedToStopAPodEarlier(String node, String before, String change, int code) throws Exception {
        String name = "pod-" + UUID.randomUUID();
        server.cluster.create((ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"namespace": "default", "name": "%s", "annotations": {%s}},
             "spec": {"nodeName": "%s", "containers": [{"name": "a", "image": "i"}]}}""".formatted(name, before, node)));
        HttpResponse<String> answer = server.patch(
                "/api/v1/namespaces/default/pods/" + name,
                "application/merge-patch+json",
                "{\"metadata\": {\"annotations\": {" + change + "}}}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(code);
    }
}
