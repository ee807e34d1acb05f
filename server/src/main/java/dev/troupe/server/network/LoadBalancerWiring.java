package dev.troupe.server.network;

import dev.troupe.protocol.network.NetworkPart;
import dev.troupe.service.adapter.LabelledAddresses;
import dev.troupe.service.adapter.MulticastHeartbeats;
import dev.troupe.service.adapter.PortHolders.Port;
import dev.troupe.service.adapter.PortHolders.Protocol;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.loadbalancer.LoadBalancerAnnouncer;
import java.io.IOException;
import java.time.Duration;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;

/** The announcement of load balancers' addresses by this node. */
final class LoadBalancerWiring {
    private static final Duration LEAVING = Duration.ofSeconds(1);
    private static final String HEARTBEAT = "the load balancer heartbeat";

    private LoadBalancerWiring() {}

    static void start(NetworkContext context) {
        if (context.enabled(NetworkPart.LOAD_BALANCER)) {
            startAnnouncer(context);
        }
    }

    private static void startAnnouncer(NetworkContext context) {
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
            Runnable again = () -> context.blocking().execute(() -> startAnnouncer(context));
            system.scheduler().scheduleOnce(TakenPorts.RETRY, again, system.executionContext());
            return;
        }
        LoadBalancerAnnouncer.Parts parts = new LoadBalancerAnnouncer.Parts(
                context.node().name(), new LabelledAddresses(own), beats, context.feed(), context.blocking());
        ActorRef<LoadBalancerAnnouncer.Command> announcer =
                system.systemActorOf(LoadBalancerAnnouncer.create(parts), "load-balancer-announcer", Props.empty());
        CoordinatedShutdown.get(system)
                .addTask(
                        CoordinatedShutdown.PhaseBeforeServiceUnbind(),
                        "load-balancer-announcer",
                        () -> AskPattern.ask(announcer, LoadBalancerAnnouncer.Leave::new, LEAVING, system.scheduler()));
    }
}
