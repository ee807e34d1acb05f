package dev.troupe.nodeprocess.network;

import com.typesafe.config.Config;
import dev.troupe.cluster.bootstrap.NetworkPart;
import dev.troupe.controllermanager.NetworkSwitches;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.service.Omissions;
import dev.troupe.service.Reachability;
import dev.troupe.service.adapter.TakenPorts;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the parts of a node's network start with.
 *
 * @param agent its settings contain the cluster domain and the other DNS servers
 * @param omissions receives objects that no rule can express
 * @param reachability tells which machines answer
 * @param taken the ports for which this node waits
 */
public record NetworkContext(
        ActorSystem<?> system,
        NodeConfig node,
        NodeAgentSettings agent,
        ObjectClient objects,
        ChangeFeed feed,
        EventRecorder events,
        Omissions omissions,
        Reachability reachability,
        NodeLease lease,
        TakenPorts taken,
        InstantSource clock,
        Executor blocking) {

    /** The node's whole configuration. */
    Config config() {
        return system.settings().config();
    }

    boolean enabled(NetworkPart part) {
        return NetworkSwitches.from(config()).enabled(part);
    }
}
