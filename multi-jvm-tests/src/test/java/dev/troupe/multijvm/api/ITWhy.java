package dev.troupe.multijvm.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Workspace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** The causes that real controllers and a real node record. */
@ExtendWith(ClusterExtension.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ITWhy {
    private static final String OBJECTS = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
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
                    command: [sh, -c, 'trap "echo leaving; exit" TERM; echo serving; sleep infinity & wait']
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: sick}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
              - name: c
                image: "busybox:1.37"
                imagePullPolicy: Never
                command: [sh, -c, 'trap "exit 3" TERM; sleep infinity & wait']
                livenessProbe: {exec: {command: ["false"]}, periodSeconds: 1, failureThreshold: 1}
            """;

    private static List<String> pods(Workspace workspace) {
        return workspace
                .get("pods?labelSelector=app")
                .json()
                .path("items")
                .valueStream()
                .map(pod -> pod.at("/metadata/name").asText())
                .toList();
    }

    private static String why(Workspace workspace, String pod) {
        return workspace
                .api()
                .get("/troupe/why?namespace=" + workspace.namespace() + "&object=pod/" + pod)
                .body();
    }

    /** Other tests read the history too, and only some may at a time. */
    private static void awaitWhy(Workspace workspace, String pod, String... parts) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(why(workspace, pod)).contains(parts));
    }

    @Test
    void tellsWhyPodsCameWentAndRestarted(ClusterUnderTest cluster, Workspace workspace) {
        workspace.apply(OBJECTS);
        workspace.awaitTrue(() -> !pods(workspace).isEmpty());
        String first = pods(workspace).getFirst();
        workspace.awaitLogs("serving\n", first);
        workspace.kubectl().run("set", "env", "deploy/web", "MODE=fast");
        workspace.awaitGone("pods/" + first);
        String second = pods(workspace).getFirst();

        CommandLineOfTroupe troupe = new CommandLineOfTroupe(cluster.directory());
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(troupe.attempt("why", "pod/" + first, "-n", workspace.namespace())
                                .out())
                        .containsSubsequence(
                                "Pod " + first + " was deleted:",
                                "from 1 to 0 in a rollout",
                                "because kubernetes-admin changed Deployment web: spec.template.spec.containers[c].env[MODE]",
                                "because kubernetes-admin created Deployment web",
                                "  | serving"));
        awaitWhy(
                workspace,
                "sick",
                "container c exited with code",
                "node node-1 stopped it: Container c failed liveness probe");

        workspace.kubectl().run("delete", "deploy/web", "--wait=false");
        awaitWhy(workspace, second, "the garbage collector deleted Pod", "kubernetes-admin deleted Deployment web");
    }
}
