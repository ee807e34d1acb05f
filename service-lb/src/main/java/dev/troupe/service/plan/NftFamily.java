package dev.troupe.service.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;

/**
 * The words of nft's language that depend on the address family.
 *
 * @param ip the family of tables, and the name of the header in matches
 * @param addressType the type of addresses in sets
 * @param protocol matches the transport protocol; in IPv6 other headers may come first
 * @param loopback the machine's loopback addresses
 * @param linkOnly destinations that no router forwards
 */
public record NftFamily(String ip, String addressType, String protocol, String loopback, String linkOnly) {
    private static final NftFamily V4 = new NftFamily("ip", "ipv4_addr", "ip protocol", "127.0.0.0/8", "224.0.0.0/4");
    private static final NftFamily V6 = new NftFamily("ip6", "ipv6_addr", "meta l4proto", "::1", "fe80::/10, ff00::/8");

    public static NftFamily of(IpFamily family) {
        return switch (family) {
            case V4 -> V4;
            case V6 -> V6;
        };
    }

    public static NftFamily of(IpAddress address) {
        return of(IpFamily.of(address));
    }

    /** Replaces {@code $ip}, {@code $address}, {@code $protocol} and {@code $loopback}, and then formats. */
    public String fill(String template, Object... arguments) {
        return template.replace("$ip", ip)
                .replace("$address", addressType)
                .replace("$protocol", protocol)
                .replace("$loopback", loopback)
                .formatted(arguments);
    }

    /** Deletes a table; harmless if there is none. */
    public String removal(String table) {
        return fill("table $ip %1$s {\n}\ndelete table $ip %1$s\n", table);
    }

    /** The target of a {@code dnat} statement. */
    static String target(IpAddress address, int port) {
        return (address.isV4() ? address.toString() : "[" + address + "]") + ":" + port;
    }
}
