package dev.troupe.certificates.pod;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses in the status of a pod. Not only its node may write that status, so they are compared with other objects.
 *
 * @param verified may be in its certificate
 * @param foreign are outside the subnets of its node
 * @param shared are also in the status of another pod that has not ended
 */
record PodAddresses(List<String> verified, List<String> foreign, List<String> shared) {

    /** A pod in the host's network has none, because the node and pods of other namespaces answer at its addresses. */
    static PodAddresses of(PodView pod, ChangeFeed feed) {
        if (pod.spec().hostNetwork()) {
            return new PodAddresses(List.of(), List.of(), List.of());
        }
        List<IpNetwork> subnets = subnets(pod.spec().nodeName(), feed);
        Set<IpAddress> taken = ofNeighbours(pod, feed);
        List<String> verified = new ArrayList<>();
        List<String> foreign = new ArrayList<>();
        List<String> shared = new ArrayList<>();
        for (IpAddress address : addresses(pod)) {
            if (subnets.stream().noneMatch(subnet -> subnet.contains(address))) {
                foreign.add(address.toString());
            } else if (taken.contains(address)) {
                shared.add(address.toString());
            } else {
                verified.add(address.toString());
            }
        }
        return new PodAddresses(verified, foreign, shared);
    }

    private static List<IpNetwork> subnets(String node, ChangeFeed feed) {
        return feed.find(ResourceKey.clusterScoped(Resources.NODES, node)).stream()
                .flatMap(found -> found.asNode().spec().podCIDRs().stream())
                .flatMap(subnet -> IpNetwork.read(subnet).stream())
                .toList();
    }

    private static Set<IpAddress> ofNeighbours(PodView pod, ChangeFeed feed) {
        Set<IpAddress> taken = new HashSet<>();
        for (StoredObject other : feed.list(
                        FeedFilter.of(Resources.PODS).onNode(pod.spec().nodeName()))
                .objects()) {
            PodView neighbour = other.asPod();
            if (!other.header().uid().equals(pod.metadata().uid())
                    && !neighbour.status().isFinished()) {
                taken.addAll(addresses(neighbour));
            }
        }
        return taken;
    }

    private static List<IpAddress> addresses(PodView pod) {
        return pod.status().podIPs().stream()
                .flatMap(text -> IpAddress.read(text).stream())
                .toList();
    }
}
