package dev.troupe.app.aotcache;

import dev.troupe.app.local.Installation;
import dev.troupe.app.local.JvmOptions;
import dev.troupe.protocol.file.FileTrees;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/**
 * {@code troupe train}: creates the caches with which nodes and commands start in a third of the time. The launcher runs
 * it once after each build. A failure only costs that time; {@code train.log} beside them has the reason.
 */
@Command(name = "train", hidden = true, description = "Creates the JVM's cache; the launcher runs this after a build.")
public final class TrainCommand implements Callable<Integer> {
    @Override
    public Integer call() throws IOException, InterruptedException {
        Path cache = JvmOptions.cache(Installation.current().home());
        PlainJars.make(cache.resolveSibling("lib"));
        Path directory = Files.createTempDirectory("troupe-train");
        try {
            Redirect log = Redirect.to(cache.resolveSibling("train.log").toFile());
            boolean created = TrainingRun.create(cache, log, "train-run", directory.toString());
            return created && Files.exists(TrainClientCommand.cache()) ? 0 : 1;
        } finally {
            FileTrees.delete(directory);
        }
    }
}
