package dev.troupe.multijvm.extremes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ApiPaths;
import dev.troupe.api.codec.ProtobufEncoder;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.CommandLineOfTroupe;
import dev.troupe.multijvm.extremes.ObjectTrial.Created;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** All who read what a cluster has accepted. */
record Readers(ExtremesCluster cluster, List<ServedKind> storedKinds, Findings findings) {
    private static final List<String> MEDIA_TYPES = List.of(
            "application/json",
            "application/json;as=Table;v=v1;g=meta.k8s.io",
            ProtobufEncoder.MEDIA_TYPE + ",application/json");

    /** The readers that are quick enough for every seed. */
    void readLive(Round round) {
        String namespace = round.namespace();
        List<String> addresses = cluster.controlAddresses();
        StoredVersions.read(cluster.administrator(), round.created(), findings);
        for (ServedKind kind : storedKinds) {
            List<String> lists = new ArrayList<>();
            for (int i = 0; i < addresses.size(); i++) {
                lists.add(get(
                        cluster.administrator().at(addresses.get(i)), kind.collection(namespace), MEDIA_TYPES.get(i)));
            }
            round.created().stream()
                    .filter(object -> object.kind().equals(kind))
                    .forEach(object -> requireListed(object, lists));
        }
        readAsWebPage(round);
        kubectlGet(namespace, "wide");
        kubectlGet(namespace, "yaml");
        findings.check(namespace + ": troupe status", () -> {
            // A generated Node is not Ready, so the exit code says nothing.
            CommandLineOfTroupe.Said said = cluster.troupe().attempt("status");
            assertThat(said.out()).as(said.err()).contains(ExtremesCluster.NODE_NAMES);
            assertThat(said.err()).doesNotContain("Exception");
        });
    }

    /** An object that still exists has existed while the lists were made. */
    private void requireListed(Created object, List<String> lists) {
        findings.check("the lists that must have " + object.path(), () -> {
            Api.Answer answer = cluster.administrator().get(object.path());
            if (answer.code() != 404) {
                String uid = Bodies.read(answer.body()).at("/metadata/uid").asText();
                assertThat(uid).as("its uid, with the status " + answer.code()).isNotEmpty();
                assertThat(lists.stream().map(list -> list.contains(uid))).containsOnly(true);
            }
        });
    }

    private String allKinds() {
        return storedKinds.stream().map(ServedKind::qualifiedName).distinct().collect(joining(","));
    }

    private void readAsWebPage(Round round) {
        String namespace = "namespace=" + round.namespace();
        List<String> paths = new ArrayList<>(List.of(
                "/openapi/v2",
                "/troupe/members",
                "/troupe/extent",
                "/troupe/marks?after=1&step=10&" + namespace,
                "/troupe/diff?from=1&" + namespace,
                "/troupe/events?" + namespace,
                "/troupe/logs?" + namespace,
                ApiPaths.collection("metrics.k8s.io/v1beta1", "pods", round.namespace())));
        for (Created object : round.created()) {
            // The history knows the Events of both groups by one name.
            String resource = object.kind().kind().equals("Event")
                    ? "events"
                    : object.kind().qualifiedName();
            String about = "?object=" + resource + '/' + ApiPaths.encode(object.name())
                    + (object.kind().namespaced() ? '&' + namespace : "");
            List.of("why", "blame", "events").forEach(route -> paths.add("/troupe/" + route + about));
        }
        paths.forEach(path -> get(cluster.administrator(), path, "application/json"));
    }

    /** Returns the body, or nothing after a finding. */
    private String get(Api api, String path, String accept) {
        StringBuilder received = new StringBuilder();
        findings.check("GET " + path + " as " + accept, () -> {
            Api.Answer answer = api.get(path, accept);
            String body = answer.body();
            if (path.startsWith("/troupe/blame") && answer.code() == 413) {
                return; // it has a limit of lines
            }
            // The routes of the history report a later failure in their last line.
            if (answer.code() != 200 || body.contains("\n{\"error\":")) {
                throw new AssertionError(answer.code() + " "
                        + body.substring(body.stripTrailing().lastIndexOf('\n') + 1));
            }
            received.append(body);
        });
        return received.toString();
    }

