package dev.troupe.cli.aotcache;

import dev.troupe.cli.local.JvmOptions;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.ElasticDeadline;
import dev.troupe.host.process.Installation;
import dev.troupe.host.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command of Troupe in another JVM, which writes a cache of what the command has used. */
final class TrainingRun {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private TrainingRun() {}

    /**
     * Creates the cache. After a failure an earlier one stays.
     *
     * @param output receives the command's output and errors
     * @throws IOException if the command fails or hangs, or the JVM writes no cache
     */
    static void create(Path cache, boolean withProfiles, ProcessBuilder.Redirect output, String... arguments)
            throws IOException, InterruptedException {
        Path next = cache.resolveSibling("next-" + cache.getFileName());
        Files.deleteIfExists(next);
        Installation installation = Installation.current();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmOptions.forTraining(installation.home(), next, withProfiles));
        command.addAll(List.of("-cp", installation.classPath(), "dev.troupe.cli.Main"));
        command.addAll(List.of(arguments));
        Process process = Programs.node(command)
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        process.getOutputStream().close();
        String what = "cannot create " + cache.getFileName() + ": " + arguments[0];
        ElasticDeadline deadline = ElasticDeadline.after(LIMIT, process.toHandle());
        try {
            while (!process.waitFor(1, TimeUnit.SECONDS)) {
                if (deadline.hasPassed()) {
                    throw new IOException(what + " hangs, and was killed");
                }
            }
        } finally {
            kill(process);
        }
        if (process.exitValue() != 0) {
            throw new IOException(what + " ended with exit code " + process.exitValue());
        }
        if (!Files.exists(next)) {
            throw new IOException(what + " ended well, but its JVM wrote no cache");
        }
        DurableFiles.rename(next, cache);
    }

    /** After any other signal, the JVM would still start a second one to write its cache. */
    private static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
