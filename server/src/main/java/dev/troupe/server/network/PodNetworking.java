package dev.troupe.server.network;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.server.settings.NodeConfig;
import dev.troupe.server.settings.ServiceNetworkConfig;
import dev.troupe.service.EndpointDrainTracker;
import dev.troupe.service.FirewallExceptionKeeper;
import dev.troupe.service.NftablesProxier;
import dev.troupe.service.Omissions;
import dev.troupe.service.Reachability;
import dev.troupe.service.ServiceProxy;
import dev.troupe.service.adapter.BridgeNetfilter;
import dev.troupe.service.adapter.BridgedRuleset;
import dev.troupe.service.adapter.ConntrackCommand;
import dev.troupe.service.adapter.ConntrackSettings;
import dev.troupe.service.adapter.LabelledAddresses;
import dev.troupe.service.adapter.LoopbackAddress;
import dev.troupe.service.adapter.MulticastHeartbeats;
import dev.troupe.service.adapter.NftCommand;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.RouteLocalnet;
import dev.troupe.service.adapter.ServiceHealthServer;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.dns.ClusterDns;
import dev.troupe.service.dns.DnsSettings;
import dev.troupe.service.dns.NodeDns;
import dev.troupe.service.loadbalancer.LoadBalancerAnnouncer;
import dev.troupe.service.plan.DnsFailoverScript;
import dev.troupe.service.plan.FirewallExceptions;
import dev.troupe.service.plan.MasqueradeConfig;
import dev.troupe.service.policy.NetworkPolicyAgent;
import dev.troupe.service.policy.PodPolicyBarrier;
import dev.troupe.service.port.PacketFilter;
import dev.troupe.vxlan.Overlay;
import dev.troupe.vxlan.OverlaySettings;
import dev.troupe.vxlan.adapter.LinuxPodNetwork;
import dev.troupe.vxlan.adapter.MachineNetwork;
import dev.troupe.vxlan.adapter.NetlinkMonitor;
import dev.troupe.vxlan.adapter.VtepFactory;
import dev.troupe.vxlan.plan.PeerClaim;
import dev.troupe.vxlan.plan.PodNetwork;
import dev.troupe.vxlan.plan.Vtep;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pod network of this node, its connection to those of other nodes, and the processing of packets that leave it.
 *
 * @param node its name
 * @param vtep this node's VXLAN tunnel end point
 * @param bridge the network device that connects this node's pods
 * @param pods the range of all nodes' pods
 * @param services the range of cluster IPs
 * @param dnsAddress of the cluster's DNS, which every node has for itself
 * @param packets the node's packet rules
 * @param policies makes pods wait for their rules
 * @param rotation to which pods Services forward connections
 * @param taken the ports for which this node waits
 */
