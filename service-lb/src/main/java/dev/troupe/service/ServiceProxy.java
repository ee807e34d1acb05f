package dev.troupe.service;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.HostLoop;
import dev.troupe.controller.InformerBehavior;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.network.AdditionalServiceRanges;
import dev.troupe.protocol.network.PeerMachine;
import dev.troupe.protocol.network.ServiceCidrs;
import dev.troupe.protocol.time.BackOff;
import dev.troupe.service.ServiceRules.Seen;
import dev.troupe.service.adapter.ServiceHealthServer;
import dev.troupe.service.adapter.TakenPorts;
import dev.troupe.service.loadbalancer.IngressPorts;
import dev.troupe.service.plan.IngressAccess;
import dev.troupe.service.plan.NodeTopology;
import dev.troupe.service.plan.ServiceSpecs;
import dev.troupe.service.port.ServiceListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Troupe's kube-proxy: keeps the node's nftables tables and its DNS in step with Services, EndpointSlices and
 * ServiceCIDRs. A change marks its Service as dirty; of several changes during a transaction, only the last state is
 * applied.
 */
public final class ServiceProxy extends InformerBehavior<ServiceProxy.Command> {
    private final Parts parts;
    private final TimerScheduler<Command> timers;
    private final HostLoop<Command> loop;
    private final Map<String, JsonNode> services = new HashMap<>();
    private final Map<String, Map<String, JsonNode>> slices = new HashMap<>();
    private final Map<ResourceKey, String> owners = new HashMap<>();
    private final Map<String, JsonNode> serviceCidrs = new HashMap<>();
    private final Set<String> marked = new HashSet<>();
    private final IngressPorts ingressPorts = new IngressPorts();
    private final LastGoodTables lastGood = new LastGoodTables();
    private final ServiceRules rules;

    /** The Services that the node knows; survives a restart of this actor. */
    private final Set<String> told;

    private Set<String> underWay = Set.of();
    private Set<PeerMachine> unreachable = Set.of();
    private Map<String, IpAddress> machines = Map.of();
    private Optional<IpAddress> preferredApi = Optional.empty();
    private Set<IpFamily> families = Set.of();
    private NodeTopology place;

    /** Messages of this actor. */
    public sealed interface Command {}

    private record Changed(Change change) implements Command {}

    private record Complete() implements Command {}

    private record Unreachable(Set<PeerMachine> machines) implements Command {}

    private record OtherNodes(List<PeerMachine> machines) implements Command {}

    private record ApiPreferred(Optional<IpAddress> address, CompletableFuture<Void> written) implements Command {}

    private record Families(Set<IpFamily> families) implements Command {}

    private record Apply() implements Command {}

    private record RetryRejected() implements Command {}

    /** @param unanswered the Services whose health port could not be opened */
    private record Applied(Set<String> unanswered, @Nullable Throwable failure) implements Command {}

    /**
     * The dependencies of a proxy.
     *
     * @param node this node's name
     * @param dns receives each change of a Service or its endpoints
     * @param health answers the health checks of Services with a local traffic policy
     * @param rotation is told which pods the table forwards to, for connection draining
     * @param omissions receives Services that no rule can express
     * @param reachability tells which machines' endpoints to avoid
     * @param blocking runs tasks that block briefly
     */
    public record Parts(
            String node,
            NodePacketRules packets,
            ServiceListener dns,
            ServiceHealthServer health,
            EndpointDrainTracker rotation,
            Omissions omissions,
            Reachability reachability,
            PreferredApi preferredApi,
            ChangeFeed feed,
            Executor blocking) {}

    /** Creates an actor that restarts with a back-off after a failure. */
    public static Behavior<Command> create(Parts parts) {
        return Behaviors.setup(outer -> {
            Set<String> told = new HashSet<>();
            Behavior<Command> proxy = Behaviors.setup(
                    context -> Behaviors.withTimers(timers -> new ServiceProxy(context, timers, parts, told)));
            return Behaviors.supervise(proxy).onFailure(BackOff.HOST.restart());
        });
    }

