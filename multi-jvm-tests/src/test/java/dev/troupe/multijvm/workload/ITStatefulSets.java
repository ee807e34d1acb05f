package dev.troupe.multijvm.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** StatefulSets with real containers: names, order, updates and claims. */
@Execution(ExecutionMode.SAME_THREAD)
@SharedCluster
class ITStatefulSets {
    private static final String DB = """
            apiVersion: v1
            kind: Service
            metadata: {name: group}
            spec:
              clusterIP: None
              selector: {app: db}
              ports: [{name: sql, port: 5432}]
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db}
            spec:
              replicas: 2
              serviceName: group
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                  - {name: main, image: "busybox:1.37", command: [sleep, infinity], env: [{name: COLOUR, value: red}]}
            """;

    private Workspace workspace;
    private Kubectl kubectl;

    @BeforeEach
    void open(Workspace workspace) {
        this.workspace = workspace;
        this.kubectl = workspace.kubectl();
    }

    private void awaitRollout() {
        assertThat(kubectl.run("rollout", "status", "statefulset/db", "--timeout=150s"))
                .endsWith("partitioned roll out complete: 2 new pods have been updated...\n");
    }

    private List<String> colours() {
        return List.of(
                workspace.shell("db-0", "echo $COLOUR").strip(),
                workspace.shell("db-1", "echo $COLOUR").strip());
    }

    @Test
    void podsHaveStableNames() {
        workspace.apply(DB);
        awaitRollout();
        assertThat(kubectl.run("get", "statefulsets", "db"))
                .containsPattern("NAME +READY +AGE\n")
                .containsPattern("db +2/2 ");
        assertThat(workspace.shell("db-1", "hostname")).isEqualTo("db-1\n");
        String zone = "group." + workspace.namespace() + ".svc.cluster.local";
        assertThat(workspace.shell("db-1", "hostname -f")).isEqualTo("db-1." + zone + '\n');
        for (String pod : List.of("db-0", "db-1")) {
            awaitName(pod, zone);
        }
        String uid = workspace.pod("db-0").at("/metadata/uid").asText();
        kubectl.run("delete", "pod", "db-0");
        workspace.awaitPod(
                "db-0", pod -> !pod.at("/metadata/uid").asText().equals(uid) && Workspace.isTrue(pod, "Ready"));
        awaitName("db-0", zone);
    }

    /** The name of a new pod leads to its address as soon as the endpoints contain it. */
    private void awaitName(String pod, String zone) {
        String address = workspace.pod(pod).at("/status/podIP").asText();
        workspace.awaitTrue(() -> kubectl.attempt("", "exec", "db-1", "--", "nslookup", pod + '.' + zone)
                .out()
                .contains("Address: " + address + '\n'));
    }

    @Test
    void updatesStepByStepAndRollsBack() {
        workspace.apply(DB);
        awaitRollout();
        kubectl.run(
                "patch",
                "statefulset/db",
                "-p",
                "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":1}}}}");
        kubectl.run("set", "env", "statefulset/db", "COLOUR=green");
        assertThat(kubectl.run("rollout", "status", "statefulset/db", "--timeout=150s"))
                .endsWith("partitioned roll out complete: 1 new pods have been updated...\n");
        workspace.awaitReady("db-1");
        assertThat(colours()).containsExactly("red", "green");
        kubectl.run(
                "patch",
                "statefulset/db",
                "-p",
                "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":0}}}}");
        awaitRollout();
        assertThat(colours()).containsExactly("green", "green");
        assertThat(kubectl.run("rollout", "undo", "statefulset/db")).isEqualTo("statefulset.apps/db rolled back\n");
        awaitRollout();
        assertThat(colours()).containsExactly("red", "red");
        assertThat(kubectl.run("rollout", "history", "statefulset/db"))
                .containsPattern("REVISION +CHANGE-CAUSE\n2 +<none>\n3 +<none>\n");
    }

    @Test
    void replacesSeveralPodsAtOnce() {
        workspace.apply(DB.replace("  replicas: 2\n", """
                  replicas: 2
                  podManagementPolicy: Parallel
                  updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}
                """));
        awaitRollout();
        kubectl.run("patch", "statefulset/db", "-p", """
                {"spec": {"template": {"spec": {"containers": [{"name": "main", "readinessProbe": {"exec": {"command": ["false"]}}}]}}}}""");
        workspace.awaitTrue(() -> kubectl.json("get", "statefulset/db")
                                .at("/status/updatedReplicas")
                                .asInt()
                        == 2
                && kubectl.json("get", "statefulset/db")
                                .at("/status/readyReplicas")
                                .asInt()
                        == 0);
        kubectl.run("rollout", "undo", "statefulset/db");
        awaitRollout();
        assertThat(colours()).containsExactly("red", "red");
    }

    @Test
    void startsAndStopsInOrder() {
        workspace.apply(DB);
        awaitRollout();
        JsonNode first = workspace.pod("db-0");
        JsonNode second = workspace.pod("db-1");
        assertThat(second.at("/metadata/creationTimestamp").asText())
                .isGreaterThanOrEqualTo(first.at("/status/startTime").asText());
        assertThat(kubectl.run("scale", "statefulset/db", "--replicas=1")).isEqualTo("statefulset.apps/db scaled\n");
        workspace.awaitGone("pods/db-1");
        assertThat(workspace.pod("db-0").at("/metadata/uid")).isEqualTo(first.at("/metadata/uid"));
    }

    @Test
    void eachPodKeepsItsVolume() {
        workspace.apply(
                DB.replace("- {name: main,", "- {name: main, volumeMounts: [{name: data, mountPath: /data}],") + """
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                """);
        awaitRollout();
        workspace.shell("db-1", "hostname > /data/owner");
        kubectl.run("scale", "statefulset", "db", "--replicas=1");
        workspace.awaitGone("pods/db-1");
        assertThat(kubectl.run("get", "persistentvolumeclaims", "-o", "name"))
                .isEqualTo("persistentvolumeclaim/data-db-0\npersistentvolumeclaim/data-db-1\n");
        kubectl.run("scale", "statefulset", "db", "--replicas=2");
        awaitRollout();
        assertThat(workspace.shell("db-1", "cat /data/owner")).isEqualTo("db-1\n");
        assertThat(workspace.shell("db-0", "ls /data")).isEmpty();
    }
}
