package dev.troupe.multijvm.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.junit.Cluster;
import dev.troupe.junit.ClusterException;
import dev.troupe.junit.TroupeCluster;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests of the library beside objects that they have not created. */
@OwnCluster
@TroupeCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ITOverwritingTests {
    private static final List<String> SETTINGS = List.of("guarded", "changed", "deleted", "replaced");

    /** Another run, for which the objects of this one are foreign. */
    private static final String GUEST = """
        import static org.junit.jupiter.api.Assertions.*;

        import dev.troupe.junit.*;
        import org.junit.jupiter.api.*;

        @TroupeCluster
        class Guest {
            static final String SETTINGS = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: live}, data: %s}";

            static void refused(Runnable call, String cause) {
                String message = assertThrows(ClusterException.class, call::run).getMessage();
                assertTrue(message.contains(cause), message);
            }

            @Test
            void refusesChangesThatTheTestHasNotAskedFor(Cluster cluster) {
                Cluster live = cluster.inNamespace("live");
                String cause = "ConfigMap guarded in the namespace live exists already, and was not created by these tests";
                refused(() -> cluster.apply(SETTINGS.formatted("guarded", "{colour: red}")), cause);
                refused(() -> live.delete("cm/guarded"), cause);
                refused(() -> cluster.overwriting().delete("ns/live"), "could not be restored");
                cluster.apply(SETTINGS.formatted("guarded", "{colour: blue}"));
            }

            @Test
            void overwritesOnRequest(Cluster cluster) {
                Cluster live = cluster.overwriting().inNamespace("live");
                live.apply(SETTINGS.formatted("changed", "{colour: red}"));
                live.apply(SETTINGS.formatted("changed", "{colour: green, size: large}"));
                live.delete("cm/deleted");
                live.delete("cm/replaced");
                live.apply(SETTINGS.formatted("replaced", "{size: small}"));
                live.script("crash", "exit 1");
                assertEquals("green", live.field("cm/changed", ".data.colour"));
                assertTrue(live.field("ns/live", ".metadata.annotations").contains("exit 1"));
                live.awaitGone("cm/deleted");
            }

            @Test
            void deletesObjectsWithAssignedFields(Cluster cluster) {
                Cluster live = cluster.overwriting().inNamespace("live");
                for (String object : new String[] {"job/batch", "pod/bound", "svc/web"}) {
                    live.delete(object);
                    live.awaitGone(object);
                }
            }
        }
        """;

    @BeforeAll
    static void createLiveObjects(Cluster cluster) {
        Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
        kubectl.run("create", "namespace", "live");
        for (String name : SETTINGS) {
            kubectl.run("create", "configmap", name, "-n", "live", "--from-literal=colour=blue");
        }
        kubectl.run("create", "configmap", "of-the-class", "-n", "live");
    }

    @Test
    void anotherRunLeavesAllAsItWas(Cluster cluster, @TempDir Path directory) throws IOException {
        Cluster live = cluster.inNamespace("live");
        Kubectl kubectl = Kubectl.of(live.kubeconfig());
        kubectl.run("create", "job", "batch", "--image=busybox:1.37");
        kubectl.run("create", "service", "nodeport", "web", "--tcp=80");
        kubectl.run("run", "bound", "--image=busybox:1.37");
        kubectl.run("wait", "pod/bound", "--for=condition=PodScheduled");
        kubectl.run("debug", "pod/bound", "--image=busybox:1.37", "--profile=general");
        String job = live.field("job/batch", ".metadata.uid");
        String service = live.field("svc/web", ".spec");

        UserProject project = UserProject.in(directory, List.of());
        project.compile("Guest", GUEST);
        var guest = project.run(List.of("-Dtroupe.test.kubeconfig=" + cluster.kubeconfig()), "Guest");
        assertThat(guest.exitCode()).as(guest.toString()).isZero();

        for (String name : SETTINGS) {
            assertThat(live.field("cm/" + name, ".data.colour")).as(name).isEqualTo("blue");
            assertThat(live.field("cm/" + name, ".data.size")).as(name).isEmpty();
            assertThat(live.field("cm/" + name, ".metadata.managedFields[*].manager"))
                    .as(name)
                    .isEqualTo("kubectl-create");
        }
        assertThat(live.field("ns/live", ".metadata.annotations")).doesNotContain("exit 1");
        assertThat(live.field("job/batch", ".metadata.uid")).isNotEmpty().isNotEqualTo(job);
        assertThat(live.field("svc/web", ".spec")).isEqualTo(service);
        assertThat(live.field("pod/bound", ".spec.containers[*].name")).isEqualTo("bound");
    }

    @Test
    void theObjectsOfTheClusterItselfAreGuarded(Cluster cluster) {
        assertThatThrownBy(() -> cluster.inNamespace("kube-public").script("crash", "exit 1"))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("cluster.overwriting()");
    }

    @Test
    void mayDeleteWhatItsOwnClientHasCreatedInThisTestOrBefore(Cluster cluster) {
        Kubectl.of(cluster.kubeconfig()).run("create", "configmap", "of-an-operator", "-n", "live");
        Cluster live = cluster.inNamespace("live");
        for (String object : List.of("cm/of-an-operator", "cm/of-the-class")) {
            live.delete(object);
            live.awaitGone(object);
        }
    }
}
