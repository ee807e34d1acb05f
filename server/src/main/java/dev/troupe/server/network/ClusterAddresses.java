package dev.troupe.server.network;

import com.typesafe.config.Config;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.IpRanges;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.ingress.adapter.ExternalNames;
import dev.troupe.service.ingress.plan.ExternalAddresses;
import java.io.UncheckedIOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/** The addresses of this cluster, to which an ExternalName Service must not lead a node's proxy. */
final class ClusterAddresses {
    private ClusterAddresses() {}

    static ExternalNames externalNames(NetworkContext context) {
        List<IpNetwork> refused = context.config().getStringList("troupe.ingress.refused-ranges").stream()
                .map(IpNetwork::parse)
                .toList();
        return new ExternalNames(
                ExternalNames.Resolver.HOST,
                () -> new ExternalAddresses(all(context.config(), context.feed()), refused)::refusal,
                context.blocking());
    }

    /** The objects have the ranges that the cluster has gained since its settings were written. */
    private static List<IpNetwork> all(Config config, ChangeFeed feed) {
        List<IpNetwork> all = new ArrayList<>();
        all.addAll(IpRanges.parse(config.getString("troupe.joining.pod-cidr")).networks());
        all.addAll(
                IpRanges.parse(config.getString("troupe.joining.service-cidr")).networks());
        for (StoredObject object : feed.list(FeedFilter.of(Resources.NODES)).objects()) {
            NodeView node = object.asNode();
            node.spec().podCIDRs().forEach(range -> IpNetwork.read(range).ifPresent(all::add));
            node.status().addresses().forEach(address -> add(address, all));
        }
        for (StoredObject service : feed.list(FeedFilter.of(Resources.SERVICES)).objects()) {
            service.tree().at("/spec/clusterIPs").forEach(address -> add(address.asText(), all));
        }
        try {
            NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .forEach(own -> all.add(alone(IpAddress.of(own))));
        } catch (SocketException e) {
            throw new UncheckedIOException("cannot list the addresses of this machine", e);
        }
        return all;
    }

    private static void add(String text, List<IpNetwork> all) {
        IpAddress.read(text).ifPresent(address -> all.add(alone(address)));
    }

    private static IpNetwork alone(IpAddress address) {
        return new IpNetwork(address, address.bits());
    }
}
