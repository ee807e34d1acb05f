package dev.troupe.multijvm.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.junit.Cluster;
import dev.troupe.junit.ClusterException;
import dev.troupe.junit.TroupeCluster;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests of the library beside objects that they have not created. */
@OwnCluster
@TroupeCluster
class ITOverwritingTests {
    private static final String SETTINGS =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: live}, data: %s}";

    @BeforeAll
    static void createLiveObjects(Cluster cluster) {
        Kubectl kubectl = Kubectl.of(cluster.kubeconfig());
        kubectl.run("create", "namespace", "live");
        for (String name : new String[] {"guarded", "changed", "deleted", "replaced"}) {
            kubectl.run("create", "configmap", name, "-n", "live", "--from-literal=colour=blue");
        }
    }

    @AfterAll
    static void allIsAsBefore(Cluster cluster) {
        Cluster live = cluster.inNamespace("live");
        for (String name : new String[] {"guarded", "changed", "deleted", "replaced"}) {
            assertThat(live.field("cm/" + name, ".data.colour")).as(name).isEqualTo("blue");
            assertThat(live.field("cm/" + name, ".data.size")).as(name).isEmpty();
            assertThat(live.field("cm/" + name, ".metadata.managedFields[*].manager"))
                    .as(name)
                    .isEqualTo("kubectl-create");
        }
        assertThat(live.field("ns/live", ".metadata.annotations")).doesNotContain("exit 1");
    }

    private static void refused(Runnable call, String cause) {
        assertThatThrownBy(call::run).isInstanceOf(ClusterException.class).hasMessageContaining(cause);
    }

    @Test
    void refusesChangesThatTheTestHasNotAskedFor(Cluster cluster) {
        Cluster live = cluster.inNamespace("live");
        String cause = "ConfigMap guarded in the namespace live exists already, and was not created by these tests";
        refused(() -> cluster.apply(SETTINGS.formatted("guarded", "{colour: red}")), cause);
        refused(() -> live.delete("cm/guarded"), cause);
        refused(() -> cluster.inNamespace("kube-public").script("crash", "exit 1"), "cluster.overwriting()");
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
        Kubectl.of(live.kubeconfig()).run("create", "configmap", "replaced", "--from-literal=size=small");
        live.script("crash", "exit 1");
        assertThat(live.field("cm/changed", ".data.colour")).isEqualTo("green");
        assertThat(live.field("ns/live", ".metadata.annotations")).contains("exit 1");
        live.awaitGone("cm/deleted");
    }

    @Test
    void mayDeleteWhatItsOwnClientHasCreated(Cluster cluster) {
        Kubectl.of(cluster.kubeconfig()).run("create", "configmap", "of-an-operator", "-n", "live");
        Cluster live = cluster.inNamespace("live");
        live.delete("cm/of-an-operator");
        live.awaitGone("cm/of-an-operator");
    }
}
