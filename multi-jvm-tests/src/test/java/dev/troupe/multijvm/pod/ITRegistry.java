package dev.troupe.multijvm.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.Api;
import dev.troupe.multijvm.ClusterUnderTest;
import dev.troupe.multijvm.Kubectl;
import dev.troupe.multijvm.OwnCluster;
import dev.troupe.multijvm.SeveralNodes;
import dev.troupe.node.adapter.HostPrograms;
import dev.troupe.node.image.ImageArchive;
import dev.troupe.node.image.SmallImages;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** skopeo pushes to three control nodes, and a worker's containerd pulls after the one that took the push is gone. */
@OwnCluster
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ITRegistry {
    private static final String IMAGE = "troupe.internal/default/shell:1";

    @Test
    void podsGetAPushedImageAfterTheLossOfANodeAndOnlyWithTheRight(@TempDir Path files) throws Exception {
        Path archive = files.resolve("image.tar");
        ImageArchive image = new ImageArchive();
        image.add(SmallImages.busybox(HostPrograms.find("busybox")), List.of("example:1"));
        image.write(archive);
        Path directory = ClusterUnderTest.newDirectory();
        String troupe = Path.of(System.getProperty("troupe.home"), "troupe").toString();
        String dir = "--dir=" + directory;
        try (ClusterUnderTest cluster = ClusterUnderTest.on(directory, 4, "embedded")) {
            run(troupe, "up", "--registry", dir, "--isolated", "--nodes=4", "--control-nodes=3");
            run(
                    troupe,
                    "registry",
                    "run",
                    dir,
                    "--",
                    "sh",
                    "-c",
                    "skopeo --insecure-policy copy --dest-cert-dir \"$TROUPE_REGISTRY_CERTS\" \"$@\"",
                    "-",
                    "oci-archive:" + archive,
                    "docker://" + IMAGE);
            Api api = cluster.api();
            List<String> nodes = api.get("/api/v1/nodes")
                    .json()
                    .path("items")
                    .valueStream()
                    .map(node -> node.at("/metadata/name").asText())
                    .toList();
            String taker = nodes.stream()
                    .filter(cluster::holdsSharedAddress)
                    .findFirst()
                    .orElseThrow();
            ProcessHandle.of(cluster.pid(taker)).orElseThrow().destroyForcibly();

            String worker = nodes.getLast();
            SeveralNodes.create(api, "/api/v1/namespaces/default/pods", pod(worker));
            awaitPod(api, "default", "\"phase\":\"Succeeded\"");

            SeveralNodes.create(api, "/api/v1/namespaces", "{\"metadata\":{\"name\":\"guest\"}}");
            SeveralNodes.create(api, "/api/v1/namespaces/guest/pods", pod(worker));
            awaitPod(api, "guest", "403 Forbidden");
            Kubectl.of(cluster.kubeconfig())
                    .run(
                            "create",
                            "rolebinding",
                            "guest",
                            "--clusterrole=system:troupe:view-images",
                            "--serviceaccount=guest:default");
            awaitPod(api, "guest", "\"phase\":\"Succeeded\"");
        }
    }

    private static String pod(String node) {
        return """
            {"metadata":{"name":"shell"},"spec":{"nodeName":"%s","restartPolicy":"Never",
             "containers":[{"name":"shell","image":"%s","command":["true"]}]}}""".formatted(node, IMAGE);
    }

    private static void awaitPod(Api api, String namespace, String status) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(
                        () -> assertThat(SeveralNodes.read(api, "/api/v1/namespaces/" + namespace + "/pods/shell")
                                        .path("status")
                                        .toString())
                                .contains(status));
    }

    private static void run(String... command) throws IOException {
        ProcessBuilder program = new ProcessBuilder(command);
        program.environment().put("TROUPE_BUILD", "no");
        Subprocess.Result result = Subprocess.run(program, "", Duration.ofMinutes(10));
        assertThat(result.ok()).as(result.output() + result.errors()).isTrue();
    }
}
