package dev.troupe.service.adapter;

import dev.troupe.host.file.KernelFiles;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * How the kernel tracks TCP connections in this process's network namespace. The timeouts, in seconds, are those of
 * kube-proxy.
 *
 * @see <a href="https://docs.kernel.org/networking/nf_conntrack-sysctl.html">Conntrack's settings</a>
 */
public final class ConntrackSettings {
    private record Setting(String name, int kernelDefault, int value) {}

    private static final List<Setting> WANTED = List.of(
            // A client that has closed its half may wait long for the answer, which must still be translated.
            new Setting("nf_conntrack_tcp_timeout_close_wait", 60, 3600),
            // Connections of pods that are gone would fill the table for five days.
            new Setting("nf_conntrack_tcp_timeout_established", 432_000, 86_400),
            // A packet outside the window would reach its client untranslated, which then resets the connection.
            new Setting("nf_conntrack_tcp_be_liberal", 0, 1));

    private final Path settings;

    public ConntrackSettings() {
        this(Path.of("/proc/sys/net/netfilter"));
    }

    ConntrackSettings(Path settings) {
        this.settings = settings;
    }

    /**
     * Replaces the kernel's defaults; values that an administrator has chosen stay. Blocking.
     *
     * @throws IOException if the kernel has no connection tracking, or refuses
     */
    public void set() throws IOException {
        for (Setting wanted : WANTED) {
            Path setting = settings.resolve(wanted.name());
            if (!Files.exists(setting)) {
                Subprocess.output(List.of("modprobe", "nf_conntrack"), "");
            }
            // The kernel returns a setting only in the first read, so that must be large enough.
            if (Files.readAllLines(setting).equals(List.of(Integer.toString(wanted.kernelDefault())))) {
                KernelFiles.write(setting, wanted.value() + "\n");
            }
        }
    }
}
