package dev.troupe.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.host.process.Subprocess;
import dev.troupe.multijvm.OwnCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Packages the build under test, and installs the Debian package on a machine as docs/install.md says. */
@OwnCluster
@Tag("long")
class ITPackage {
    private static final String PACKAGE = "/srv/troupe.deb";
    private static final String IMAGES = "/srv/images.tar";
    private static final String ADMIN = "/etc/troupe/admin.conf";

    @Test
    @Timeout(value = 25, unit = TimeUnit.MINUTES)
    void theInstalledPackageRunsPods(@TempDir Path dist) throws IOException {
        Path deb = build(dist);
        try (Machines machines = new Machines(MachineSystem.chosen(), 1)) {
            Machine machine = machines.machine(1);
            Files.copy(deb, machine.file(PACKAGE));
            // The machine may have this host's programs, which need not come from Debian's packages.
            machine.run("dpkg", "--install", "--force-depends", PACKAGE);
            assertThat(machine.run("dpkg-deb", "--contents", PACKAGE)).contains("/usr/share/doc/troupe/settings.md");
            machine.run("troupe", "init", "--apiserver-advertise-address=" + machine.address());
            machine.run("systemctl", "enable", "--now", "troupe");
            ITMachines.awaitNodes(machine, ADMIN, "m1");

            machine.run("troupe", "image", "make", IMAGES, "busybox:1.37");
            machine.run("troupe", "image", "load", IMAGES);
            ITMachines.runsPods(machine, ADMIN, "m1");

            String node = machine.run("systemctl", "show", "--property=MainPID", "--value", "troupe");
            assertThat(machine.run("cat", "/proc/" + node.strip() + "/maps"))
                    .as("the node uses the package's Java runtime, which accepts the package's cache")
                    .contains("/usr/lib/troupe/runtime/lib/server/libjvm.so", "/usr/lib/troupe/troupe.aot");
        }
    }

    /** With a low priority, because another class runs a cluster meanwhile. */
    private static Path build(Path dist) throws IOException {
        String script = Machines.CHECKOUT.resolve("packaging/package.sh").toString();
        ProcessBuilder packaging = new ProcessBuilder("nice", "-n", "5", script, dist.toString());
        packaging.environment().put("JAVA_HOME", System.getProperty("java.home"));
        packaging.environment().put("DPKG_DEB_COMPRESSOR_TYPE", "none"); // xz is slow
        Subprocess.Result result = Subprocess.run(packaging, "", Duration.ofMinutes(15));
        assertThat(result.exitCode()).as(result.said()).isZero();
        try (Stream<Path> listed = Files.list(dist)) {
            List<Path> files = listed.toList();
            assertThat(files).anyMatch(file -> file.toString().endsWith(".tar.gz"));
            return files.stream()
                    .filter(file -> file.toString().endsWith(".deb"))
                    .findAny()
                    .orElseThrow();
        }
    }
}
