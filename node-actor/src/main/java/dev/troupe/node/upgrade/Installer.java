package dev.troupe.node.upgrade;

import dev.troupe.protocol.node.PackageFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** The machine's means to replace the node's program. All methods block. */
public interface Installer {
    /** How the running program is installed; empty if it cannot be replaced. */
    Optional<PackageFormat> format() throws IOException;

    /** Changes with every installation, also with one by hand. */
    String fingerprint() throws IOException;

    /** Runs a script outside this process, and again after a reboot, until it has ended once. */
    void start(Path script) throws IOException;

    /** Whether the script runs. */
    boolean isRunning() throws IOException;

    /** Ends the script, if it runs. */
    void stop() throws IOException;
}
