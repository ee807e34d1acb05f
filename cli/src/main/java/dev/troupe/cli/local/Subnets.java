package dev.troupe.cli.local;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import java.util.List;

/** Finds a private subnet that this host does not use yet. */
final class Subnets {
    private static final IpNetwork ALL = IpNetwork.parseV4("10.213.0.0/16");
    private static final int PREFIX = 24;
    private static final int SIZE = 256;
    private static final int CANDIDATES = 200;

    private Subnets() {}

    /** A free /24 in 10.213.0.0/16; the search starts at a place that depends on the cluster's id. */
    static String choose(String id) {
        // Routes to more than one of them, such as a VPN's to all private addresses, do not count.
        List<IpAddress> used = Command.ip("dst", List.of("route", "show", "table", "all")).stream()
                .map(destination -> destination.replaceFirst("/.*", ""))
                .flatMap(address -> IpAddress.readV4(address).stream())
                .toList();
        int start = Integer.parseInt(id, 16) % CANDIDATES;
        for (int i = 0; i < CANDIDATES; i++) {
            IpNetwork candidate = new IpNetwork(ALL.address((long) (start + i) % CANDIDATES * SIZE), PREFIX);
            if (used.stream().noneMatch(candidate::contains)) {
                return candidate.toString();
            }
        }
        throw new IllegalStateException("all of " + ALL + " is in use on this host");
    }
}
