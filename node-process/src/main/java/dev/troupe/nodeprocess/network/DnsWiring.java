package dev.troupe.nodeprocess.network;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.controllermanager.NetworkSwitches;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.dns.ClusterDns;
import dev.troupe.dns.DnsSettings;
import dev.troupe.dns.NamesFollower;
import dev.troupe.dns.NodeDns;
import dev.troupe.dns.RulesFollower;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.service.adapter.LoopbackAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.pekko.actor.typed.Props;

/**
 * The cluster's DNS on this node.
 *
 * @param enabled false if a Service of the user's has the address
 * @param address which pods ask
 */
public record DnsWiring(boolean enabled, String address) {

    static DnsWiring of(Config config) {
        return new DnsWiring(
                NetworkSwitches.from(config).enabled(NetworkPart.DNS),
                ServiceNetworkConfig.from(config).dnsAddress());
    }

    /** The agent's settings, with the server that pods ask. */
    Config enrol(Config agent) {
        return agent.getStringList("cluster-dns").isEmpty()
                ? agent.withValue("cluster-dns", ConfigValueFactory.fromIterable(List.of(address)))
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
        DnsSettings settings = new DnsSettings(agent.clusterDomain(), address, agent.resolvConf(), loopback);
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
