package dev.troupe.multijvm.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The usage of containers that use the processor, in {@code kubectl top} and for autoscalers. */
@SharedCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ITAutoscaling {
    /** Some rounds of nodes that measure every 10 s and of autoscalers that reconcile every 15 s. */
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Uses as much of the processor as its limit allows, until the file {@code /tmp/idle} exists. */
    private static final String BUSY = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 1
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: main
                    image: busybox:1.37
                    command: [sh, -c, "while [ ! -e /tmp/idle ]; do :; done; sleep 3600"]
                    resources: {requests: {cpu: 40m}, limits: {cpu: 80m}}
                  - {name: quiet, image: "busybox:1.37", command: [sleep, "3600"], resources: {requests: {cpu: 10m}}}
            """;

    private Workspace workspace;
    private Kubectl kubectl;

    @BeforeEach
    void enter(Workspace workspace) {
        this.workspace = workspace;
        this.kubectl = workspace.kubectl();
    }

    private static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(condition);
    }

    private int replicas() {
        return kubectl.json("get", "deployment", "web")
                .at("/status/readyReplicas")
                .asInt();
    }

    private List<String> pods() {
        return kubectl.run("get", "pods", "-o", "name").lines().toList();
    }

    @Test
    void followsTheLoadUpAndDown() {
        workspace.apply(BUSY);
        workspace.apply("""
                apiVersion: autoscaling/v2
                kind: HorizontalPodAutoscaler
                metadata: {name: web}
                spec:
                  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
                  maxReplicas: 3
                  metrics:
                  - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
                  behavior: {scaleDown: {stabilizationWindowSeconds: 0, selectPolicy: Disabled}}
                """);
        awaitTrue(() -> replicas() == 3);
        workspace.awaitEvent(
                "web", "SuccessfulRescale", "cpu resource utilization (percentage of request) above target");
        showsTheUsage();
        assertThat(kubectl.run("get", "hpa", "web"))
                .containsPattern("NAME +REFERENCE +TARGETS +MINPODS +MAXPODS +REPLICAS +AGE\n"
                        + "web +Deployment/web +cpu: \\d+%/50% +1 +3 +[123] ");
        pods().forEach(pod -> kubectl.run("exec", pod, "-c", "main", "--", "touch", "/tmp/idle"));
        // Not earlier, because the pods' usage also falls when other tests take the processor.
        kubectl.run(
                "patch", "hpa", "web", "-p", "{\"spec\":{\"behavior\":{\"scaleDown\":{\"selectPolicy\":\"Max\"}}}}");
        awaitTrue(() -> replicas() == 1);
        workspace.awaitEvent("web", "SuccessfulRescale", "New size: 1; reason: All metrics below target");
        assertThat(kubectl.run("describe", "hpa", "web")).contains("ScalingActive", "ValidMetricFound");
    }

    private void showsTheUsage() {
        awaitTrue(() -> kubectl.attempt("", "top", "pod").out().lines().count() == 4);
        String containers = kubectl.run("top", "pod", "--containers", "--sort-by=cpu");
        for (String name : List.of("main", "quiet")) {
            assertThat(containers.lines().filter(line -> line.matches("web-\\S+ +" + name + " +\\d+m +\\d+Mi *")))
                    .as(containers)
                    .hasSize(3);
        }
        assertThat(kubectl.run("top", "pod", "-l", "app=web", "--sum")).contains("________");
        assertThat(kubectl.run("top", "node").lines().skip(1))
                .allMatch(line -> line.matches("\\S+ +\\d+m +\\d+% +\\d+Mi +\\d+% *"));
    }

    @Test
    void kubectlMakesAutoscalers() {
        workspace.apply(BUSY.replace("replicas: 1", "replicas: 0"));
        assertThat(kubectl.run("autoscale", "deployment", "web", "--min=2", "--max=4", "--cpu-percent=70"))
                .isEqualTo("horizontalpodautoscaler.autoscaling/web autoscaled\n");
        JsonNode old = kubectl.json("get", "horizontalpodautoscalers.v1.autoscaling", "web");
        assertThat(old.path("apiVersion").asText()).isEqualTo("autoscaling/v1");
        assertThat(old.at("/spec/targetCPUUtilizationPercentage").asInt()).isEqualTo(70);
        awaitTrue(() -> kubectl.run("describe", "hpa", "web").contains("ScalingDisabled"));
        kubectl.run("scale", "deployment", "web", "--replicas=1");
        awaitTrue(() -> replicas() == 2);
        kubectl.run("delete", "deployment", "web");
        workspace.awaitEvent("web", "FailedGetScale", "deployments/scale.apps \"web\" not found");
    }
}
