package dev.troupe.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.node.NodeCondition;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.LoggerFactory;

/** Reports, as a condition of the Node, which ports this node's parts wait for and who uses them. */
public final class PortCondition {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(PortCondition.class), "node-agent");
    private static final String TYPE = NodeKeys.PORTS_TAKEN;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private PortCondition() {}

    /**
     * Keeps it up to date; a node that never had to wait has no such condition.
     *
     * @param taken the message of the condition; empty while no port is in use by another program
     */
    public static void keep(
            ActorSystem<?> system,
            String node,
            Supplier<String> taken,
            ObjectClient objects,
            ChangeFeed feed,
            InstantSource clock) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, node);
        system.scheduler()
                .scheduleWithFixedDelay(
                        CHECK_INTERVAL,
                        CHECK_INTERVAL,
                        () -> feed.find(key)
                                .map(StoredObject::tree)
                                .flatMap(tree -> patch(tree, taken.get(), clock.instant()))
                                .ifPresent(patch -> objects.write(new WriteRequest.Patch(
                                                key,
                                                "status",
                                                WriteRequest.PatchType.STRATEGIC,
                                                Json.write(patch),
                                                WriteOptions.internal("node-agent", clock.instant())))
                                        .whenComplete((_, failure) -> {
                                            if (failure != null) {
                                                FAILURES.warn("report the taken ports of", key, failure);
                                            }
                                        })),
                        system.executionContext());
    }

    /** @param told the message of the condition; empty if no port is taken */
    static Optional<ObjectNode> patch(JsonNode node, String told, Instant now) {
        boolean waits = !told.isEmpty();
        NodeView view = NodeView.of(node);
        if (!waits && !view.status().condition(TYPE).exists()) {
            return Optional.empty();
        }
        String message = waits ? told : "every part of the node has its port";
        return new NodeCondition(TYPE, waits, waits ? "PortsTaken" : "PortsFree", message).patch(view, now);
    }
}
