package dev.troupe.apicommands.command;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.host.process.Installation;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option of every command for a local cluster: selects the cluster. */
public final class DirectoryOption {
    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description =
                    "The directory of a local cluster's state (default: .troupe in the checkout, or /var/lib/troupe/local"
                            + " if Troupe was installed).")
    private @Nullable Path path;

    public ClusterDirectory directory() {
        return ClusterDirectory.of(path != null ? path : Installation.current().localCluster());
    }

    /** Whether the user has selected a local cluster. */
    public boolean isGiven() {
        return path != null;
    }
}
