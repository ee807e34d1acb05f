package dev.troupe.multijvm.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.kubectl.KubectlProgram;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.SharedCluster;
import dev.troupe.multijvm.Workspace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The states of a real cluster at earlier moments: compared, restored, and continued in another cluster. */
@SharedCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES) // each step has a limit of its own
class ITPastStates {
    private CommandLineOfTroupe troupe;
    private Workspace workspace;
    private String namespace;

    @BeforeEach
    void open(ClusterUnderTest cluster, Workspace workspace) {
        this.troupe = new CommandLineOfTroupe(cluster.directory());
        this.workspace = workspace;
        this.namespace = workspace.namespace();
    }

    /** Creates or changes a ConfigMap; returns the revision. */
    private static String write(Workspace workspace, Api api, String name, String value) {
        Api.Answer answer = api.patch(
                "apply-patch",
                workspace.path("configmaps/" + name) + "?fieldManager=test&force=true",
                "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"" + name
                        + "\"},\"data\":{\"k\":\"" + value + "\"}}");
        assertThat(answer.code()).as(answer.body()).isLessThan(300);
        return answer.json().at("/metadata/resourceVersion").asText();
    }

    @Test
    void twoMomentsAreCompared() {
        Api api = workspace.api();
        workspace.awaitObject("configmaps/kube-root-ca.crt", map -> map.has("data"));
        write(workspace, api, "gone", "1");
        String before = write(workspace, api, "kept", "one");
        write(workspace, api, "kept", "two");
        write(workspace, api, "new", "1");
        api.delete(workspace.path("configmaps/gone"));

        CommandLineOfTroupe.Said said = troupe.attempt("diff", before, "-n", namespace, "--kind", "cm");
        String maps = "configmaps/" + namespace;
        assertThat(said.out())
                .isEqualTo("- " + maps + "/gone\n~ " + maps + "/kept\n    data.k: one → two\n+ " + maps + "/new\n");
        assertThat(said.err()).matches("from revision " + before + " to \\d+: 1 added, 1 removed, 1 changed\n");
        assertThat(troupe.run("diff", before, before)).isEmpty();
        assertThat(troupe.run("diff", before, "-n", namespace, "--kind=cm", "-o", "json"))
                .contains("\"fields\":[{\"path\":\"data.k\",\"before\":\"one\",\"after\":\"two\"}]");
        assertThat(troupe.run("history", "-n", namespace, "--kind", "cm"))
                .contains(maps + "/gone: created", maps + "/gone: deleted", maps + "/new: created")
                .doesNotContain("serviceaccounts");
        assertThat(troupe.run("history", "-n", namespace)).contains("namespaces/" + namespace + ": created");
        assertThat(troupe.attempt("diff", "2001-01-01").err())
                .startsWith("troupe: history begins at revision 1, which was written at 20");
    }

