package dev.troupe.node.adapter;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The files of a containerd: its configuration, its scripts, and whether it runs. */
final class ContainerdFolder {
    static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /**
     * Runs crun in a private mount namespace where version 2 of the control groups is not visible. Only the mounts
     * under /sys/fs/cgroup are separated from the host's; all others stay as they are, so that mount propagation into
     * and out of containers works as without this script.
     */
    private static final String CRUN_ON_V1 = """
            #!%1$s
            # Written by Troupe: crun makes no container while cgroup v1 and v2 share the controllers.
            for argument in "$@"; do
              if [ "$argument" = create ]; then
                exec %2$s --mount --propagation unchanged %1$s -c '
                  mount --make-rprivate /sys/fs/cgroup && umount /sys/fs/cgroup/unified
                  exec %3$s "$@"' crun "$@"
              fi
            done
            exec %3$s "$@"
            """;

    private final ContainerdSettings settings;

    ContainerdFolder(ContainerdSettings settings) {
        this.settings = settings;
    }

    /** Writes the configuration for containers made by {@code runtime}. Returns whether it, or containerd itself, has changed. */
    boolean prepare(OciRuntime runtime) throws IOException {
        Files.createDirectories(settings.cniConfig());
        forgetStateOfAnotherBoot();
        boolean changed = writeScript(runtime);
        Path program = settings.containerd();
        String build = program + " " + Files.size(program) + " " + Files.getLastModifiedTime(program);
        changed |= write(settings.directory().resolve("program"), build, DurableFiles.Access.READABLE);
        String config = ContainerdConfig.toml(settings, runtime, Subprocess.output(program.toString(), "--version"));
        return write(settings.configFile(), config, DurableFiles.Access.READABLE) || changed;
    }

    /** Writes the wrapper script that a runtime may need. Returns whether it has changed. */
    static boolean writeScript(OciRuntime runtime) throws IOException {
        return runtime.needsScript()
                && write(
                        runtime.binary(),
                        CRUN_ON_V1.formatted(shell(), HostPrograms.find("unshare"), runtime.program()),
                        DurableFiles.Access.EXECUTABLE);
    }

    /** The containerd that serves this folder, if it runs. */
    Optional<ProcessHandle> running() {
        try {
            long pid = Long.parseLong(Files.readString(settings.pidFile()).strip());
            String commandLine = Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
            return commandLine.contains(settings.configFile().toString()) ? ProcessHandle.of(pid) : Optional.empty();
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** busybox if it is installed: its shell starts fast and has mount and umount built in. */
    private static String shell() {
        return HostPrograms.look("busybox").map(path -> path + " sh").orElse("/bin/sh");
    }

    /** A restart of the machine has ended every container, so containerd's state about them is wrong. */
    private void forgetStateOfAnotherBoot() throws IOException {
        Path marker = settings.directory().resolve("boot-id");
        String boot = Files.readString(BOOT_ID);
        if (Files.exists(settings.state()) && Files.exists(marker) && !boot.equals(Files.readString(marker))) {
            ContainerdCleanup.delete(settings.state());
        }
        write(marker, boot, DurableFiles.Access.READABLE);
    }

    private static boolean write(Path file, String content, DurableFiles.Access access) throws IOException {
        if (content.equals(readIfPresent(file))) {
            return false;
        }
        DurableFiles.write(file, access, content);
        return true;
    }

    private static String readIfPresent(Path file) throws IOException {
        try {
            return Files.readString(file);
        } catch (NoSuchFileException e) {
            return "";
        }
    }
}