    private ServiceProxy(ActorContext<Command> context, TimerScheduler<Command> timers, Parts parts, Set<String> told) {
        super(context, Command.class);
        this.parts = parts;
        this.timers = timers;
        this.loop = new HostLoop<>(context, timers, new Apply(), this::apply);
        this.told = told;
        this.rules = new ServiceRules(parts, lastGood);
        ActorRef<Command> self = context.getSelf();
        parts.reachability().follow(ServiceProxy.class, silent -> self.tell(new Unreachable(silent)));
        parts.reachability().followMachines(others -> self.tell(new OtherNodes(others)));
        parts.preferredApi().follow((address, written) -> self.tell(new ApiPreferred(address, written)));
        parts.packets().followFamilies(now -> self.tell(new Families(now)));
        place = new NodeTopology(parts.node(), "", List.of(), List.of());
        List<FeedFilter> watched = List.of(
                FeedFilter.of(Resources.SERVICES),
                FeedFilter.of(Resources.ENDPOINT_SLICES),
                FeedFilter.of(Resources.SERVICE_CIDRS),
                FeedFilter.of(Resources.INGRESS_CLASSES),
                FeedFilter.of(Resources.INGRESSES),
                FeedFilter.of(Resources.NODES).named(parts.node()));
        followWith(parts.feed(), watched, Changed::new, new Complete());
    }

    @Override
    protected void on(Command command) {
        switch (command) {
            case Changed changed -> changed(changed.change());
            case Complete all -> {
                loop.loaded();
                // Services that were deleted before this start must be removed too.
                marked.addAll(told);
                loop.request();
            }
            case Unreachable(Set<PeerMachine> silent) -> {
                unreachable = silent;
                marked.addAll(slices.keySet());
                loop.request();
            }
            case OtherNodes(List<PeerMachine> others) -> use(others);
            case ApiPreferred(Optional<IpAddress> address, CompletableFuture<Void> written) -> {
                preferredApi = address;
                marked.add(PreferredApi.SERVICE);
                loop.request();
                loop.afterRequestedRuns(() -> written.complete(null));
            }
            case Families(Set<IpFamily> now) -> {
                families = now;
                marked.addAll(services.keySet());
                loop.request();
            }
            case Apply apply -> loop.request();
            case RetryRejected retry -> {
                marked.addAll(lastGood.forgetRejections());
                loop.request();
            }
            case Applied applied -> applied(applied.unanswered(), applied.failure());
        }
    }

    /** Only the rules of Services with a local policy contain the addresses of other nodes. */
    private void use(List<PeerMachine> others) {
        Map<String, IpAddress> now = new HashMap<>();
        others.forEach(machine -> now.put(machine.node(), machine.address()));
        if (now.equals(machines)) {
            return;
        }
        machines = Map.copyOf(now);
        services.forEach((name, service) -> {
            if (service.at("/spec/externalTrafficPolicy").asText().equals("Local")) {
                marked.add(name);
            }
        });
        loop.request();
    }

    private void applied(Set<String> unanswered, @Nullable Throwable failure) {
        marked.addAll(unanswered);
        if (!unanswered.isEmpty()) {
            timers.startSingleTimer("health", new Apply(), TakenPorts.RETRY);
        }
        if (failure == null) {
            lastGood.applied();
            underWay.stream().filter(this::isGone).forEach(told::remove);
            loop.succeeded();
        } else {
            // The next run repeats all Services of the failed one.
            marked.addAll(underWay);
            getContext().getLog().warn("cannot apply changes of Services, retrying: {}", Failures.text(failure));
            RejectedRules.of(failure).forEach(this::rejected);
            loop.failed();
        }
    }

    private void rejected(String service, String problem) {
        lastGood.rejected(service, problem);
        marked.add(service);
        timers.startSingleTimer(new RetryRejected(), RejectedRules.RETRY);
        loop.request();
    }

    private boolean isGone(String service) {
        return !services.containsKey(service) && !slices.containsKey(service);
    }