    @Test
    void kubectlSeesThePast(ClusterUnderTest cluster) throws IOException, InterruptedException {
        String then = write(workspace, workspace.api(), "seen", "then");
        workspace.api().delete(workspace.path("configmaps/seen"));
        String kubectl = KubectlProgram.matching() + " -n " + namespace;
        String script = kubectl + " get cm seen -o jsonpath={.data.k}; " + kubectl + " delete cm seen;"
                + troupe.home() + "/troupe undo cm/seen --yes -n " + namespace + ';'
                + " echo \" $KUBECONFIG\"; exit 7";

        CommandLineOfTroupe.Said said =
                troupe.attempt("at", "--dir", cluster.directory().toString(), then, "--", "sh", "-c", script);

        assertThat(said.exitCode()).as(said.err()).isEqualTo(7);
        assertThat(said.err())
                .contains("revision " + then, "the past is read-only", "troupe undo can change the live cluster");
        assertThat(workspace.get("configmaps/seen").code()).isEqualTo(404);
        assertThat(said.out()).startsWith("then /");
        assertThat(Path.of(said.out().substring("then ".length()).strip()).getParent())
                .doesNotExist();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES) // it starts a cluster several times
    void anEarlierStateContinuesInAnotherCluster() throws IOException {
        Path parent = ClusterUnderTest.newDirectory();
        String token = issueToken();
        String past = write(workspace, workspace.api(), "tried", "then");
        write(workspace, workspace.api(), "tried", "now");
        Path root = parent.resolve("fork");
        LocalCluster copy = new LocalCluster(ClusterDirectory.of(root), System.err::println);
        CommandLineOfTroupe fork = new CommandLineOfTroupe(root);
        try {
            assertThat(troupe.attempt("fork", root.toString(), "--at", "999999999")
                            .err())
                    .contains("there is no revision 999999999 yet");
            assertThat(root).doesNotExist();
            assertThat(troupe.run("fork", root.toString(), "--at", past)).contains("export KUBECONFIG=" + root);

            Api api = Api.of(ClusterDirectory.of(root).kubeconfig());
            assertThat(value(api)).isEqualTo("then");
            hasAnotherToken(api, token, past);
            simulatesAllOfAPod(api, parent.resolve("volume"));
            String later = write(workspace, api, "tried", "in the fork");
            write(workspace, api, "tried", "a mistake");
            assertThat(value(workspace.api())).isEqualTo("now");

            assertThat(fork.attempt("restore", "--at", later).err()).contains("node-1 runs; stop the cluster first");
            copy.down();
            assertThat(fork.run("restore", "--at", later, "--yes"))
                    .contains("up to revision " + later + "; the cluster continues from revision 2000000000000")
                    .contains("the journal before this is in " + root);
            copy.up(LocalCluster.Spec.of(copy.state().orElseThrow()));
            assertThat(value(api)).isEqualTo("in the fork");
            assertThat(fork.attempt("replay", "--verify").exitCode()).isZero();
        } finally {
            copy.down();
            copy.purge();
            Files.deleteIfExists(parent);
        }
    }

    private String issueToken() {
        workspace.apply("""
                apiVersion: v1
                kind: Secret
                metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
                type: kubernetes.io/service-account-token
                """);
        return workspace
                .awaitObject("secrets/token", secret -> secret.path("data").has("token"))
                .at("/data/token")
                .asText();
    }

    private void hasAnotherToken(Api fork, String original, String past) {
        String path = workspace.path("secrets/token");
        workspace.awaitTrue(() -> fork.get(path).json().path("data").has("token"));
        assertThat(fork.get(path).body()).doesNotContain(original);
        assertThat(fork.get("/troupe/at/" + past + path).body()).doesNotContain(original);
    }

    /** A real cluster's pods have init containers, probes, and volumes that must stay as they are. */
    private void simulatesAllOfAPod(Api api, Path volume) {
        Api.Answer made =
                api.patch("apply-patch", workspace.path("pods/web") + "?fieldManager=test", """
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}, "spec": {
              "automountServiceAccountToken": false,
              "volumes": [{"name": "data", "hostPath": {"path": "%s", "type": "DirectoryOrCreate"}}],
              "initContainers": [{"name": "first", "image": "web"}],
              "containers": [{"name": "web", "image": "web", "readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 1},
                              "volumeMounts": [{"name": "data", "mountPath": "/data", "subPath": "part"}]}]}}""".formatted(volume));
        assertThat(made.code()).as(made.body()).isLessThan(300);
        await("the pod is Ready")
                .atMost(Duration.ofMinutes(2))
                .until(() -> api.get(workspace.path("pods/web"))
                        .json()
                        .at("/status/containerStatuses/0/ready")
                        .asBoolean());
        assertThat(volume).doesNotExist();
    }

    private String value(Api api) {
        return api.get(workspace.path("configmaps/tried")).json().at("/data/k").asText();
    }
}
