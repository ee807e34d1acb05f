package dev.troupe.app.aotcache;

import dev.troupe.app.local.Installation;
import dev.troupe.app.local.JvmOptions;
import dev.troupe.protocol.file.FileTrees;
import dev.troupe.protocol.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/**
 * {@code troupe train}: creates the cache with which the JVMs of nodes start in a third of the time. The launcher runs
 * it once after each build. A failure only costs that time; {@code train.log} beside the cache has the reason.
 */
@Command(name = "train", hidden = true, description = "Creates the JVM's cache; the launcher runs this after a build.")
public final class TrainCommand implements Callable<Integer> {
    private static final long TIMEOUT_MINUTES = 5;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path home = Path.of(System.getProperty("troupe.home", "."));
        Path cache = JvmOptions.cache(home);
        PlainJars.make(cache.resolveSibling("lib"));
        Path next = cache.resolveSibling("next.aot");
        Path directory = Files.createTempDirectory("troupe-train");
        try {
            Process process = Programs.node(commandLine(home, next, directory))
                    .redirectErrorStream(true)
                    .redirectOutput(cache.resolveSibling("train.log").toFile())
                    .start();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly().waitFor();
            }
            if (process.exitValue() != 0 || !Files.exists(next)) {
                return 1;
            }
            Files.move(next, cache, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return 0;
        } finally {
            FileTrees.delete(directory);
        }
    }

    private static List<String> commandLine(Path home, Path cache, Path directory) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(JvmOptions.forTraining(home, cache));
        command.addAll(List.of(
                "-cp", Installation.current().classPath(), "dev.troupe.app.Main", "train-run", directory.toString()));
        return command;
    }
}
