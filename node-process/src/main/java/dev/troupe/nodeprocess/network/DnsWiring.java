package dev.troupe.nodeprocess.network;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.controllermanager.NetworkSwitches;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.dns.ClusterDns;
import dev.troupe.dns.DnsSettings;
import dev.troupe.dns.HostResolverRelay;
import dev.troupe.dns.NamesFollower;
import dev.troupe.dns.NodeDns;
import dev.troupe.dns.RulesFollower;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.service.adapter.LoopbackAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Props;

/**
 * The cluster's DNS on this node.
 *
 * @param enabled false if a Service of the user's has the address
 * @param address which pods ask
 * @param hostNetwork the namespace of the host's resolver, if the node has another
 */
public record DnsWiring(boolean enabled, String address, Optional<Path> hostNetwork) {

    static DnsWiring of(Config config) {
        return new DnsWiring(
                NetworkSwitches.from(config).enabled(NetworkPart.DNS),
                ServiceNetworkConfig.from(config).dnsAddress(),
                HostResolverRelay.hostNetwork(config));
    }

    /** The agent's settings, with the server that pods ask. In a local cluster, only that leads to the host's resolver. */
    Config enrol(Config agent) {
        Config enrolled = withOwnServer(agent, "cluster-dns");
        return enabled && hostNetwork.isPresent() ? withOwnServer(enrolled, "default-dns") : enrolled;
    }

    private Config withOwnServer(Config agent, String setting) {
        return agent.getStringList(setting).isEmpty()
                ? agent.withValue(setting, ConfigValueFactory.fromIterable(List.of(address)))
                : agent;
    }

    /** Starts to serve. The result is to be given the Services. */
    ClusterDns start(NetworkContext context) {
        NodeAgentSettings agent = context.agent();
        if (!enabled) {
            return new ClusterDns(agent.clusterDomain());
        }
        try {
            LoopbackAddress.ensure(address);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serve DNS at " + address, e);
        }
        boolean loopback = context.config().getBoolean("troupe.services.loopback-dns");
        DnsSettings settings =
                new DnsSettings(agent.clusterDomain(), address, agent.resolvConf(), loopback, hostNetwork);
        ClusterDns dns =
                NodeDns.start(context.system(), settings, context.node().run(), context.taken());
        context.system()
                .systemActorOf(
                        RulesFollower.create(dns, context.feed(), context.omissions()), "dns-rules", Props.empty());
        if (!context.enabled(NetworkPart.SERVICE_PROXY)) {
            context.system()
                    .systemActorOf(
                            NamesFollower.create(dns, context.feed(), context.omissions()), "dns-names", Props.empty());
        }
        return dns;
    }
}
