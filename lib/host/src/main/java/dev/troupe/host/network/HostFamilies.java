package dev.troupe.host.network;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpRanges;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Which address families a machine can use.
 *
 * @param proc its {@code /proc}
 */
public record HostFamilies(Path proc) {
    public static final HostFamilies THIS = new HostFamilies(Path.of("/proc"));

    private static final String V4_DEFAULT = "\\S+\\s+0{8}\\s+(\\S+\\s+){5}0{8}\\s.*";
    private static final String V6_DEFAULT = "0{32} 00 .*";

    /**
     * Refuses ranges of a family that the kernel lacks, or has switched off.
     *
     * @throws IllegalArgumentException with the cause
     */
    public void require(IpRanges ranges) {
        ranges.of(IpFamily.V6)
                .ifPresent(range -> withoutIpv6().ifPresent(why -> {
                    throw new IllegalArgumentException("the range " + range + " needs IPv6, but " + why);
                }));
    }

    /** New devices, such as the pods' bridge, inherit {@code default}. */
    private Optional<String> withoutIpv6() {
        Path devices = proc.resolve("sys/net/ipv6/conf");
        if (!Files.isDirectory(devices)) {
            return Optional.of("this machine's kernel has none; remove ipv6.disable=1 from its command line");
        }
        for (String device : List.of("all", "default")) {
            if (lines(devices.resolve(device).resolve("disable_ipv6")).contains("1")) {
                return Optional.of(
                        "it is disabled on this machine; try: sysctl -w net.ipv6.conf." + device + ".disable_ipv6=0");
            }
        }
        return Optional.empty();
    }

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
