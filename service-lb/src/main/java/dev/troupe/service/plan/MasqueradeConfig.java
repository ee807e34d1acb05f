package dev.troupe.service.plan;

import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Which packets of pods keep their source address. All networks are of one family.
 *
 * @param podSubnet the subnet of this node's pods
 * @param podNetworks in which pods' own addresses are known: the subnets of all nodes
 * @param serviceNetworks the ranges of cluster IPs, without overlaps; packets for an unused one are rejected
 * @param bridgeShown whether packets on the pods' bridge pass the rules as well: only then does the node recognise
 *     replies from pod to pod, and the client may keep its address
 * @param masquerades whether packets that leave the pod networks get the node's address
 */
public record MasqueradeConfig(
        IpNetwork podSubnet,
        List<IpNetwork> podNetworks,
        List<IpNetwork> serviceNetworks,
        boolean bridgeShown,
        boolean masquerades) {

    public MasqueradeConfig {
        podNetworks = List.copyOf(podNetworks);
        serviceNetworks = List.copyOf(serviceNetworks);
        for (IpNetwork network :
                Stream.concat(podNetworks.stream(), serviceNetworks.stream()).toList()) {
            if (IpFamily.of(network) != IpFamily.of(podSubnet)) {
                throw new IllegalArgumentException(network + " is of another family than the pod subnet " + podSubnet);
            }
        }
    }

    /** @param serviceNetwork the default range of cluster IPs; null for none */
    public MasqueradeConfig(
            IpNetwork podSubnet, List<IpNetwork> podNetworks, @Nullable IpNetwork serviceNetwork, boolean bridgeShown) {
        this(podSubnet, podNetworks, Stream.ofNullable(serviceNetwork).toList(), bridgeShown, true);
    }

    /** Creates a configuration without Services. */
    public MasqueradeConfig(IpNetwork podSubnet, List<IpNetwork> podNetworks) {
        this(podSubnet, podNetworks, List.of(), false, true);
    }

    public IpFamily family() {
        return IpFamily.of(podSubnet);
    }

    /** Adds the ranges of this family. One that is part of another is left out, since nft refuses overlaps. */
    public MasqueradeConfig withServiceNetworks(Collection<IpNetwork> further) {
        List<IpNetwork> widest = new ArrayList<>();
        Stream.concat(serviceNetworks.stream(), further.stream())
                .filter(range -> IpFamily.of(range) == family())
                .sorted(Comparator.comparing(IpNetwork::base).thenComparingInt(IpNetwork::prefixLength))
                .forEachOrdered(range -> {
                    if (widest.isEmpty() || !widest.getLast().contains(range)) {
                        widest.add(range);
                    }
                });
        return new MasqueradeConfig(podSubnet, podNetworks, widest, bridgeShown, masquerades);
    }
}
