package dev.troupe.app.aotcache;

import dev.troupe.app.local.Installation;
import dev.troupe.app.local.JvmOptions;
import dev.troupe.protocol.file.DurableFiles;
import dev.troupe.protocol.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a command of Troupe in another JVM, which writes a cache of what the command has used. */
final class TrainingRun {
    private static final long TIMEOUT_MINUTES = 5;

    private TrainingRun() {}

    /**
     * Returns whether the cache was created. Otherwise an earlier one stays.
     *
     * @param output receives the command's output and errors
     */
    static boolean create(Path cache, ProcessBuilder.Redirect output, String... arguments)
            throws IOException, InterruptedException {
        Path next = cache.resolveSibling("next-" + cache.getFileName());
        Installation installation = Installation.current();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmOptions.forTraining(installation.home(), next));
        command.addAll(List.of("-cp", installation.classPath(), "dev.troupe.app.Main"));
        command.addAll(List.of(arguments));
        Process process = Programs.node(command)
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        process.getOutputStream().close();
        if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly().waitFor();
        }
        if (process.exitValue() != 0 || !Files.exists(next)) {
            return false;
        }
        DurableFiles.rename(next, cache);
        return true;
    }
}