public record PodNetworking(
        String node,
        Vtep vtep,
        String bridge,
        IpNetwork pods,
        String services,
        String dnsAddress,
        NftablesProxier packets,
        PodPolicyBarrier policies,
        EndpointDrainTracker rotation,
        TakenPorts taken) {

    private static final Duration LEAVING = Duration.ofSeconds(1);
    private static final String HEARTBEAT = "the load balancer heartbeat";
    private static final Logger LOG = LoggerFactory.getLogger(PodNetworking.class);

    /** In a larger subnet all packets are masqueraded, because the table would have an element for each address. */
    private static final int MOST_HAIRPINS = 1 << 14;

    /** Creates the network; the packet rules are activated at their first use. The runtime reads {@code cniConfig}. */
    public static PodNetworking install(NodeConfig node, Config config, Path cniConfig) throws IOException {
        NetworkInterface underlay = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(node.address()));
        if (underlay == null) {
            throw new IOException("no network device of this machine has the node's address " + node.address());
        }
        IpNetwork own = IpNetwork.parseV4(node.podSubnet());
        IpNetwork all = IpNetwork.parseV4(config.getString("troupe.joining.pod-cidr"));
        String services = config.getString("troupe.joining.service-cidr");
        MachineNetwork.ranges(all.toString(), services, node.address()).check();
        PodNetwork.mtuOver(underlay.getName(), underlay.getMTU());
        PodNetwork network = PodNetwork.of(node.networkName(), own, underlay.getMTU(), node.data());
        new LinuxPodNetwork(network, cniConfig).install();
        OverlaySettings overlay = OverlaySettings.from(config);
        Vtep vtep = new Vtep(
                overlay.device(),
                overlay.vni(),
                overlay.udpPort(),
                underlay.getName(),
                node.address(),
                Vtep.macOf(node.address()),
                network.mtuBytes(),
                own);
        Vtep chosen = vtep.by(VtepFactory.choose(overlay.vtep(), vtep));
        MasqueradeConfig policy =
                new MasqueradeConfig(own, List.of(all), IpNetwork.parse(services), showsBridgedPackets(own));
        NftablesProxier packets = new NftablesProxier(
                policy, packetRules(policy), new ConntrackCommand(), new RouteLocalnet(network.bridge()));
        packets.keepEarlierRules();
        setConntrackSettings();
        return new PodNetworking(
                node.name(),
                chosen,
                network.bridge(),
                all,
                services,
                ServiceNetworkConfig.from(config).dnsAddress(),
                packets,
                new PodPolicyBarrier(),
                new EndpointDrainTracker(),
                new TakenPorts());
    }

    private static boolean showsBridgedPackets(IpNetwork pods) {
        if (PodNetwork.podAddresses(pods) > MOST_HAIRPINS) {
            return false;
        }
        try {
            new BridgeNetfilter().show();
            return true;
        } catch (IOException e) {
            LOG.warn("Services hide the client's address between pods of this node: {}", Failures.text(e));
            return false;
        }
    }

    private static void setConntrackSettings() {
        try {
            new ConntrackSettings().set();
        } catch (IOException e) {
            LOG.warn("the kernel keeps its own settings for tracked connections: {}", Failures.text(e));
        }
    }

    private static PacketFilter packetRules(MasqueradeConfig policy) {
        return policy.bridgeShown()
                ? new BridgedRuleset("pods do not reach their neighbours through Services")
                : new NftCommand();
    }

    /** The agent's settings, with this network's values for the Node object. */
    public Config enrol(Config agent) {
        Config resolving = agent.getStringList("cluster-dns").isEmpty()
                ? agent.withValue("cluster-dns", ConfigValueFactory.fromIterable(List.of(dnsAddress)))
                : agent;
        // A further pod would find no address.
        long mostPods = Math.min(agent.getInt("max-pods"), PodNetwork.podAddresses(vtep.subnet()));
        return resolving
                .withValue("max-pods", ConfigValueFactory.fromAnyRef(mostPods))
                .withValue(
                        "pod-cidr", ConfigValueFactory.fromAnyRef(vtep.subnet().toString()))
                .withValue(
                        "annotations." + ConfigUtil.quoteString(PeerClaim.MAC_ANNOTATION),
                        ConfigValueFactory.fromAnyRef(vtep.mac()));
    }

    /** Starts to maintain the kernel's routes to the pods of all nodes in the feed. */
    private void startOverlay(ActorSystem<?> system, OtherMachines others, ChangeFeed feed, Executor blocking) {
        Overlay.Parts parts = new Overlay.Parts(
                node,
                vtep,
                pods,
                services,
                VtepFactory.of(vtep),
                listener -> listen(vtep.device(), listener),
                others,
                feed,
                blocking);
        system.systemActorOf(Overlay.create(parts), "overlay", Props.empty());
    }

    /**
     * Starts the overlay, forwards packets for the Services in the feed to their pods, and serves their DNS names.
     *
     * @param agent its settings contain the cluster domain and the other DNS servers
     */
    public void startServices(
            ActorSystem<?> system,
            NodeAgentSettings agent,
            Reachability reachability,
            ChangeFeed feed,
            Omissions omissions,
            Executor blocking) {
        try {
            LoopbackAddress.ensure(dnsAddress);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serve DNS at " + dnsAddress, e);
        }
        boolean loopback = system.settings().config().getBoolean("troupe.services.loopback-dns");
        DnsSettings settings = new DnsSettings(agent.clusterDomain(), dnsAddress, agent.resolvConf(), loopback);
        Path run = NodeConfig.from(system.settings().config()).run();
        ClusterDns dns = NodeDns.start(system, settings, run, taken);
        DnsFailoverScript failover = new DnsFailoverScript(
                IpAddress.parseV4(dnsAddress), vtep.device(), vtep.subnet().base());
        OtherMachines others = OtherMachines.start(system, failover, dns, vtep.forwarder(), reachability, blocking);
        startOverlay(system, others, feed, blocking);
        ServiceHealthServer health = new ServiceHealthServer(vtep.underlayAddress(), taken);
        ServiceProxy.Parts parts =
                new ServiceProxy.Parts(node, packets, dns, health, rotation, omissions, reachability, feed, blocking);
        system.systemActorOf(ServiceProxy.create(parts), "service-proxy", Props.empty());
        FirewallExceptionKeeper.start(system, FirewallExceptions.ofPods(bridge, pods.toString(), dnsAddress), blocking);
        startAnnouncer(system, feed, blocking);
    }

    private void startAnnouncer(ActorSystem<?> system, ChangeFeed feed, Executor blocking) {
        String own = vtep.underlayAddress();
        int port = system.settings().config().getInt("troupe.services.beat-port");
        Port wanted = new Port(Protocol.UDP, own, port);
        MulticastHeartbeats beats;
        try {
            beats = MulticastHeartbeats.open(own, port);
            taken.settled(HEARTBEAT, wanted);
        } catch (IOException e) {
            taken.missing(HEARTBEAT, wanted, e);
            Runnable again = () -> blocking.execute(() -> startAnnouncer(system, feed, blocking));
            system.scheduler().scheduleOnce(TakenPorts.RETRY, again, system.executionContext());
            return;
        }
        ActorRef<LoadBalancerAnnouncer.Command> announcer = system.systemActorOf(
                LoadBalancerAnnouncer.create(
                        new LoadBalancerAnnouncer.Parts(node, new LabelledAddresses(own), beats, feed, blocking)),
                "load-balancer-announcer",
                Props.empty());
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "load-balancer-announcer",
                        () -> AskPattern.ask(announcer, LoadBalancerAnnouncer.Leave::new, LEAVING, system.scheduler()));
    }

    /** Starts to apply the network policies in the feed to packets from and to this node's pods. */
    public void startPolicies(ActorSystem<?> system, ChangeFeed feed, Omissions omissions, Executor blocking) {
        NetworkPolicyAgent.Parts parts = new NetworkPolicyAgent.Parts(
                node,
                bridge,
                dnsAddress,
                policies,
                new BridgedRuleset("network policies do not apply between two pods of this node"),
                omissions,
                feed,
                blocking);
        system.systemActorOf(NetworkPolicyAgent.create(parts), "network-policy-agent", Props.empty());
    }

    private static void listen(String device, Runnable listener) {
        try {
            NetlinkMonitor.listen(device, listener);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
