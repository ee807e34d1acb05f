package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ITCriPulls {
    @Test
    void aPullFromASilentRegistryEnds() throws Exception {
        try (RealContainerd containerd = new RealContainerd("pull", "");
                UnixSocketChannel channel = new UnixSocketChannel(containerd.settings.socket())) {
            // It accepts a connection, and answers nothing.
            Process registry = new ProcessBuilder(
                            "nsenter",
                            "--net=" + containerd.networkNamespace(),
                            "busybox",
                            "nc",
                            "-l",
                            "-p",
                            "5000",
                            "-e",
                            "sh",
                            "-c",
                            "cat >/dev/null")
                    .start();
            try {
                await().until(() -> Stream.of("tcp", "tcp6")
                        .filter(table -> Files.exists(Path.of("/proc/net", table)))
                        .map(table -> contentOf(new File("/proc/" + registry.pid() + "/net/" + table)))
                        .anyMatch(sockets -> sockets.contains(":1388 ")));
                CriPulls pulls = new CriPulls(
                        channel, () -> new ContainerdDownloads(containerd.settings.directory()), Duration.ofSeconds(1));

                assertThatThrownBy(() -> RealContainerd.await(pulls.pull("127.0.0.1:5000/silent:1", null)))
                        .hasMessageContaining("the registry has sent nothing for 1s");
            } finally {
                registry.destroyForcibly();
            }
        }
    }
}
