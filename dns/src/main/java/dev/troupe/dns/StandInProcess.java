package dev.troupe.dns;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.BackgroundProcess;
import dev.troupe.host.process.Installation;
import dev.troupe.host.process.Programs;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The process that stands in for a node's DNS server. It is a shell that waits for the end of a pipe, which the node's
 * JVM holds, and then becomes {@code StandInCommand}.
 */
public final class StandInProcess {
    public static final String COMMAND = "dns-stand-in";

    private static final String DIRECTORY = "dns";

    private final Path directory;
    private final BackgroundProcess process;

    /** @param run the node's directory of files that do not survive a reboot */
    public StandInProcess(Path run) {
        this.directory = run.resolve(DIRECTORY);
        String arguments = COMMAND + '\0' + directory.getParent() + '\0';
        this.process = new BackgroundProcess(
                "the stand-in for DNS",
                directory.resolve("stand-in.pid"),
                proc -> Files.readString(proc.resolve("cmdline")).contains(arguments));
    }

    /** The cluster's records. The stand-in ends when this file is deleted. */
    public Path names() {
        return directory.resolve("names.zone");
    }

    /** Exists when the stand-in has its port. */
    public Path serving() {
        return directory.resolve("serving");
    }

    void createDirectory() throws IOException {
        DurableFiles.createDirectories(directory);
    }

    /** Starts the shell. The stand-in serves when this JVM ends, or closes the result. */
    Closeable prepare(DnsSettings settings, Installation installation) throws IOException {
        List<String> command = new ArrayList<>(List.of("setsid", "sh", "-c", "read -r _; exec \"$@\"", COMMAND));
        // The launcher runs the version that is installed by then: an upgrade replaces the jars before the restart.
        command.addAll(List.of(
                installation.home().resolve("troupe").toAbsolutePath().toString(),
                COMMAND,
                String.valueOf(directory.getParent()),
                Long.toString(ProcessHandle.current().pid()),
                settings.domain(),
                settings.address(),
                settings.resolvConf().toString(),
                Boolean.toString(settings.loopback())));
        settings.hostNetwork().ifPresent(namespace -> command.add(namespace.toString()));
        ProcessBuilder builder =
                Programs.local(command).redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        builder.environment().put("TROUPE_BUILD", "no");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return process.start(builder).getOutputStream();
    }

    /** The stand-in or its shell; a pid that another program has reused is detected. */
    Optional<ProcessHandle> running() {
        return process.running();
    }

    /** Ends the process, if there is one, and removes its files. */
    public void end() throws IOException {
        process.end(Duration.ZERO);
        FileTrees.delete(directory);
    }
}
