package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import dev.troupe.cluster.join.ClusterNetworkSource;
import dev.troupe.node.remote.ControlNodeAddresses;
import dev.troupe.protocol.node.LocalNodeLease;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What a {@link WorkerServer} gets from its machine, which is this one or a {@link SimulatedMachine}.
 *
 * @param watchdog is told of each renewal of the lease
 * @param runtime starts the container runtime, or adopts the running one
 * @param actors creates the actor system with these settings
 */
record WorkerHost(
        ControlNodeAddresses servers,
        Consumer<LocalNodeLease> watchdog,
        Function<ClusterNetworkSource, NodeRuntime> runtime,
        Function<Config, ActorSystem<Void>> actors) {}
