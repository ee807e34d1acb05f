package dev.troupe.service.bgp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.HostLoop;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.BgpPeers;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.bgp.plan.SessionConditions;
import dev.troupe.service.bgp.plan.SessionState;
import dev.troupe.service.bgp.plan.SpeakerPlan;
import dev.troupe.service.bgp.port.BgpDaemon;
import dev.troupe.service.loadbalancer.BalancedServices;
import dev.troupe.service.port.PacketFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces the addresses of load balancers to the routers that select this node, and reports the sessions as
 * conditions of its Node. It changes nothing before it knows all objects, so a restart of the JVM withdraws no route.
 */
public final class BgpSpeaker extends InformerBehavior<BgpSpeaker.Command> {
    /** The usual pause between two polls of the sessions. */
    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(BgpSpeaker.class);
    private static final FailureLog FAILURES = new FailureLog(LOG, "bgp");

    /** A session that flaps must not keep the control plane busy. */
    private static final int TICKS_BETWEEN_WRITES = 5;

    private final Parts parts;
    private final TimerScheduler<Command> timers;
    private final HostLoop<Command> loop;
    private final DaemonDriver driver;
    private final BalancedServices services = new BalancedServices();
    private SpeakerPlan plan = SpeakerPlan.NONE;
    private Map<String, SessionState> states = Map.of();
    private boolean changed;
    private boolean writing;
    private int ticksSinceWrite = TICKS_BETWEEN_WRITES;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Tick() implements Command {}

    private record Changed(Change change) implements Command {}

    private record Complete() implements Command {}

    private record Reconciled(
            @Nullable Map<String, SessionState> states,
            @Nullable Throwable failure) implements Command {}

    private record Written(@Nullable Throwable failure) implements Command {}

    /**
     * The dependencies of a speaker.
     *
     * @param node this node's name
     * @param withdrawn whether the machine shuts down, which its Node shows only after its proxy has closed
     * @param interval the pause between two polls, usually {@link #INTERVAL}
     * @param blocking runs tasks that block briefly
     */
    public record Parts(
            String node,
            BgpDaemon daemon,
            PacketFilter packets,
            ChangeFeed feed,
            ObjectClient objects,
            NodeLease lease,
            BooleanSupplier withdrawn,
            InstantSource clock,
            Duration interval,
            Executor blocking) {

        ResourceKey nodeKey() {
            return ResourceKey.clusterScoped(Resources.NODES, node);
        }
    }

    /** Creates an actor that restarts with a back-off after a failure. */
    static Behavior<Command> create(Parts parts) {
        Behavior<Command> speaker =
                Behaviors.setup(context -> Behaviors.withTimers(timers -> new BgpSpeaker(context, timers, parts)));
        return Behaviors.supervise(speaker).onFailure(BackOff.HOST.restart());
    }

    private BgpSpeaker(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts) {
        super(context, Command.class);
        this.parts = parts;
        this.timers = timers;
        this.loop = new HostLoop<>(context, timers, new Tick(), this::reconcile);
        this.driver = new DaemonDriver(parts.daemon(), parts.packets());
        List<FeedFilter> filters = new ArrayList<>();
        BalancedServices.RESOURCES.forEach(resource -> filters.add(FeedFilter.of(resource)));
        filters.add(FeedFilter.of(Resources.BGP_PEERS));
        filters.add(FeedFilter.of(Resources.NODES).named(parts.node()));
        filters.add(FeedFilter.of(Resources.SECRETS).inNamespace("kube-system"));
        followWith(parts.feed(), filters, Changed::new, new Complete());
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed(Change change) -> {
                changed |= !BalancedServices.RESOURCES.contains(
                                change.object().key().resource())
                        || services.changed(change);
                if (changed) {
                    loop.request();
                }
            }
            case Complete _ -> {
                loop.loaded();
                changed = true;
                loop.request();
            }
            case Tick _ -> {
                changed |= parts.withdrawn().getAsBoolean();
                ticksSinceWrite = Math.min(ticksSinceWrite + 1, TICKS_BETWEEN_WRITES);
                if (changed) {
                    loop.request();
                } else {
                    loop.poll();
                }
            }
            case Reconciled reconciled -> reconciled(reconciled);
            case Written written -> {
                writing = false;
                if (written.failure() != null) {
                    FAILURES.warn("report the BGP sessions of", parts.nodeKey(), written.failure());
                }
            }
        }
    }

    private void reconcile() {
        if (changed) {
            changed = false;
            plan = plan();
            BgpMetrics.routes(plan);
        }
        if (!plan.sessions().isEmpty()) {
            parts.lease().relyOn();
        }
        SpeakerPlan wanted = plan;
        loop.run(
                CompletableFuture.supplyAsync(
                        () -> driver.follow(wanted, parts.lease().valid()), parts.blocking()),
                Reconciled::new);
    }

    private SpeakerPlan plan() {
        ChangeFeed feed = parts.feed();
        List<JsonNode> peers =
                BgpPeers.of(parts.node(), feed).stream().map(StoredObject::view).toList();
        List<BalancedServices.Address> addresses =
                peers.isEmpty() || parts.withdrawn().getAsBoolean() ? List.of() : services.addresses();
        return feed.find(parts.nodeKey())
                .filter(_ -> !peers.isEmpty())
                .map(node -> SpeakerPlan.of(
                        node.asNode(), peers, key -> feed.find(key).map(StoredObject::view), addresses))
                .orElse(SpeakerPlan.NONE);
    }

    private void reconciled(Reconciled reconciled) {
        if (reconciled.states() != null) {
            tell(reconciled.states());
        } else if (reconciled.failure() != null) {
            FAILURES.warn("control", "BIRD", reconciled.failure());
        }
        boolean reported = report();
        if (reported && states.isEmpty() && reconciled.failure() == null) {
            timers.cancelAll(); // no peer selects this node
        } else if (!timers.isTimerActive(Tick.class)) {
            timers.startTimerWithFixedDelay(Tick.class, new Tick(), parts.interval());
        }
        // After a failure, the next tick tries again.
        loop.finished();
    }

    private void tell(Map<String, SessionState> now) {
        now.forEach((peer, state) -> {
            if (!state.equals(states.get(peer))) {
                LOG.info("BGPPeer {}: {}", peer, state.message());
            }
        });
        BgpMetrics.sessions(states, now);
        states = now;
    }

    /** Returns whether the Node's conditions are right. */
    private boolean report() {
        Optional<ObjectNode> patch = parts.feed()
                .find(parts.nodeKey())
                .flatMap(node -> SessionConditions.nodePatch(
                        node.asNode(), states, parts.clock().instant()));
        if (patch.isPresent() && !writing && ticksSinceWrite >= TICKS_BETWEEN_WRITES) {
            writing = true;
            ticksSinceWrite = 0;
            WriteRequest request = new WriteRequest.Patch(
                    parts.nodeKey(),
                    "status",
                    WriteRequest.PatchType.STRATEGIC,
                    Json.write(patch.get()),
                    WriteOptions.internal("node-agent", parts.clock().instant()));
            getContext().pipeToSelf(parts.objects().write(request), (_, failure) -> new Written(failure));
        }
        return patch.isEmpty();
    }

    @Override
    protected void released() {
        BgpMetrics.sessions(states, Map.of());
    }
}
