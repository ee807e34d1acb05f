package dev.troupe.multijvm.jvm;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.junit.TroupeCluster;
import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.testkit.JvmStartScripts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** JVMs behind start scripts with the rules of Paketo and Elasticsearch fill their heaps, and live after the advice. They use the host's JDK. */
@OwnCluster
@TroupeCluster(containers = true)
@ExtendWith(ClusterExtension.class)
@Timeout(value = 8, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ITPatchedJvms {
    private static final List<String> APPS = List.of("paketo-option", "paketo-computed", "elasticsearch");

    private final Kubectl kubectl;
    private final CommandLineOfTroupe troupe;

    ITPatchedJvms(ClusterUnderTest cluster, Kubectl kubectl) {
        this.kubectl = kubectl;
        this.troupe = new CommandLineOfTroupe(cluster.directory());
    }

    @Test
    void thePatchedPodStartsAndGetsNoFurtherAdvice(@TempDir Path files) throws IOException {
        publishProgram(files);
        int limit = JvmStartScripts.PAKETO_REST_MIB + 64;
        deploy("paketo-option", "paketo", "JAVA_TOOL_OPTIONS", "-Xmx64m", limit);
        deploy("paketo-computed", "paketo", "JAVA_TOOL_OPTIONS", "-ea", limit);
        deploy("elasticsearch", "elasticsearch", "ES_JAVA_OPTS", "-Xms64m -Xmx64m", 192);
        for (String app : APPS) {
            awaitTrue(app + " has died", () -> !List.of("", "0").contains(restarts(app)));
            String advice = await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> troupe.run("advise", "deploy/" + app), text -> text.contains("-Xmx128m"));
            System.out.println(advice);
            Path patch = Files.writeString(files.resolve(app + ".yaml"), advice);
            kubectl.run("patch", "deploy/" + app, "--patch-file", patch.toString());
        }
        for (String app : APPS) {
            awaitTrue(
                    app + " is well",
                    () -> kubectl.attempt("", "logs", "deploy/" + app).out().contains("well"));
            assertThat(restarts(app)).isEqualTo("0");
            assertThat(troupe.run("advise", "deploy/" + app)).contains("No change is advised");
        }
    }

    private void publishProgram(Path files) throws IOException {
        Files.writeString(files.resolve("paketo"), JvmStartScripts.PAKETO);
        Files.writeString(files.resolve("elasticsearch"), JvmStartScripts.ELASTICSEARCH);
        try (InputStream program = Objects.requireNonNull(Patient.class.getResourceAsStream("Patient.class"))) {
            Files.copy(program, files.resolve("Patient.class"));
        }
        kubectl.run("create", "configmap", "program", "--from-file=" + files);
    }

    private void deploy(String name, String script, String variable, String options, int limitMebibytes) {
        kubectl.apply("""
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: %1$s}
                spec:
                  selector: {matchLabels: {app: %1$s}}
                  strategy: {type: Recreate}
                  template:
                    metadata: {labels: {app: %1$s}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      volumes:
                      - {name: program, configMap: {name: program}}
                      - {name: jdk, hostPath: {path: "%6$s"}}
                      - {name: lib, hostPath: {path: /lib/}}
                      - {name: loader, hostPath: {path: %7$s}}
                      containers:
                      - name: app
                        image: busybox:1.37
                        command: [sh, /app/dev/troupe/multijvm/jvm/%2$s]
                        args: ["-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError", -cp, /app, %8$s, grows, "80"]
                        env:
                        - {name: %3$s, value: "%4$s"}
                        - {name: PATH, value: "/jdk/bin:/usr/bin:/bin"}
                        - {name: LIMIT_MIB, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
                        resources: {requests: {cpu: 10m, memory: 160Mi}, limits: {memory: %5$dMi}}
                        volumeMounts:
                        - {name: program, mountPath: /app/dev/troupe/multijvm/jvm}
                        - {name: jdk, mountPath: /jdk, readOnly: true}
                        - {name: lib, mountPath: /lib, readOnly: true}
                        - {name: loader, mountPath: /lib64, readOnly: true}
                """.formatted(
                        name,
                        script,
                        variable,
                        options,
                        limitMebibytes,
                        System.getProperty("java.home"),
                        Files.exists(Path.of("/lib64")) ? "/lib64/" : "/lib/",
                        Patient.class.getName()));
    }

    private String restarts(String app) {
        return kubectl.run("get", "pods", "-l", "app=" + app, "-o", "jsonpath={..restartCount}")
                .strip();
    }
}
