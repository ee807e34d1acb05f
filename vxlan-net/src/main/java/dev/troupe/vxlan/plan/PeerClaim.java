package dev.troupe.vxlan.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a Node object says about its part of the overlay, as it is written there. Most changes of a Node leave it as it is.
 *
 * @param node its name
 * @param created when the Node was created; an empty text if that is unknown
 * @param subnets the subnets of its pods, the primary one first
 * @param address its address on the underlay
 * @param mac its VTEP's hardware address
 */
public record PeerClaim(String node, String created, List<String> subnets, String address, String mac) {
    /** The annotation of a Node object that holds its VTEP's hardware address. */
    public static final String MAC_ANNOTATION = "troupe.dev/vtep-mac";

    /** The oldest node first. */
    static final Comparator<PeerClaim> BY_AGE =
            Comparator.comparing(PeerClaim::created).thenComparing(PeerClaim::node);

    private static final Pattern MAC = Pattern.compile("[0-9a-f]{2}(:[0-9a-f]{2}){5}");
    private static final int GROUP_BIT = 1;

    /** Reads a Node object; null if it has no subnet, address or VTEP yet. */
    public static @Nullable PeerClaim of(NodeView node) {
        ObjectMetaView metadata = node.metadata();
        String mac = metadata.annotation(MAC_ANNOTATION);
        List<String> subnets = node.spec().podCIDRs();
        String address = node.status().internalIP();
        return mac.isEmpty() || subnets.isEmpty() || address.isEmpty()
                ? null
                : new PeerClaim(metadata.name(), metadata.creationTimestampText(), subnets, address, mac);
    }

    /** @throws IllegalArgumentException for malformed addresses */
    Peer peer() {
        if (!MAC.matcher(mac).matches() || (Integer.parseInt(mac.substring(0, 2), 16) & GROUP_BIT) != 0) {
            throw new IllegalArgumentException("not the hardware address of one device: " + mac);
        }
        IpRanges pods = new IpRanges(subnets.stream().map(IpNetwork::parse).toList());
        pods.networks().forEach(PodNetwork::requireSubnet);
        return new Peer(node, pods, IpAddress.parse(address).toString(), mac);
    }
}
