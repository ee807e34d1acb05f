package dev.troupe.host.network;

import dev.troupe.api.IpAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * What the kernel knows of this machine's IPv6 addresses, and Java does not.
 *
 * @param lines of {@code /proc/net/if_inet6}: address, device number, prefix length, scope and flags in hexadecimal, and the device
 */
record Ipv6Addresses(List<String> lines) {
    private static final Path FILE = Path.of("/proc/net/if_inet6");
    private static final int FLAGS = 4;
    private static final int TEMPORARY = 0x01;
    private static final int DEPRECATED = 0x20;

    static Ipv6Addresses read() throws IOException {
        return new Ipv6Addresses(Files.exists(FILE) ? Files.readAllLines(FILE) : List.of());
    }

    /** Whether it is made for privacy (RFC 8981), or is being phased out. */
    boolean isTemporary(IpAddress address) {
        String digits = "%016x%016x".formatted(address.high(), address.low());
        return !address.isV4()
                && lines.stream()
                        .filter(line -> line.startsWith(digits))
                        .anyMatch(line ->
                                (Integer.parseInt(line.split("\\s+", -1)[FLAGS], 16) & (TEMPORARY | DEPRECATED)) != 0);
    }
}
