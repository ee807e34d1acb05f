package dev.troupe.cli.kube;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.cli.kube.PodStart.Stage;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PodStartTest {
    private static final JsonNode DEPLOYMENT = Json.read("""
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"web","uid":"d"},"spec":{"replicas":2}}""");
    private static final JsonNode SET =
            Json.read("{\"metadata\":{\"uid\":\"s\",\"ownerReferences\":[{\"uid\":\"d\"}]}}");

    private static JsonNode status(String status) {
        return Json.read("{\"status\":" + status + "}");
    }

    private static JsonNode pod(String name, String owner, String phase) {
        return Json.read("""
                {"metadata":{"name":"%1$s","uid":"%1$s","ownerReferences":[{"uid":"%2$s"}]},"status":{"phase":"%3$s"}}""".formatted(name, owner, phase));
    }

    private static NamespacePods namespace(Map<String, String> errors, JsonNode... pods) {
        return new NamespacePods(List.of(pods), List.of(SET), errors);
    }

    @Test
    void aPodHasStartedEvenIfItHasEnded() {
        assertThat(PodStart.of(status("{\"phase\":\"Running\"}"))).isEqualTo(PodStart.DONE);
        assertThat(PodStart.of(status("""
                {"phase":"Failed","containerStatuses":[{"name":"c","state":{"terminated":
                  {"reason":"Error","exitCode":3,"startedAt":"2026-01-01T00:00:00Z"}}}]}"""))).isEqualTo(PodStart.DONE);
    }

    @Test
    void tellsWhyAContainerCannotStart() {
        assertThat(PodStart.of(status("""
                {"phase":"Pending","containerStatuses":[{"name":"c","state":{"waiting":
                  {"reason":"ErrImagePull","message":"no such image"}}}]}"""))).isEqualTo(PodStart.failed("c: ErrImagePull: no such image"));
        assertThat(PodStart.of(status("""
                {"phase":"Failed","containerStatuses":[{"name":"c","state":{"terminated":
                  {"reason":"StartError","message":"no such file","startedAt":"1970-01-01T00:00:00Z"}}}]}"""))).isEqualTo(PodStart.failed("c: StartError: no such file"));
        assertThat(PodStart.of(status("{\"phase\":\"Failed\",\"reason\":\"Evicted\"}")))
                .isEqualTo(PodStart.failed("Evicted"));
    }

    @Test
    void aPodMayWaitForANodeOrAnImage() {
        assertThat(PodStart.of(status("""
                {"phase":"Pending","conditions":[{"type":"PodScheduled","status":"False","reason":"Unschedulable",
                  "message":"no free ports"}]}"""))).isEqualTo(PodStart.blocked("Unschedulable: no free ports"));
        assertThat(PodStart.of(status("{\"phase\":\"Pending\"}"))).isEqualTo(PodStart.UNDER_WAY);
    }

    @Test
    void aDeploymentHasStartedWithAllItsPods() {
        JsonNode first = pod("a", "s", "Running");
        assertThat(namespace(Map.of(), first, pod("x", "other", "Pending")).start(Workload.DEPLOYMENT, DEPLOYMENT))
                .isEqualTo(PodStart.UNDER_WAY);
        assertThat(namespace(Map.of(), first, pod("b", "s", "Running")).start(Workload.DEPLOYMENT, DEPLOYMENT))
                .isEqualTo(PodStart.DONE);
        assertThat(namespace(Map.of("b", "FailedMount: no such ConfigMap"), first, pod("b", "s", "Pending"))
                        .start(Workload.DEPLOYMENT, DEPLOYMENT))
                .isEqualTo(PodStart.blocked("pod b: FailedMount: no such ConfigMap"));
    }

    @Test
    void tellsWhyThereAreNoPods() {
        assertThat(namespace(Map.of("s", "FailedCreate: exceeded quota")).start(Workload.DEPLOYMENT, DEPLOYMENT))
                .isEqualTo(PodStart.blocked("FailedCreate: exceeded quota"));
        assertThat(namespace(Map.of()).start(Workload.DEPLOYMENT, DEPLOYMENT).stage())
                .isEqualTo(Stage.BLOCKED);
    }

    @Test
    void countsThePodsThatEachKindStarts() {
        assertThat(Workload.JOB.desiredPods(Json.read("{\"spec\":{\"parallelism\":5,\"completions\":2}}")))
                .isEqualTo(2);
        assertThat(Workload.JOB.desiredPods(Json.read("{\"spec\":{\"suspend\":true}}")))
                .isZero();
        assertThat(Workload.DAEMON_SET.desiredPods(Json.read("{\"status\":{\"desiredNumberScheduled\":3}}")))
                .isEqualTo(3);
        assertThat(Workload.CRON_JOB.desiredPods(Json.object())).isZero();
        assertThat(Workload.STATEFUL_SET.desiredPods(Json.object())).isEqualTo(1);
    }
}
