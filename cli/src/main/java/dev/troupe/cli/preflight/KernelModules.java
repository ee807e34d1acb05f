package dev.troupe.cli.preflight;

import dev.troupe.api.Failures;
import dev.troupe.host.process.Subprocess;
import dev.troupe.node.adapter.HostPrograms;
import java.io.IOException;

/** Loads kernel modules. */
final class KernelModules {
    private KernelModules() {}

    /** Why it cannot be loaded; empty if it is. */
    static String load(String module) {
        String modprobe = HostPrograms.search("modprobe").map(Object::toString).orElse("modprobe");
        try {
            Subprocess.Result result = Subprocess.run(modprobe, module);
            return result.ok() ? "" : result.said().isEmpty() ? "modprobe failed" : result.said();
        } catch (IOException e) {
            return Failures.text(e);
        }
    }
}
