package dev.troupe.vxlan.plan;

import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import java.util.Optional;

/**
 * The address ranges of a cluster. They must not overlap, because a node distinguishes them only by address.
 *
 * @param pods the addresses of all nodes' pods
 * @param services the cluster IPs
 * @param underlay the network between the nodes; empty if it is unknown
 */
public record NetworkRanges(IpRanges pods, IpRanges services, Optional<IpNetwork> underlay) {

    /** @throws IllegalArgumentException if two overlap, with their names */
    public void check() {
        services.networks().forEach(range -> require("pod network", pods, "service network", range));
        underlay.ifPresent(nodes -> {
            require("pod network", pods, "network of the nodes", nodes);
            require("service network", services, "network of the nodes", nodes);
        });
    }

    private static void require(String oneName, IpRanges ranges, String otherName, IpNetwork other) {
        ranges.networks().forEach(one -> require(oneName, one, otherName, other));
    }

    private static void require(String oneName, IpNetwork one, String otherName, IpNetwork other) {
        if (one.overlaps(other)) {
            throw new IllegalArgumentException("the " + oneName + " " + one + " and the " + otherName + " " + other
                    + " overlap: packets could not be routed; choose another range"
                    + " (--pod-network-cidr, --service-cidr)");
        }
    }
}
