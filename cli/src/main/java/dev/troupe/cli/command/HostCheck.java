package dev.troupe.cli.command;

import dev.troupe.cli.preflight.Preflight;
import dev.troupe.cli.preflight.PreflightReport;
import java.util.List;
import java.util.Set;

/** Checks whether this host can run a local cluster. Errors prevent that; warnings are only printed. */
final class HostCheck {
    private HostCheck() {}

    /**
     * @return warnings, a line each
     * @throws IllegalStateException if a cluster cannot run here
     */
    static List<String> check(String runtime) {
        PreflightReport report =
                Preflight.run(new Preflight.Purpose.LocalCluster(runtime.equals("containerd")), Set.of());
        if (!report.ok()) {
            throw new IllegalStateException("a cluster cannot run here:\n\t" + String.join("\n\t", report.errors()));
        }
        return report.warnings();
    }
}
