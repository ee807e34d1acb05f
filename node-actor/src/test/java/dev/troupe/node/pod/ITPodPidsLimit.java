package dev.troupe.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.node.port.LinuxResources;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** With the real cgroup file systems. */
class ITPodPidsLimit {
    private static final Path MOUNT = Path.of("/sys/fs/cgroup");
    private static final Path PIDS = Files.exists(MOUNT.resolve("cgroup.controllers")) ? MOUNT : MOUNT.resolve("pids");
    private static final LinuxResources NO_LIMITS = LinuxResources.of(2, 0, 0, 0, 0);

    private final String root = "/troupe-test-" + ProcessHandle.current().pid();
    private final String pod = root + "/besteffort/poduid-1";
    private final PodCgroups cgroups = new PodCgroups(MOUNT, Optional.empty(), 3);

    @AfterEach
    void remove() throws Exception {
        cgroups.remove(root, "uid-1");
        Files.deleteIfExists(PIDS.resolve(root.substring(1)).resolve("besteffort"));
        Files.deleteIfExists(PIDS.resolve(root.substring(1)));
    }

    @Test
    void aPodGetsNoMoreProcessesThanItMayHaveAndItsContainersSeeHowMany() throws Exception {
        cgroups.create(pod, NO_LIMITS);
        cgroups.createContainer(pod, "one");
        cgroups.createContainer(pod, "other");
        Path group = PIDS.resolve(pod.substring(1));
        assertThat(group.resolve("one/pids.max")).hasContent("3");

        // Two in one container; then the shell of the other container is the third and last process of the pod.
        Process neighbour = enter(group.resolve("one"), "sleep 1000 & echo in; wait");
        try {
            Process shell = enter(group.resolve("other"), "echo in; sleep 0 && echo more than three");
            assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsIgnoringCase("fork")
                    .doesNotContain("more than three");
        } finally {
            neighbour.descendants().forEach(ProcessHandle::destroyForcibly);
            neighbour.destroyForcibly().waitFor();
        }
    }

    @Test
    void aProcessThatTheRuntimeHasLostDoesNotKeepThePodFromLeaving() throws Exception {
        cgroups.create(pod, NO_LIMITS);
        cgroups.createContainer(pod, "one");
        Path group = PIDS.resolve(pod.substring(1));
        Process lost = enter(group.resolve("one"), "echo in; exec sleep 1000");
        try {
            await().ignoreExceptions().untilAsserted(() -> cgroups.remove(root, "uid-1"));
            assertThat(group).doesNotExist();
        } finally {
            lost.destroyForcibly().waitFor();
        }
    }

    /** Runs a command line in a control group; returns when it reports that it is in there. */
    private static Process enter(Path group, String commandLine) throws Exception {
        Process process = new ProcessBuilder(
                        "sh", "-c", "echo $$ >" + group.resolve("cgroup.procs") + "; " + commandLine)
                .redirectErrorStream(true)
                .start();
        assertThat(process.getInputStream().read()).isEqualTo('i');
        return process;
    }
}