    private void changed(Change change) {
        ResourceKey key = change.object().key();
        boolean deleted = change.type() == Change.Type.DELETED;
        if (key.resource().equals(Resources.NODES)) {
            NodeTopology now = NodeTopology.of(change.object());
            boolean otherPorts = ingressPorts.put(change.object());
            if (now.equals(place) && !otherPorts) {
                return;
            }
            place = now;
            marked.addAll(slices.keySet());
        } else if (key.resource().equals(Resources.INGRESSES) || key.resource().equals(Resources.INGRESS_CLASSES)) {
            if (!ingressPorts.changed(change)) {
                return;
            }
            marked.addAll(services.keySet());
        } else if (key.resource().equals(Resources.SERVICES)) {
            String service = key.namespace() + "/" + key.name();
            if (deleted) {
                services.remove(service);
            } else {
                services.put(service, change.object().tree());
            }
            marked.add(service);
        } else if (key.resource().equals(Resources.SERVICE_CIDRS)) {
            if (deleted) {
                serviceCidrs.remove(key.name());
                parts.omissions().settled("ServiceCIDR " + key.name());
            } else if (!key.name().equals(ServiceCidrs.DEFAULT)) {
                serviceCidrs.put(key.name(), change.object().tree());
            }
        } else {
            sliceChanged(key, deleted ? null : change.object().tree());
        }
        loop.request();
    }

    private void sliceChanged(ResourceKey key, @Nullable JsonNode slice) {
        String before = owners.remove(key);
        if (before != null) {
            slices.computeIfPresent(before, (service, all) -> {
                all.remove(key.name());
                return all.isEmpty() ? null : all;
            });
            marked.add(before);
        }
        String owner = slice == null ? "" : ServiceSpecs.owner(slice);
        if (slice != null && !owner.isEmpty()) {
            owners.put(key, owner);
            slices.computeIfAbsent(owner, service -> new TreeMap<>()).put(key.name(), slice);
            marked.add(owner);
        }
    }

    private void apply() {
        Map<String, Seen> seen = new HashMap<>();
        for (String service : marked) {
            List<JsonNode> itsSlices =
                    List.copyOf(slices.getOrDefault(service, Map.of()).values());
            Optional<IpAddress> preferred = service.equals(PreferredApi.SERVICE) ? preferredApi : Optional.empty();
            seen.put(service, new Seen(services.get(service), itsSlices, place, unreachable, machines, preferred));
        }
        underWay = Set.copyOf(marked);
        marked.clear();
        told.addAll(underWay);
        Set<String> unanswered = new HashSet<>();
        Set<IpFamily> served = families;
        List<IpNetwork> ranges = furtherRanges();
        Set<IpAddress> own = new HashSet<>(place.addresses());
        own.addAll(parts.packets().access().own());
        IngressAccess ingresses = new IngressAccess(own, ingressPorts.of(parts.node()));
        loop.run(
                CompletableFuture.supplyAsync(() -> rules.tables(served, seen, ingresses, unanswered), parts.blocking())
                        .thenCompose(tables -> parts.packets().balance(tables, ranges))
                        .thenRun(() -> rotate(seen)),
                (done, failure) -> new Applied(unanswered, failure));
    }

    private List<IpNetwork> furtherRanges() {
        List<IpNetwork> ranges = new ArrayList<>();
        serviceCidrs.forEach((name, serviceCidr) -> {
            List<IpAddress> nodes = new ArrayList<>(place.addresses());
            nodes.addAll(machines.values());
            nodes.addAll(parts.packets().access().own());
            try {
                ranges.addAll(
                        AdditionalServiceRanges.of(serviceCidr, parts.packets().podNetworks(), nodes));
                parts.omissions().settled("ServiceCIDR " + name);
            } catch (IllegalArgumentException odd) {
                parts.omissions().leftOut("ServiceCIDR " + name, "is not reserved for Services", odd);
            }
        });
        return ranges;
    }

    private void rotate(Map<String, Seen> seen) {
        seen.forEach((name, now) -> parts.rotation().applied(name, now.slices()));
    }
}
