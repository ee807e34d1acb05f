package dev.troupe.multijvm.failure;

import static dev.troupe.multijvm.SeveralNodes.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.cli.local.ClusterDirectory;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.Kubectl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the commands of docs/ca-rotation.md in a cluster with the workers node-2 and node-3. */
final class CaRunbook {
    private static final String POD = "rotated";
    private static final String CA = "/var/run/secrets/kubernetes.io/serviceaccount/ca.crt";

    private final ClusterUnderTest cluster;
    private final Kubectl kubectl;
    private final CommandLineOfTroupe troupe;
    private final String page;

    CaRunbook(ClusterUnderTest cluster, Kubectl kubectl) throws IOException {
        this.cluster = cluster;
        this.kubectl = kubectl;
        this.troupe = new CommandLineOfTroupe(cluster.directory());
        this.page = Files.readString(troupe.home().resolve("docs/ca-rotation.md"));
    }

    /** The words of each command in the first block below a heading, without the program's name. */
    private List<String[]> commands(String heading) {
        int begin = page.indexOf("```sh\n", page.indexOf("\n## " + heading + '\n')) + "```sh\n".length();
        return page.substring(begin, page.indexOf("```", begin))
                .lines()
                .map(line -> line.substring(line.indexOf(' ') + 1).split(" "))
                .toList();
    }

    void run() throws IOException {
        List<String[]> expiry = commands("The CA expires");
        List<String[]> leak = commands("The key has leaked");
        kubectl.run(
                "run",
                POD,
                "--image=busybox:1.37",
                "--overrides={\"spec\":{\"nodeName\":\"node-2\"}}",
                "--",
                "sleep",
                "3600");
        kubectl.run("create", "secret", "generic", POD, "--from-literal=k=v");
        kubectl.run("wait", "--for=condition=Ready", "pod/" + POD, "--timeout=150s");
        String container = container();
        Path authority = ClusterDirectory.of(cluster.directory()).pki().resolve("ca.crt");
        String before = Files.readString(authority);
        Kubectl old = kubectl.with(
                Files.copy(cluster.kubeconfig(), cluster.directory().resolve("old-kubeconfig")));
        String token = kubectl.run("create", "token", "default").strip();

        cluster.node("node-3").pause();
        CommandLineOfTroupe.Said waiting = troupe.attempt("ca", "rotate", "--timeout=2s");
        cluster.node("node-3").resume();
        assertThat(waiting.err()).contains("the rotation waits for");
        assertThat(waiting.out()).doesNotContain("step 2");
        assertThat(troupe.run(expiry.getFirst()))
                .contains("continuing the rotation", "node-3: done", "Both CAs are valid");
        assertThat(old.run("exec", POD, "--", "hostname")).isEqualTo(POD + '\n');
        Path alice = cluster.directory().resolve("alice.kubeconfig");
        troupe.run(Stream.concat(Stream.of(expiry.get(1)), Stream.of("--output=" + alice))
                .toArray(String[]::new));
        assertThat(expiry.getLast()).isEqualTo(leak.getFirst());
        assertThat(troupe.run(expiry.getLast())).contains("step 3 of 3", "The CA is replaced");

        String after = Files.readString(authority);
        assertThat(after).containsOnlyOnce("BEGIN").isNotEqualTo(before);
        assertThat(old.attempt("", "get", "nodes").err()).containsAnyOf("Unauthorized", "logged in");
        assertThat(kubectl.with(alice).run("auth", "whoami")).contains("alice");
        assertThat(old.withToken(token).run("auth", "whoami")).contains("system:serviceaccount:default:default");
        assertThat(Api.of(cluster.kubeconfig())
                        .get("/api/v1/nodes/node-3/proxy/healthz")
                        .code())
                .isEqualTo(200);
        awaitTrue(
                "the pod has the new CA",
                () -> kubectl.run("exec", POD, "--", "cat", CA).equals(after));
        kubectl.run(leak.get(1));
        assertThat(troupe.run(leak.get(2))).contains("with a new key");
        assertThat(kubectl.run("get", "secret", POD, "-o", "jsonpath={.data.k}"))
                .isEqualTo("dg==");
        assertThat(container()).isEqualTo(container);
    }

    private String container() {
        return kubectl.run("get", "pod", POD, "-o", "jsonpath={.status.containerStatuses[0].containerID}");
    }
}
