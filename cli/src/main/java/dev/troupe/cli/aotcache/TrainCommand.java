package dev.troupe.cli.aotcache;

import dev.troupe.api.Failures;
import dev.troupe.cli.local.JvmOptions;
import dev.troupe.host.file.FileTrees;
import dev.troupe.host.process.Installation;
import dev.troupe.persistence.database.EmbeddedPostgres;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/**
 * {@code troupe train}: creates the caches with which nodes and commands start in a third of the time. The launcher runs
 * it once after each build. A failure only costs that time; {@code train.log} beside them has the details.
 */
@Command(name = "train", hidden = true, description = "Creates the JVM's cache; the launcher runs this after a build.")
public final class TrainCommand implements Callable<Integer> {
    @Override
    public Integer call() throws IOException, InterruptedException {
        Path cache = JvmOptions.cache(Installation.current().home());
        PlainJars.make(cache.resolveSibling("lib"));
        Path directory = Files.createTempDirectory("troupe-train");
        Path log = cache.resolveSibling("train.log");
        try {
            TrainingRun.create(cache, Redirect.to(log.toFile()), "train-run", directory.toString());
            if (!Files.exists(TrainClientCommand.cache())) {
                throw new IOException("there is no cache for commands");
            }
            return 0;
        } catch (IOException e) {
            throw new IOException(Failures.text(e) + reasons(log) + "\nThe whole log is " + log, e);
        } finally {
            EmbeddedPostgres.stopRunning(directory.resolve("database")); // outlives a run that fails
            FileTrees.delete(directory);
        }
    }

    /** The errors of the commands, which the nodes' messages would bury. */
    private static String reasons(Path log) throws IOException {
        return !Files.exists(log)
                ? ""
                : new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("troupe: ") || line.startsWith("Terminating due to"))
                        .map(line -> "\n" + line)
                        .collect(Collectors.joining());
    }
}
