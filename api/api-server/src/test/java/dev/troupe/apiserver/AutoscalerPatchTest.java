package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A patch through {@code autoscaling/v1} keeps the metrics that it does not name. */
final class AutoscalerPatchTest {
    private static final String V1 = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers/web";
    private static final String V2 = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
    private static final String AUTOSCALER = """
            {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
             "spec": {"maxReplicas": 3, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
              "metrics": [
               {"type": "Resource", "resource": {"name": "memory", "target": {"type": "Utilization", "averageUtilization": 70}}},
               {"type": "Resource", "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 50}}}]}}""";

    private static JsonNode metricsAfter(ServerFixture server, String type, String patch) throws Exception {
        HttpResponse<String> answer = server.patch(V1, type, patch);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return server.json(V2 + "/web").at("/spec/metrics");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/merge-patch+json", "application/strategic-merge-patch+json"})
    void theOtherMetricsStay(String type) throws Exception {
        try (ServerFixture server = new ServerFixture()) {
            assertThat(server.post(V2, AUTOSCALER).statusCode()).isEqualTo(201);
            String target = "{\"spec\": {\"targetCPUUtilizationPercentage\": %s}}";
            assertThat(metricsAfter(server, type, target.formatted(60)).findValuesAsText("averageUtilization"))
                    .containsExactly("70", "60");
            assertThat(metricsAfter(server, type, target.formatted("null")).findValuesAsText("name"))
                    .containsExactly("memory");

            metricsAfter(server, type, target.formatted(40));
            String others = "{\"metadata\": {\"annotations\": {\"autoscaling.alpha.kubernetes.io/metrics\": null}}}";
            assertThat(metricsAfter(server, type, others).findValuesAsText("averageUtilization"))
                    .containsExactly("40");

            String stale =
                    "{\"metadata\": {\"resourceVersion\": \"1\"}, \"spec\": {\"targetCPUUtilizationPercentage\": 9}}";
            assertThat(server.patch(V1, type, stale).statusCode()).isEqualTo(409);
        }
    }
}
