package dev.troupe.nodeprocess.network;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.service.adapter.LabelledAddresses;
import dev.troupe.service.adapter.MulticastHeartbeats;
import dev.troupe.service.adapter.NftCommand;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.bgp.BgpSpeaker;
import dev.troupe.service.bgp.BgpStarter;
import dev.troupe.service.bgp.adapter.BirdProcess;
import dev.troupe.service.bgp.plan.StrayPackets;
import dev.troupe.service.loadbalancer.Handover;
import dev.troupe.service.loadbalancer.LoadBalancerAnnouncer;
import dev.troupe.service.loadbalancer.MachineAddressReport;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The announcement of load balancers' addresses by this node. */
final class LoadBalancerWiring {
    private static final Logger LOG = LoggerFactory.getLogger(LoadBalancerWiring.class);
    private static final Duration LEAVING = Duration.ofSeconds(1);
    private static final String HEARTBEAT = "the load balancer heartbeat";

    private LoadBalancerWiring() {}

    static void start(NetworkContext context, Supplier<Set<IpAddress>> machineAddresses) {
        BirdProcess bird = new BirdProcess(context.node().run());
        if (context.enabled(NetworkPart.LOAD_BALANCER)) {
            startAnnouncer(context, machineAddresses);
            startBgp(context, bird);
        } else if (bird.wasStarted()) {
            try {
                bird.stop();
                new NftCommand().apply(StrayPackets.remove());
            } catch (IOException e) {
                LOG.warn("cannot end BGP, although load balancers are switched off: {}", Failures.text(e));
            }
        }
    }

    private static void startBgp(NetworkContext context, BirdProcess bird) {
        BgpSpeaker.Parts parts = new BgpSpeaker.Parts(
                context.node().name(),
                bird,
                new NftCommand(),
                context.feed(),
                context.objects(),
                context.lease(),
                () -> Handover.isWithdrawn(context.node().run()),
                context.clock(),
                BgpSpeaker.INTERVAL,
                context.blocking());
        context.system().systemActorOf(BgpStarter.create(parts), "bgp", Props.empty());
    }

    private static void startAnnouncer(NetworkContext context, Supplier<Set<IpAddress>> machineAddresses) {
        ActorSystem<?> system = context.system();
        String own = context.node().address();
        int port = context.config().getInt("troupe.services.beat-port");
        Port wanted = new Port(Protocol.UDP, own, port);
        MulticastHeartbeats beats;
        try {
            beats = MulticastHeartbeats.open(own, port);
            context.taken().settled(HEARTBEAT, wanted);
        } catch (IOException e) {
            context.taken().missing(HEARTBEAT, wanted, e);
            Runnable again = () -> context.blocking().execute(() -> startAnnouncer(context, machineAddresses));
            system.scheduler().scheduleOnce(TakenPorts.RETRY, again, system.executionContext());
            return;
        }
        MachineAddressReport report = new MachineAddressReport(machineAddresses, context.objects(), context.clock());
        LoadBalancerAnnouncer.Parts parts = new LoadBalancerAnnouncer.Parts(
                context.node().name(),
                new LabelledAddresses(own),
                beats,
                report,
                context.feed(),
                context.lease(),
                () -> Handover.isWithdrawn(context.node().run()),
                context.blocking());
        ActorRef<LoadBalancerAnnouncer.Command> announcer =
                system.systemActorOf(LoadBalancerAnnouncer.create(parts), "load-balancer-announcer", Props.empty());
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "load-balancer-announcer",
                        () -> AskPattern.ask(announcer, LoadBalancerAnnouncer.Leave::new, LEAVING, system.scheduler()));
    }
}
