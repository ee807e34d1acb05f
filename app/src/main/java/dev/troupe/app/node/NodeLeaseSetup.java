package dev.troupe.app.node;

import com.typesafe.config.Config;
import dev.troupe.app.cluster.Watchdog;
import dev.troupe.lifecycle.NodeLifecycleController;
import dev.troupe.lifecycle.lease.LeaseSettings;
import dev.troupe.lifecycle.lease.LocalLeaseService;
import dev.troupe.lifecycle.lease.NodeLeaseRenewals;
import dev.troupe.lifecycle.lease.NodeLeaseRenewer;
import dev.troupe.lifecycle.lease.NodeLeaseVoter;
import dev.troupe.lifecycle.lease.WorkerHeartbeats;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.node.NodeLeaseService;
import dev.troupe.protocol.process.ElasticDeadline;
import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The leases of all nodes, as each control node manages them, and the handling of nodes that have lost theirs. */
final class NodeLeaseSetup {
    private NodeLeaseSetup() {}

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 2_000_000;

    /** Returns when this node has its lease, without which it answers nothing; the result renews workers' leases. */
    static NodeLeaseService start(
            ActorSystem<?> system, Config config, String node, LocalNodeLease lease, Controller.Context context) {
        LeaseSettings settings = LeaseSettings.from(config);
        Watchdog watchdog = Watchdog.of(config);
        WorkerHeartbeats workers = new WorkerHeartbeats(System::nanoTime);
        NodeLeaseRenewals renewals = new NodeLeaseRenewals(context.clock());
        // On threads of their own: behind all the requests of a busy node, renewals would come too late.
        Props own = DispatcherSelector.fromConfig("troupe.lease.dispatcher");
        spawn(system, "lease-registry", NodeLeaseVoter.create(settings, workers, renewals), own);
        ActorRef<NodeLeaseRenewer.Command> renewer = spawn(
                system, "node-lease-renewer", NodeLeaseRenewer.create(node, lease, settings, watchdog::renewed), own);
        spawn(
                system,
                "node-lifecycle",
                NodeLifecycleController.create(context, settings, lease, workers),
                Props.empty());
        ElasticDeadline deadline = ElasticDeadline.after(START_TIMEOUT);
        while (!lease.valid()) {
            if (deadline.hasPassed()) {
                throw new IllegalStateException("less than half of the control nodes renew this node's lease");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        return new LocalLeaseService(system, renewer, renewals);
    }

    private static <T> ActorRef<T> spawn(ActorSystem<?> system, String name, Behavior<T> behavior, Props props) {
        return system.systemActorOf(Behaviors.supervise(behavior).onFailure(BackOff.USUAL.restart()), name, props);
    }
}
