package dev.troupe.vxlan.encryption.plan;

import dev.troupe.api.IpAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where a node is, for a cluster in several networks. Nodes of one site reach each other at their own addresses.
 *
 * @param name the name of the site, or empty for the main site, whose nodes can be reached from all sites
 * @param externalEndpoint the IP address and UDP port at which other sites reach the node's tunnel. Empty for its own
 *     address in the main site, and in other sites for a node behind NAT
 */
public record NodeSite(String name, String externalEndpoint) {
    private static final Pattern NAME = Pattern.compile("|[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
    private static final Pattern ENDPOINT =
            Pattern.compile("(?:\\[([0-9a-fA-F]*:[0-9a-fA-F:]+)]|([0-9.]+)):([1-9]\\d{0,4})");

    /** A node that all others reach at its own address. */
    public static final NodeSite MAIN = new NodeSite("", "");

    /** @throws IllegalArgumentException for a malformed name or endpoint */
    public NodeSite {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "the name of a site must be at most 63 lower case letters, digits and '-'");
        }
        if (!externalEndpoint.isEmpty() && !isEndpoint(externalEndpoint)) {
            throw new IllegalArgumentException(
                    "the external endpoint must be an IP address and a port, as 203.0.113.7:51820 or [2001:db8::7]:51820");
        }
    }

    private static boolean isEndpoint(String text) {
        Matcher parts = ENDPOINT.matcher(text);
        return parts.matches()
                && IpAddress.read(parts.group(parts.group(1) == null ? 2 : 1)).isPresent()
                && Integer.parseInt(parts.group(3)) <= Character.MAX_VALUE;
    }

    /** Whether a node here can send packets to the own address of a node there, without the tunnel. */
    public boolean reachesDirectly(NodeSite other) {
        return name.equals(other.name) || other.equals(MAIN);
    }

    /** Whether a node here can start a handshake with a node there. */
    public boolean canCall(NodeSite other) {
        return reachesDirectly(other) || !other.externalEndpoint.isEmpty();
    }
}
