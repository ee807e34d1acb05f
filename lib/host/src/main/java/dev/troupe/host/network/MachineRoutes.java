package dev.troupe.host.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The routes of a machine.
 *
 * @param proc its {@code /proc}
 */
public record MachineRoutes(Path proc) {
    public static final MachineRoutes THIS = new MachineRoutes(Path.of("/proc"));

    private static final String V4_DEFAULT = "\\S+\\s+0{8}\\s+(\\S+\\s+){5}0{8}\\s.*";
    private static final String V6_DEFAULT = "0{32} 00 .*";

    /** Whether IPv6 is the only way to other machines: it has the only default route, or the only routes. */
    public boolean hasOnlyIpv6() {
        List<String> v4 = lines(proc.resolve("net/route")).stream().skip(1).toList();
        if (v4.stream().anyMatch(route -> route.matches(V4_DEFAULT))) {
            return false;
        }
        // Every device has routes for link-local and multicast addresses, and refusing routes are on the loopback
        // device.
        return lines(proc.resolve("net/ipv6_route")).stream()
                .filter(route -> !route.endsWith(" lo") && !route.startsWith("fe80") && !route.startsWith("ff"))
                .anyMatch(route -> v4.isEmpty() || route.matches(V6_DEFAULT));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
