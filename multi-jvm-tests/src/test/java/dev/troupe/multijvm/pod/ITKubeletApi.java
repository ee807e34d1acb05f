package dev.troupe.multijvm.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** What monitoring and log collectors read from a node with real containers. */
@SharedCluster
class ITKubeletApi {
    /** Nodes measure their containers every 10 s, and report them after the second time. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String COLLECTOR = """
            apiVersion: v1
            kind: Pod
            metadata: {name: collector}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
              - name: main
                image: busybox:1.37
                command: [sh, -c, "head -c 100000 /dev/zero > /scratch/file; echo needle; sleep infinity"]
                readinessProbe: {exec: {command: [test, -s, /scratch/file]}, periodSeconds: 1}
                resources: {limits: {memory: 64Mi}}
                volumeMounts:
                - {name: all, mountPath: /var/log, readOnly: true}
                - {name: all, mountPath: /part, subPath: pods, readOnly: true}
                - {name: pods, mountPath: /pods}
                - {name: scratch, mountPath: /scratch}
              volumes:
              - {name: all, hostPath: {path: /var/log}}
              - {name: pods, hostPath: {path: /var/log/pods, type: Directory}}
              - {name: scratch, emptyDir: {}}
            """;

    @Test
    void showsAPodAndItsLogUntilItIsDeleted(ClusterUnderTest cluster, Workspace workspace) {
        workspace.apply(COLLECTOR);
        String uid = workspace.awaitReady("collector").at("/metadata/uid").asText();
        String log = workspace.namespace() + "_collector_" + uid + "/main/0.log";
        String link = "collector_" + workspace.namespace() + "_main-";
        workspace.awaitLogs("needle\n", "collector");
        for (String path : List.of(
                "/var/log/containers/" + link + "*.log", "/var/log/pods/" + log, "/pods/" + log, "/part/" + log)) {
            assertThat(workspace.shell("collector", "cat " + path)).contains(" stdout F needle");
        }
        UnaryOperator<String> node = path -> workspace
                .api()
                .get("/api/v1/nodes/" + cluster.nodeName() + "/proxy" + path)
                .body();
        assertThat(node.apply("/logs/")).contains("<a href=\"pods/\">pods/</a>");
        assertThat(node.apply("/logs/pods/" + log)).contains(" stdout F needle");
        assertThat(node.apply("/runningpods")).contains(uid);
        assertThat(node.apply("/metrics/probes")).contains(uid + "\",probe_type=\"Readiness\",result=\"successful\"");
        assertThat(Json.read(node.apply("/configz"))
                        .at("/kubeletconfig/containerLogMaxSize")
                        .asText())
                .isEqualTo("10Mi");
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> checkSummary(Json.read(node.apply("/stats/summary")), uid));

        workspace.kubectl().run("delete", "pod", "collector");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(node.apply("/logs/containers/")).contains("<pre>").doesNotContain(link);
            assertThat(node.apply("/logs/pods/")).contains("<pre>").doesNotContain(uid);
            assertThat(node.apply("/metrics/probes")).doesNotContain(uid);
        });
    }

    private static void checkSummary(JsonNode summary, String uid) {
        assertPositive(
                summary.path("node"),
                "/memory/usageBytes",
                "/memory/rssBytes",
                "/memory/availableBytes",
                "/network/rxBytes",
                "/fs/capacityBytes",
                "/runtime/imageFs/capacityBytes",
                "/rlimit/maxpid",
                "/rlimit/curproc");
        assertThat(summary.at("/node/systemContainers").findValuesAsText("name"))
                .containsExactly("kubelet", "runtime", "pods");
        assertThat(summary.path("pods").valueStream())
                .filteredOn(pod -> pod.at("/podRef/uid").asText().equals(uid))
                .singleElement()
                .satisfies(pod -> {
                    assertPositive(
                            pod,
                            "/memory/usageBytes",
                            "/process_stats/process_count",
                            "/ephemeral-storage/usedBytes",
                            "/containers/0/memory/availableBytes",
                            "/containers/0/logs/usedBytes",
                            "/containers/0/rootfs/capacityBytes");
                    assertThat(pod.at("/network/name").asText()).isEqualTo("eth0");
                    assertThat(pod.at("/volume/0/name").asText()).isEqualTo("scratch");
                    assertThat(pod.at("/volume/0/usedBytes").asLong()).isBetween(100_000L, 1_000_000L);
                });
    }

    private static void assertPositive(JsonNode stats, String... fields) {
        for (String field : fields) {
            assertThat(stats.at(field).asLong()).as(field).isPositive();
        }
    }

    /** Here a control node's own client deletes, with the rights of a node. It waits 30 s for the driver. */
    @Test
    void theNodeDeletesTheSlicesOfADraDriverThatIsGone(ClusterUnderTest cluster, Workspace workspace) throws Exception {
        String name = workspace.namespace() + ".example.com";
        workspace.apply("""
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: %1$s}
                spec: {driver: %1$s, nodeName: %2$s, pool: {name: pool, resourceSliceCount: 1}}
                """.formatted(name, cluster.nodeName()));
        Path kubelet = ClusterDirectory.of(cluster.directory())
                .runtimeDirectory(cluster.nodeName())
                .resolve("kubelet");

        try (AbsentDraDriver _ = new AbsentDraDriver(kubelet, name)) {
            await().atMost(TIMEOUT)
                    .until(() -> workspace
                            .kubectl()
                            .run("get", "resourceslice", name, "--ignore-not-found")
                            .isBlank());
        }
    }
}
