package dev.troupe.multijvm.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A guard with the real journal, containers and kubectl. {@code GuardedRolloutTest} in the simulator has its rules. */
@SharedCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ITGuardedRollouts {
    private static final String WEB = "deployments/web";
    private static final String CONFIG = """
            apiVersion: v1
            kind: Secret
            metadata: {name: conf, annotations: {troupe.dev/guard: "true"}}
            stringData: {MODE: good}
            """;
    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: web
              annotations: {troupe.dev/guard: 10m, reloader.stakater.com/auto: "true"}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                  - name: c
                    image: "busybox:1.37"
                    imagePullPolicy: Never
                    command: [sh, -c, '[ $MODE = good ] && exec sleep infinity']
                    envFrom: [{secretRef: {name: conf}}]
            """;

    @Test
    void aWrongValueRestartsThePodsAndIsUndone(ClusterUnderTest cluster, Workspace workspace) {
        workspace.apply(CONFIG + "---\n" + DEPLOYMENT);
        awaitGuard(workspace, "Armed");
        workspace.kubectl().run("rollout", "status", WEB);

        // Crashes on a node that has just become ready do not count, and the later ones come after long pauses.
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> workspace
                        .api()
                        .get("/api/v1/nodes")
                        .json()
                        .path("items")
                        .valueStream()
                        .allMatch(node -> Instant.parse(Json.text(Conditions.find(node, "Ready"), "lastTransitionTime"))
                                .plusSeconds(30)
                                .isBefore(Instant.now())));
        workspace.apply(CONFIG.replace("good", "bad"));
        awaitGuard(workspace, "Undone");

        assertThat(workspace.get("secrets/conf").json().at("/data/MODE").asText())
                .isBase64()
                .asBase64Decoded()
                .asString()
                .isEqualTo("good");
        Kubectl.Result status = workspace.kubectl().attempt("", "rollout", "status", WEB);
        assertThat(status.exitCode()).isOne();
        assertThat(status.err()).contains("exceeded its progress deadline");
        workspace.awaitEvent("web", "RolloutUndone", "1 of 1 new pods crashed");
        CommandLineOfTroupe troupe = new CommandLineOfTroupe(cluster.directory());
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(troupe.run("why", "deploy/web", "-n", workspace.namespace()))
                        .contains(
                                "The change of Secret conf",
                                "the guard of Deployment web, with the rights of kubernetes-admin,"));
    }

    private static void awaitGuard(Workspace workspace, String reason) {
        await().atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(workspace
                                .kubectl()
                                .run("get", WEB, "-o", "jsonpath={.status.conditions[?(@.type==\"Guarded\")].reason}"))
                        .isEqualTo(reason));
    }
}
