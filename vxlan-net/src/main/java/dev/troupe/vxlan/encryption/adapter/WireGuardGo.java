package dev.troupe.vxlan.encryption.adapter;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.ProcessLog;
import dev.troupe.host.process.ElasticDeadline;
import dev.troupe.host.process.ProcessExit;
import dev.troupe.host.process.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process behind a TUN device. It has a session of its own and outlives the JVM; the next JVM adopts it. */
final class WireGuardGo {
    static final String PROGRAM = "wireguard-go";

    private static final Logger LOG = LoggerFactory.getLogger(WireGuardGo.class);
    private static final Duration START_LIMIT = Duration.ofSeconds(10);
    private static final long LOOK_NANOS = 5_000_000;
    private static final int LOG_BYTES = 256 * 1024;

    private final Commands commands;
    private final String device;
    private final Path pidFile;
    private final Path socket;
    private final ProcessLog log;
    private volatile Runnable ended = () -> {};
    private @Nullable ProcessHandle watched;

    /** @param run the folder for its process id and its log */
    WireGuardGo(Commands commands, String device, Path run) {
        this.commands = commands;
        this.device = device;
        this.pidFile = run.resolve("wireguard-go.pid");
        this.socket = Path.of("/var/run/wireguard", device + ".sock");
        this.log = new ProcessLog(run.resolve("wireguard-go.log"), run.resolve("wireguard-go.log.1"), LOG_BYTES);
    }

    void whenEnded(Runnable listener) {
        ended = listener;
    }

    /** Starts it unless it runs, and waits for its socket. */
    void ensure() throws IOException {
        log.rotate();
        Optional<ProcessHandle> running = running();
        ProcessHandle process = running.isPresent() ? running.get() : start();
        if (!process.equals(watched)) {
            watched = process;
            process.onExit().thenRun(() -> ended.run());
        }
        ElasticDeadline deadline = ElasticDeadline.after(START_LIMIT, process);
        while (!Files.exists(socket)) {
            if (ProcessExit.hasEnded(process) || deadline.hasPassed()) {
                stop();
                throw new IOException(PROGRAM + " does not start; see " + log.file());
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
    }

    private ProcessHandle start() throws IOException {
        if (watched != null) {
            LOG.warn("{} (process {}) has ended; starting it again", PROGRAM, watched.pid());
        }
        Files.deleteIfExists(socket);
        Files.createDirectories(pidFile.getParent());
        // Each of these programs replaces itself with the next, so the process id stays.
        ProcessHandle process = Programs.local(commands.line(List.of("setsid", PROGRAM, "--foreground", device)))
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.file().toFile()))
                .start()
                .toHandle();
        DurableFiles.write(pidFile, DurableFiles.Access.READABLE, Long.toString(process.pid()));
        return process;
    }

    /** The process of the file, unless another one has its id by now. */
    private Optional<ProcessHandle> running() throws IOException {
        String pid = Files.exists(pidFile) ? Files.readString(pidFile).strip() : "";
        return Optional.of(pid)
                .filter(text -> text.matches("\\d{1,9}"))
                .flatMap(text -> ProcessHandle.of(Long.parseLong(text)))
                .filter(process -> !ProcessExit.hasEnded(process))
                .filter(process -> process.info().commandLine().orElse("").endsWith(" --foreground " + device));
    }

    void stop() throws IOException {
        Optional<ProcessHandle> running = running();
        watched = null;
        if (running.isPresent()) {
            running.get().destroyForcibly();
            if (!ProcessExit.await(running.get(), START_LIMIT)) {
                throw new IOException(PROGRAM + " (process " + running.get().pid() + ") does not end");
            }
            Files.deleteIfExists(socket);
        }
        Files.deleteIfExists(pidFile);
    }
}
