package dev.troupe.multijvm.junit;

import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** podman with a store of its own, and with settings that also work where this machine is itself a container. */
final class Podman {
    /** Runs podman with these settings. */
    final Path program;

    Podman(Path directory) throws IOException {
        Path settings = Files.writeString(directory.resolve("containers.conf"), """
            [containers]
            default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
            [engine]
            runtime = "runc"
            cgroup_manager = "cgroupfs"
            events_logger = "none"
            """);
        this.program = Files.writeString(directory.resolve("podman"), """
            #!/bin/sh
            CONTAINERS_CONF='%s' exec podman --root '%2$s/store' --runroot '%2$s/run' --tmpdir '%2$s/tmp' "$@"
            """.formatted(settings, directory));
        Subprocess.output("chmod", "+x", program.toString());
    }

    String run(String... arguments) throws IOException {
        List<String> command = Stream.concat(Stream.of(program.toString()), Stream.of(arguments))
                .toList();
        Subprocess.Result result = Subprocess.run(Programs.local(command), "", Duration.ofMinutes(3));
        if (!result.ok()) {
            throw new IOException(result.toString());
        }
        return result.output().strip();
    }

    List<String> containers() throws IOException {
        return run("ps", "--all", "--quiet").lines().toList();
    }

    /** Leaves its directory without mounts, so that it can be deleted. */
    void removeAll() throws IOException {
        run("rm", "--all", "--force", "--volumes");
        run("rmi", "--all", "--force");
        Subprocess.run("umount", program.resolveSibling("store/overlay").toString());
    }
}
