package dev.troupe.cli.command;

import dev.troupe.cli.client.Credentials;
import dev.troupe.cli.history.SecretKeysFile;
import dev.troupe.cli.local.ClusterDirectory;
import dev.troupe.cli.local.ClusterState;
import dev.troupe.cli.local.LocalCluster;
import dev.troupe.cli.local.LocalRestoration;
import dev.troupe.protocol.history.PointInTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe fork}. */
@Command(
        name = "fork",
        description =
                "Starts a second cluster on this machine that begins with the state of a running local cluster, to"
                        + " try a change on. It has as many nodes, simulates containers, and cannot reach other networks.",
        footer = {"", RestoreCommand.TIME_HELP})
public final class ForkCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "NEW-DIR", description = "The directory for the new cluster's state.")
    private Path folder = Path.of("fork");

    @Option(names = "--at", paramLabel = "TIME", description = "Begins with the state at this time (default: now).")
    private @Nullable String at;

    @Override
    public Integer call() throws IOException {
        PointInTime moment = at == null ? null : RestoreCommand.moment("--at", at);
        ClusterDirectory source = cluster.local(new LayoutOptions().layout())
                .orElseThrow(() -> new IllegalStateException(
                        "fork copies only local clusters, and none is selected; run troupe up first, or use --dir"));
        ClusterState original =
                new LocalCluster(source, System.err::println).state().orElseThrow();
        ClusterDirectory directory = ClusterDirectory.of(folder);
        if (Files.exists(directory.root())) {
            throw new IllegalArgumentException(directory.root() + " exists; name a new directory");
        }
        LocalCluster.Spec like = LocalCluster.Spec.of(original);
        LocalCluster.Spec spec =
                new LocalCluster.Spec(like.nodes(), like.controlNodes(), "embedded", "simulated", true, like.network());
        LocalCluster fork = new LocalCluster(directory, System.err::println);
        Path backup = Files.createTempFile("troupe-fork", ".backup");
        Path keys = SecretKeysFile.of(backup);
        try {
            BackupCommand.write(Credentials.read(source.kubeconfig()), backup, keys);
            System.out.print(new LocalRestoration(directory)
                    .restore(new LocalRestoration.Source(backup, keys, false, moment), spec));
        } catch (IOException | RuntimeException e) {
            fork.purge();
            throw e;
        } finally {
            Files.deleteIfExists(keys);
            Files.deleteIfExists(backup);
        }
        fork.up(spec);
        System.out.printf(
                "The new cluster is ready.%n  export KUBECONFIG=%s%nTo remove it: troupe down --purge --dir %s%n",
                directory.kubeconfig(), directory.root());
        return 0;
    }
}
