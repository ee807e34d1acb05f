package dev.troupe.host.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The user of this process. */
public final class ThisUser {
    private static final String EFFECTIVE = "CapEff:";
    private static final int CAP_CHOWN = 0;
    private static final int CAP_SETGID = 6;
    private static final int CAP_SETUID = 7;
    private static final int CAP_NET_ADMIN = 12;
    private static final int CAP_SYS_ADMIN = 21;

    private ThisUser() {}

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** Whether it is root and may create network namespaces, which root in a container usually may not. */
    public static boolean mayCreateNetworks() {
        return isRoot() && hasCapability(CAP_SYS_ADMIN) && hasCapability(CAP_NET_ADMIN);
    }

    /** Whether it is root and may give files and processes to another user. */
    public static boolean maySwitchUser() {
        return isRoot() && hasCapability(CAP_CHOWN) && hasCapability(CAP_SETUID) && hasCapability(CAP_SETGID);
    }

    /** Returns whether this process has the capability with this number in {@code linux/capability.h}. */
    public static boolean hasCapability(int number) {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith(EFFECTIVE))
                    .map(line -> Long.parseUnsignedLong(
                            line.substring(EFFECTIVE.length()).strip(), 16))
                    .anyMatch(effective -> (effective >> number & 1) == 1);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the capabilities of this process", e);
        }
    }
}
