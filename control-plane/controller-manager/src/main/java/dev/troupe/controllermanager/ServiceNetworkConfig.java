package dev.troupe.controllermanager;

import com.typesafe.config.Config;
import dev.troupe.api.AddressRange;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.cluster.bootstrap.DefaultObjects;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.cluster.join.JoiningSettings;
import dev.troupe.dns.DnsConfigMaps;
import dev.troupe.dns.plan.ServerBlocks;
import dev.troupe.engine.Allocator;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.service.allocator.ClusterIpRange;
import dev.troupe.service.allocator.NodePortRange;
import dev.troupe.service.allocator.ServiceAllocator;
import dev.troupe.service.allocator.ServiceRanges;
import dev.troupe.vxlan.adapter.MachineNetwork;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The addresses and ports that Services share.
 *
 * @param network the network of Services as the settings have it; the cluster may have gained a family since
 * @param links the networks to which this node is attached now
 * @param sharedAddress the shared address of the API; empty if there is none
 */
public record ServiceNetworkConfig(
        ClusterNetwork network,
        NodePortRange nodePorts,
        Supplier<List<IpNetwork>> links,
        Optional<IpAddress> sharedAddress) {
    private static final int API = 1;
    private static final int DNS = 10;

    public ServiceNetworkConfig {
        ClusterIpRange primary = new ClusterIpRange(network.services().primary());
        if (!primary.contains(primary.address(DNS))) {
            throw new IllegalArgumentException(
                    "not a range for cluster IPs: " + primary + " has no tenth address, which DNS needs");
        }
    }

    public static ServiceNetworkConfig from(Config config) {
        return new ServiceNetworkConfig(
                JoiningSettings.ranges(config),
                NodePortRange.parse(config.getString("troupe.services.node-ports")),
                () -> links(config),
                Optional.of("troupe.cluster.shared-address")
                        .filter(config::hasPath)
                        .map(config::getString)
                        .flatMap(IpAddress::read));
    }

    private static List<IpNetwork> links(Config config) {
        String key = "troupe.machine.address";
        return config.hasPath(key) ? MachineNetwork.linksOfDevice(config.getString(key)) : List.of();
    }

    /** The address of the API for pods. */
    public String apiAddress() {
        return address(API);
    }

    /** The address of the cluster's DNS, on every node. */
    public String dnsAddress() {
        return address(DNS);
    }

    /** The same in a cluster with these ranges of Services. */
    public static IpAddress dnsAddress(IpRanges services) {
        return new ClusterIpRange(services.primary()).address(DNS);
    }

    private String address(int offset) {
        return new ClusterIpRange(network.services().primary()).address(offset).toString();
    }

    /** The addresses of the Services that every cluster has. */
    public DefaultObjects.ServiceAddresses defaultAddresses() {
        return new DefaultObjects.ServiceAddresses(network.services(), apiAddress(), dnsAddress());
    }

    /** The ranges from which no pool may assign addresses to load balancers. */
    public List<AddressRange> reserved() {
        Stream<AddressRange> ofCluster = Stream.of(network.services(), network.pods())
                .flatMap(ranges -> ranges.networks().stream())
                .map(AddressRange::of);
        return Stream.concat(ofCluster, sharedAddress.stream().map(address -> new AddressRange(address, address)))
                .toList();
    }

    /** @param feed supplies the feed, and is not called before the first write of a Service */
    public ServiceRanges clusterIps(Supplier<ChangeFeed> feed) {
        return new ServiceRanges(network, links, feed);
    }

    /** The settings and the feed are read only when one of these ConfigMaps is. */
    public DnsConfigMaps dns(Config config, Supplier<ChangeFeed> feed) {
        return new DnsConfigMaps(
                () -> NetworkSwitches.from(config).enabled(NetworkPart.DNS)
                        ? Optional.of(
                                new ServerBlocks.Site(config.getString("troupe.node.cluster-domain"), dnsAddress()))
                        : Optional.empty(),
                feed);
    }

    /** @param context supplies the context, and is not called before the first claim */
    public Allocator allocator(Supplier<Controller.Context> context) {
        Controller.Context parts = context.get();
        // Many threads share it.
        Random random = new Random(parts.randoms().get().nextLong());
        return new ServiceAllocator(clusterIps(parts::feed), nodePorts, parts, random);
    }
}
