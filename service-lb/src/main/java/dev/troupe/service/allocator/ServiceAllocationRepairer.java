package dev.troupe.service.allocator;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.IpAddress;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.ReconcileResult;
import dev.troupe.controller.Reconciler;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.ClusterIps;
import dev.troupe.service.plan.ServiceSpecs;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Releases the cluster IPs and node ports that no Service has any more, if the Service's entity has failed to. Releases
 * them after a minute if a crash has left them between the allocation and the write of the Service. Creates the missing
 * allocations of what a Service has. Its keys are IPAddresses, and Services whose node ports must be compared.
 */
public final class ServiceAllocationRepairer implements Reconciler<ResourceKey> {

    /** An address or a node port without a Service may belong to one that is being created. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    /** A Service that is replaced allocates its node ports again before the feed shows it. */
    private static final Duration REPLACEMENT = Duration.ofSeconds(10);

    private final Controller.Context parts;
    private final ObjectWriter writer;
    private final NodePortAllocator ports;
    private final Map<ResourceKey, ResourceKey> users = new HashMap<>();
    /** At which revision a Service released an address. */
    private final Map<ResourceKey, Long> givenUp = new HashMap<>();

    private final Map<ResourceKey, Unused> unused = new HashMap<>();

    /** When the node ports of each Service are to be compared with those that are allocated to it. */
    private final Map<ResourceKey, Instant> portsDue = new HashMap<>();

    private record Unused(long revision, Instant since) {}

    /** Runs once in a cluster. */
    public static Behavior<ReconcileLoop.Message> create(NodePortRange range, Controller.Context parts) {
        return Behaviors.setup(actor -> ReconcileLoop.create(parts, new ServiceAllocationRepairer(range, parts)));
    }

    private ServiceAllocationRepairer(NodePortRange range, Controller.Context parts) {
        this.parts = parts;
        this.writer = new ObjectWriter(parts, "service-ip-repair-controller");
        this.ports = new NodePortAllocator(range, parts, new Random());
    }

    @Override
    public List<FeedFilter> watched() {
        ResourceKey list = NodePortAllocator.KEY;
        return List.of(
                FeedFilter.of(Resources.SERVICES),
                FeedFilter.of(Resources.IP_ADDRESSES),
                FeedFilter.of(list.resource()).inNamespace(list.namespace()).named(list.name()));
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (key.equals(NodePortAllocator.KEY)) {
            allocationsChanged(change, queue);
            return;
        }
        if (!key.resource().equals(Resources.SERVICES)) {
            queue.accept(key);
            return;
        }
        boolean deleted = change.type() == Change.Type.DELETED;
        JsonNode now = deleted ? Json.object() : change.object().tree();
        StoredObject previous = deleted ? change.object() : change.previous();
        List<ResourceKey> addresses = addresses(now);
        if (previous != null) {
            for (ResourceKey before : addresses(previous.tree())) {
                if (!addresses.contains(before) && users.remove(before, key)) {
                    givenUp.put(before, change.revision());
                    queue.accept(before);
                }
            }
            if (!ServiceSpecs.nodePorts(now).containsAll(ServiceSpecs.nodePorts(previous.tree()))) {
                comparePorts(key, REPLACEMENT, queue);
            }
        }
        for (ResourceKey address : addresses) {
            users.put(address, key);
            queue.accept(address);
        }
    }

    /**
     * Schedules a comparison for each new entry whose Service lacks the port, and each removed one whose Service has
     * it.
     */
    private void allocationsChanged(Change change, Consumer<ResourceKey> queue) {
        boolean deleted = change.type() == Change.Type.DELETED;
        JsonNode before = allocations(deleted ? change.object() : change.previous());
        JsonNode now = allocations(deleted ? null : change.object());
        now.forEachEntry((port, owner) -> {
            if (!owner.equals(before.get(port)) && !portsOf(service(owner)).contains(port)) {
                comparePorts(service(owner), GRACE, queue);
            }
        });
        before.forEachEntry((port, owner) -> {
            if (!now.has(port) && portsOf(service(owner)).contains(port)) {
                comparePorts(service(owner), Duration.ZERO, queue);
            }
        });
    }

