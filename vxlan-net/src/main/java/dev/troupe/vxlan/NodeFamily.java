package dev.troupe.vxlan;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;

/**
 * The ranges of one address family, as one node has them.
 *
 * @param subnet the range of this node's pods
 * @param pods the range of all nodes' pods
 * @param services the cluster's first range of cluster IPs
 */
public record NodeFamily(IpNetwork subnet, IpNetwork pods, IpNetwork services) {

    public IpFamily family() {
        return IpFamily.of(subnet);
    }
}
