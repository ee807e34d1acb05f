package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.junit.TroupeCluster;
import dev.troupe.multijvm.ClusterExtension;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** {@code troupe advise} tells a claim that waits for flushes in the pool from claims that do not. */
@OwnCluster
@TroupeCluster(containers = true)
@ExtendWith(ClusterExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ITFlushAdvice {
    /** With a grace period, a pod is gone only when its node has stopped it. */
    private static final String WRITER = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %1$s, annotations: {%2$s}}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              selector: {matchLabels: {app: %1$s}}
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 1
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
                  containers:
                  - name: writer
                    image: busybox:1.37
                    command: [sh, -c, 'cd /data; while true; do %3$s; done']
                    volumeMounts: [{name: data, mountPath: /data}]
            """;

    private static final String COMMITS = "echo row >> log; sync log";

    private static final String WRITES = "dd if=/dev/zero of=log bs=8k count=1000 conv=notrunc 2> /dev/null; sleep 0.2";

    private final ClusterUnderTest cluster;
    private final Kubectl kubectl;
    private final CommandLineOfTroupe troupe;

    ITFlushAdvice(ClusterUnderTest cluster, Kubectl kubectl) {
        this.cluster = cluster;
        this.kubectl = kubectl;
        this.troupe = new CommandLineOfTroupe(cluster.directory());
    }

    private DoubleStream values(String claim, String metric) {
        JsonNode usage = cluster.api()
                .get("/troupe/usage?object=pvc/" + claim + "&metrics=" + metric)
                .json();
        return usage.findValues("points").stream()
                .flatMap(JsonNode::valueStream)
                .mapToDouble(point -> point.path(1).asDouble());
    }

    private String place(String claim) {
        return annotationOfVolume(claim, "place");
    }

    private String annotationOfVolume(String claim, String name) {
        String volume = kubectl.run("get", "pvc", claim, "-o", "jsonpath={.spec.volumeName}");
        String path = "jsonpath={.metadata.annotations.local\\.troupe\\.dev/" + name + '}';
        return kubectl.run("get", "pv", volume, "-o", path);
    }

    @Test
    void onlyAClaimThatSyncsInThePoolGetsAdviceAndFollowingItEndsTheAdvice() {
        kubectl.apply(WRITER.formatted("syncing", "", COMMITS));
        kubectl.apply(WRITER.formatted("unpooled", "local.troupe.dev/pool: 'false'", COMMITS));
        kubectl.apply(WRITER.formatted("buffered", "", WRITES));
        kubectl.apply(WRITER.formatted("idle", "", "sleep 1000"));
        for (String claim : List.of("syncing", "unpooled", "buffered", "idle")) {
            awaitTrue(
                    claim + " is measured",
                    () -> values(claim, "flushesMeasured").sum() > 0);
        }
        for (String claim : List.of("syncing", "unpooled", "buffered", "idle")) {
            awaitTrue(
                    claim + " is measured for a minute",
                    () -> values(claim, "flushesMeasured").sum() > 65);
        }
        assertThat(List.of("syncing", "buffered", "idle")).map(this::place).containsOnly("btrfs");
        assertThat(values("unpooled", "flushes").max().orElseThrow()).isGreaterThan(5);

        String advice = troupe.run("advise");
        assertThat(advice.lines().filter(line -> line.startsWith("# Claim")))
                .as(advice)
                .singleElement()
                .asString()
                .matches("# Claim syncing waited for flushes in .*: \\d+ a second, which took \\d+% of that time.");

        String command = advice.lines()
                .filter(line -> line.contains("kubectl annotate"))
                .findFirst()
                .orElseThrow();
        kubectl.run(command.substring(command.indexOf("annotate")).split(" ", -1));
        awaitTrue(
                "the volume is set to leave the pool",
                () -> annotationOfVolume("syncing", "pool").isEmpty());
        kubectl.run("scale", "deploy/syncing", "--replicas=0");
        awaitTrue(
                "its pod is gone",
                () -> kubectl.run("get", "pods", "-l", "app=syncing", "-o", "name")
                        .isEmpty());
        kubectl.run("scale", "deploy/syncing", "--replicas=1");
        awaitTrue("the volume has left the pool", () -> place("syncing").equals("plain"));
        assertThat(troupe.run("advise", "deploy/syncing")).doesNotContain("Claim");
    }
}
