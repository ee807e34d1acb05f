package dev.troupe.node;

import dev.troupe.api.Failures;
import dev.troupe.host.process.Subprocess;
import dev.troupe.node.plan.config.Confinement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The AppArmor profile of containers whose pods name none. Troupe has its own because the profile of older containerd
 * versions keeps runc and crun from stopping containers where these have profiles themselves, as on Ubuntu 24.04.
 */
final class AppArmorProfile {
    private static final Logger LOG = LoggerFactory.getLogger(AppArmorProfile.class);
    private static final Path KERNEL = Path.of("/sys/kernel/security/apparmor");
    private static final Path SWITCH = Path.of("/sys/module/apparmor/parameters/enabled");
    private static final Path PARSER = Path.of("/sbin/apparmor_parser");

    private AppArmorProfile() {}

    /** Whether the kernel supports AppArmor profiles and containerd can load one: it makes the same check. */
    static boolean isSupported() {
        try {
            return Files.isDirectory(KERNEL)
                    && Files.exists(PARSER)
                    && Files.readString(SWITCH).startsWith("Y");
        } catch (IOException e) {
            return false;
        }
    }

    /** Loads this release's profile into the kernel; returns whether that succeeded. */
    static boolean load() {
        try {
            Subprocess.output(List.of(PARSER.toString(), "--replace", "--skip-cache"), text());
            return true;
        } catch (IOException e) {
            LOG.warn("cannot load the AppArmor profile, containers run without one: {}", Failures.text(e));
            return false;
        }
    }

    static String text() throws IOException {
        try (InputStream text = Objects.requireNonNull(
                AppArmorProfile.class.getResourceAsStream(Confinement.APPARMOR_PROFILE + ".apparmor"), "no profile")) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