    /** Finds the ports whose entries were removed while this controller did not run. */
    @Override
    public void synced(Consumer<ResourceKey> queue) {
        JsonNode allocated =
                allocations(parts.feed().find(NodePortAllocator.KEY).orElse(null));
        for (StoredObject service :
                parts.feed().list(FeedFilter.of(Resources.SERVICES)).objects()) {
            if (!ServiceSpecs.nodePorts(service.view()).stream().allMatch(allocated::has)) {
                comparePorts(service.key(), Duration.ZERO, queue);
            }
        }
    }

    private void comparePorts(ResourceKey service, Duration after, Consumer<ResourceKey> queue) {
        portsDue.put(service, parts.clock().instant().plus(after));
        queue.accept(service);
    }

    private static JsonNode allocations(@Nullable StoredObject list) {
        return list == null ? Json.object() : list.view().path("data");
    }

    private static ResourceKey service(JsonNode owner) {
        String name = owner.asText();
        int slash = name.indexOf('/');
        return new ResourceKey(Resources.SERVICES, name.substring(0, Math.max(0, slash)), name.substring(slash + 1));
    }

    private List<String> portsOf(ResourceKey service) {
        return parts.feed()
                .find(service)
                .map(found -> ServiceSpecs.nodePorts(found.view()))
                .orElse(List.of());
    }

    private static List<ResourceKey> addresses(JsonNode service) {
        return ClusterIps.of(service).stream().map(ClusterIpAllocator::key).toList();
    }

    /** Any address or port that seems unused may belong to a Service that cannot be read. */
    @Override
    public boolean dependsOn(ResourceKey key, StoredObject unreadable) {
        return key.equals(unreadable.key()) || unreadable.key().resource().equals(Resources.SERVICES);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        return key.resource().equals(Resources.SERVICES) ? freePorts(key) : address(key);
    }

    private CompletionStage<ReconcileResult> freePorts(ResourceKey service) {
        Instant due = portsDue.get(service);
        Duration left =
                due == null ? Duration.ZERO : Duration.between(parts.clock().instant(), due);
        if (left.isPositive()) {
            return CompletableFuture.completedFuture(ReconcileResult.again(left));
        }
        portsDue.remove(service);
        List<String> kept = portsOf(service);
        // A released port may be that of a Service of the same name that is being created. The second pass restores it.
        return ports.restore(service, kept)
                .thenCompose(restored -> ports.release(service, port -> !kept.contains(port)))
                .thenApply(released -> released ? ReconcileResult.again(REPLACEMENT) : ReconcileResult.NOTHING);
    }

    private CompletionStage<ReconcileResult> address(ResourceKey key) {
        StoredObject allocation = parts.feed().find(key).orElse(null);
        ResourceKey user = users.get(key);
        Long revision = givenUp.remove(key);
        if (allocation == null) {
            unused.remove(key);
            return user != null && stillHas(user, key) ? allocate(key, user) : ReconcileResult.nothing();
        }
        if (!ClusterIpAllocator.isOurs(allocation)
                || ClusterIpAllocator.owner(allocation.tree()).equals(user)) {
            unused.remove(key);
            return ReconcileResult.nothing();
        }
        Instant now = parts.clock().instant();
        Unused known = unused.get(key);
        if (known == null || known.revision() != allocation.revision()) {
            boolean old = revision != null && revision > allocation.revision();
            known = new Unused(allocation.revision(), old ? now.minus(GRACE) : now);
            unused.put(key, known);
        }
        Duration left = Duration.between(now, known.since().plus(GRACE));
        return left.isPositive()
                ? CompletableFuture.completedFuture(ReconcileResult.again(left))
                : ReconcileResult.of(writer.deleteUnchanged(allocation));
    }

    /** The feed may be ahead of the changes that this controller has received. */
    private boolean stillHas(ResourceKey service, ResourceKey address) {
        return parts.feed()
                .find(service)
                .filter(found -> addresses(found.tree()).contains(address))
                .isPresent();
    }

    private CompletionStage<ReconcileResult> allocate(ResourceKey address, ResourceKey service) {
        return ClusterIpAllocator.take(parts, service, IpAddress.parse(address.name()))
                .thenApply(taken -> ReconcileResult.NOTHING);
    }
}
