package dev.troupe.node.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With the real cgroup file systems. */
class ITNodeCgroup {
    private static final Path MOUNT = Path.of("/sys/fs/cgroup");

    @Test
    void aProcessThatHasAGroupForTheCpuStaysInIt() {
        assertThat(NodeCgroup.isUnmanaged(List.of("4:cpu,cpuacct:/", "1:name=systemd:/troupe.service")))
                .isTrue();
        assertThat(NodeCgroup.isUnmanaged(List.of("4:cpu,cpuacct:/troupe.service", "3:cpuset:/")))
                .isFalse();
        assertThat(NodeCgroup.isUnmanaged(List.of("0::/"))).isFalse();
    }

    @Test
    void aProcessAndItsChildrenGetFiveTimesTheUsualWeight() throws Exception {
        String name = "troupe-test-" + ProcessHandle.current().pid() + "-nodes";
        boolean unified = Files.exists(MOUNT.resolve("cgroup.controllers"));
        Path group = (unified ? MOUNT : MOUNT.resolve("cpu")).resolve(name);
        Process parent = new ProcessBuilder("sh", "-c", "sleep 1000 & wait").start();
        try {
            List<ProcessHandle> children = await().until(() -> parent.children().toList(), all -> !all.isEmpty());

            new NodeCgroup(MOUNT, "/" + name).add(parent.toHandle());

            assertThat(Files.readAllLines(group.resolve("cgroup.procs")).stream()
                            .map(Long::valueOf))
                    .containsExactlyInAnyOrder(parent.pid(), children.getFirst().pid());
            assertThat(group.resolve(unified ? "cpu.weight" : "cpu.shares")).hasContent(unified ? "500" : "5120");
        } finally {
            parent.children().forEach(ProcessHandle::destroyForcibly);
            parent.waitFor();
            ControlGroups.removeTree(Path.of("/" + name));
        }
    }
}
