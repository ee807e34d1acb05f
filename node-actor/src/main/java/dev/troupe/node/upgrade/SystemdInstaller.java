package dev.troupe.node.upgrade;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.Installation;
import dev.troupe.host.process.Subprocess;
import dev.troupe.protocol.node.PackageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/** Runs the script as the service {@code troupe-upgrade}, which outlives the node's own service. */
public final class SystemdInstaller implements Installer {
    private static final Path HOME = Path.of("/usr/lib/troupe");
    private static final String LAUNCHER = HOME + "/troupe";
    private static final String SERVICE = "troupe-upgrade.service";
    private static final Path UNIT = Path.of("/etc/systemd/system", SERVICE);

    private volatile Optional<PackageFormat> known = Optional.empty();

    @Override
    public Optional<PackageFormat> format() throws IOException {
        if (known.isEmpty() && isPackagedService()) {
            known = findFormat();
        }
        return known;
    }

    private static boolean isPackagedService() throws IOException {
        return Installation.current().home().equals(HOME)
                && Files.isDirectory(Path.of("/run/systemd/system"))
                && property("troupe.service", "MainPID")
                        .equals(Long.toString(ProcessHandle.current().pid()));
    }

    private static Optional<PackageFormat> findFormat() throws IOException {
        // With env, a missing program is an exit code.
        if (Subprocess.run("env", "dpkg-query", "-S", LAUNCHER).ok()) {
            return Optional.of(PackageFormat.DEB);
        }
        if (Subprocess.run("env", "rpm", "-qf", LAUNCHER).ok()) {
            return Optional.of(PackageFormat.RPM);
        }
        return Optional.of(PackageFormat.ARCHIVE).filter(_ -> Files.exists(HOME.resolve("install.sh")));
    }

    /** The launcher's change time, as the script reads it. Empty while a package manager replaces the file. */
    @Override
    public String fingerprint() throws IOException {
        return Subprocess.run("stat", "-c", "%Z", LAUNCHER).output().strip();
    }

    @Override
    public void start(Path script) throws IOException {
        DurableFiles.write(UNIT, DurableFiles.Access.READABLE, """
                # A node of Troupe has written this unit for one upgrade, at whose end it is removed.
                [Unit]
                Description=Troupe upgrade
                ConditionPathExists=%1$s
                After=remote-fs.target

                [Service]
                Type=exec
                EnvironmentFile=-/etc/default/troupe
                ExecStart=/bin/sh "%1$s"
                Restart=on-failure
                RestartSec=5
                OOMScoreAdjust=-900
                MemorySwapMax=0

                [Install]
                WantedBy=multi-user.target
                """.formatted(
                        script.toString().replace("%", "%%")));
        Subprocess.output("systemctl", "enable", "--now", SERVICE);
    }

    @Override
    public boolean isRunning() throws IOException {
        return !Set.of("inactive", "failed").contains(property(SERVICE, "ActiveState"));
    }

    @Override
    public void stop() throws IOException {
        if (isRunning()) {
            Subprocess.output("systemctl", "stop", SERVICE);
        }
    }

    private static String property(String unit, String name) throws IOException {
        return Subprocess.output("systemctl", "show", "--value", "--property=" + name, unit)
                .strip();
    }
}
