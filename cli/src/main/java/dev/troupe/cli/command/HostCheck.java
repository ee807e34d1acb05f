package dev.troupe.cli.command;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.cli.preflight.Check;
import dev.troupe.cli.preflight.Preflight;
import dev.troupe.cli.preflight.PreflightReport;
import dev.troupe.cli.preflight.RuntimeChecks;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Checks whether this host can run a local cluster. Errors prevent that; warnings are only printed. */
final class HostCheck {
    private HostCheck() {}

    /**
     * @param directory of the cluster
     * @return warnings, a line each
     * @throws IllegalStateException if a cluster cannot run here
     */
    static List<String> check(String runtime, ClusterDirectory directory) {
        Path containerd = directory.data("node-1").resolve("containerd");
        return check(runtime, runtime.equals("containerd") ? List.of(RuntimeChecks.overlays(containerd)) : List.of());
    }

    /** The same for a cluster that has no directory yet. */
    static List<String> check(String runtime) {
        return check(runtime, List.of());
    }

    private static List<String> check(String runtime, List<Check> further) {
        PreflightReport report =
                Preflight.run(new Preflight.Purpose.LocalCluster(runtime.equals("containerd")), further, Set.of());
        if (!report.ok()) {
            throw new IllegalStateException("a cluster cannot run here:\n\t" + String.join("\n\t", report.errors()));
        }
        return report.warnings();
    }
}
