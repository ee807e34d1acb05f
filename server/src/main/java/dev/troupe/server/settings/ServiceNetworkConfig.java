package dev.troupe.server.settings;

import com.typesafe.config.Config;
import dev.troupe.api.AddressRange;
import dev.troupe.api.IpNetwork;
import dev.troupe.cluster.bootstrap.DefaultObjects;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.resource.plan.Allocator;
import dev.troupe.service.allocator.ClusterIpRange;
import dev.troupe.service.allocator.NodePortRange;
import dev.troupe.service.allocator.ServiceAllocator;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/**
 * The addresses and ports that Services share.
 *
 * @param pods the addresses of pods, which no Service may use
 */
public record ServiceNetworkConfig(ClusterIpRange clusterIps, NodePortRange nodePorts, IpNetwork pods) {
    private static final int API = 1;
    private static final int DNS = 10;

    public static ServiceNetworkConfig from(Config config) {
        return new ServiceNetworkConfig(
                ClusterIpRange.parse(config.getString("troupe.joining.service-cidr")),
                NodePortRange.parse(config.getString("troupe.services.node-ports")),
                IpNetwork.parseV4(config.getString("troupe.joining.pod-cidr")));
    }

    /** The address of the API for pods. */
    public String apiAddress() {
        return clusterIps.address(API);
    }

    /** The address of the cluster's DNS, on every node. */
    public String dnsAddress() {
        return clusterIps.address(DNS);
    }

    /** The addresses of the Services that every cluster has. */
    public DefaultObjects.ServiceAddresses defaultAddresses() {
        return new DefaultObjects.ServiceAddresses(clusterIps.toString(), apiAddress(), dnsAddress());
    }

    /** The ranges from which no pool may assign addresses to load balancers. */
    public List<AddressRange> reserved() {
        return List.of(AddressRange.of(clusterIps.all()), AddressRange.of(pods));
    }

    /** @param context requested with the first claim */
    public Allocator allocator(Supplier<Controller.Context> context) {
        return new ServiceAllocator(clusterIps, nodePorts, context.get(), new Random());
    }
}