    /** The output is discarded, because each row of a table is as wide as its longest cell. */
    private void kubectlGet(String namespace, String format) {
        findings.check("kubectl get of all kinds -n " + namespace + " -o " + format, () -> {
            Process kubectl =
                    cluster.kubectl().start("get", allKinds(), "-n", namespace, "-o", format, "--request-timeout=1m");
            kubectl.getInputStream().transferTo(OutputStream.nullOutputStream());
            List<String> errors = new String(kubectl.getErrorStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("Warning: "))
                    .toList();
            if (format.equals("yaml") && errors.size() == 1 && errors.getFirst().startsWith("error: yaml: ")) {
                // kubectl has decoded the objects, but its own conversion to YAML fails on control characters and long
                // keys.
                kubectlGet(namespace, "json");
            } else {
                assertThat(kubectl.waitFor()).as(String.join("\n", errors)).isZero();
            }
        });
    }

    /** The commands of the history, which also read the objects of earlier seeds. */
    void readHistory(Round round) {
        String recording =
                cluster.nodes().directory().resolve("extremes.recording").toString();
        troupe("replay", "--verify");
        troupe("history", "-n", round.namespace());
        round.created().stream()
                .filter(object -> object.kind().kind().equals("Deployment"))
                .forEach(object -> troupe("why", "deployment/" + object.name(), "-n", round.namespace()));
        findings.check("troupe record", () -> {
            CommandLineOfTroupe.Said said = cluster.troupe().attempt("record", recording, "--since", "24h");
            String all = said.out() + said.err();
            assertThat(all).contains("Recorded all namespaces");
            assertThat(all.lines().filter(line -> line.startsWith("  - ")))
                    .as("only the logs and the usage of nodes without a machine are missing")
                    .noneMatch(line -> !line.contains(" on node ") || line.contains(" on node node-"));
        });
        findings.check("troupe open", () -> {
            String listed = cluster.troupe()
                    .runWithoutCluster(
                            "open",
                            recording,
                            "--",
                            cluster.kubectl().program().toString(),
                            "get",
                            allKinds(),
                            "-Aoname");
            assertThat(listed.contains("namespace/" + round.namespace()))
                    .as("the recording has the namespace")
                    .isTrue();
        });
    }

    private void troupe(String... arguments) {
        findings.check("troupe " + arguments[0], () -> cluster.troupe().run(arguments));
    }

    /** All nodes stop and start, and then another cluster starts from a backup. Both have the objects. */
    void restartAndRestore(Round round, Neighbour neighbour) {
        Path backup = cluster.nodes().directory().resolve("extremes.backup");
        StoredVersions before = StoredVersions.read(cluster.administrator(), round.created(), findings);
        troupe("backup", backup.toString());
        findings.check("the restart", () -> {
            cluster.nodes().down();
            cluster.nodes().up();
            before.requireIn(cluster.administrator(), "the restarted cluster", findings);
            neighbour.rollOut();
        });
        findings.check("the restore", () -> restore(backup, before));
    }

    private void restore(Path backup, StoredVersions before) throws IOException {
        Path directory = ClusterUnderTest.newDirectory();
        CommandLineOfTroupe restored = new CommandLineOfTroupe(directory);
        try {
            restored.run("restore", backup.toString(), "--runtime", "simulated", "--isolated");
            restored.run("up", "--runtime", "simulated", "--isolated");
            Api api = Api.of(directory.resolve("kubeconfig"), ExtremesCluster.TIMEOUT);
            before.requireIn(api, "the restored cluster", findings);
        } finally {
            restored.attempt("down", "--purge");
        }
    }
}
