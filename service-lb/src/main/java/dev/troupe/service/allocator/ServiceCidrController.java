package dev.troupe.service.allocator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpNetwork;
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
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.network.ServiceCidrs;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.service.plan.ServiceCidr;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Keeps a deleted ServiceCIDR while Services have addresses that no other range contains, and gives the default one the
 * family that the cluster has gained.
 */
public final class ServiceCidrController implements Reconciler<ResourceKey> {
    private static final ResourceKey DEFAULT = ResourceKey.clusterScoped(Resources.SERVICE_CIDRS, ServiceCidrs.DEFAULT);

    /** A control node that has not seen the deletion yet may still allocate from the range. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private static final String IN_USE =
            "There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR";

    private final ServiceRanges ranges;
    private final Controller.Context parts;
    private final ObjectWriter writer;
    private final Set<ResourceKey> terminating = new HashSet<>();

    /** Runs once in a cluster. */
    public static Behavior<ReconcileLoop.Message> create(ServiceRanges ranges, Controller.Context parts) {
        return Behaviors.setup(_ -> ReconcileLoop.create(parts, new ServiceCidrController(ranges, parts)));
    }

    private ServiceCidrController(ServiceRanges ranges, Controller.Context parts) {
        this.ranges = ranges;
        this.parts = parts;
        this.writer = new ObjectWriter(parts, "service-cidrs-controller");
    }

    @Override
    public List<FeedFilter> watched() {
        return List.of(
                FeedFilter.of(Resources.SERVICE_CIDRS), FeedFilter.of(Resources.IP_ADDRESSES), ClusterNetwork.filter());
    }

    @Override
    public void changed(Change change, Consumer<ResourceKey> queue) {
        ResourceKey key = change.object().key();
        if (key.resource().equals(Resources.SERVICE_CIDRS)) {
            if (change.type() != Change.Type.DELETED
                    && change.object().metadata().isTerminating()) {
                terminating.add(key);
            } else {
                terminating.remove(key);
            }
            queue.accept(key);
        } else if (key.equals(ClusterNetwork.CONFIG_MAP)) {
            queue.accept(DEFAULT);
        }
        terminating.forEach(queue);
    }

    @Override
    public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
        StoredObject range = parts.feed().find(key).orElse(null);
        if (range == null) {
            return ReconcileResult.nothing();
        }
        if (key.equals(DEFAULT)) {
            return followCluster(range);
        }
        Instant deleted = range.metadata().deletionTimestamp();
        boolean held = range.metadata().finalizers().contains(ServiceCidr.FINALIZER);
        if (deleted == null) {
            return held ? setReady(range, true, "", ServiceCidr.READY_MESSAGE) : hold(range, true);
        }
        if (isNeeded(range)) {
            return setReady(range, false, "Terminating", IN_USE);
        }
        Duration left = Duration.between(parts.clock().instant(), deleted.plus(GRACE));
        if (left.isPositive()) {
            return CompletableFuture.completedFuture(ReconcileResult.again(left));
        }
        return held ? hold(range, false) : ReconcileResult.nothing();
    }

    private CompletionStage<ReconcileResult> followCluster(StoredObject range) {
        List<IpNetwork> own = ranges.own().networks();
        if (own.size() == 1 || !ServiceCidr.networks(range.tree()).equals(own.subList(0, 1))) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        ArrayNode cidrs = patch.putObject("spec").putArray("cidrs");
        cidrs.add(range.tree().at("/spec/cidrs/0")).add(own.getLast().toString());
        return ReconcileResult.of(writer.merge(range.key(), patch));
    }

    private boolean isNeeded(StoredObject range) {
        List<IpNetwork> networks = ServiceCidr.networks(range.tree());
        return parts.feed().list(FeedFilter.of(Resources.IP_ADDRESSES)).objects().stream()
                .filter(ClusterIpAllocator::isOurs)
                .map(claim -> IpAddress.read(claim.key().name()))
                .flatMap(Optional::stream)
                .filter(address -> networks.stream().anyMatch(network -> network.contains(address)))
                .anyMatch(address -> !ranges.isOpen(address));
    }

    private CompletionStage<ReconcileResult> hold(StoredObject range, boolean held) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", Long.toString(range.revision()))
                .putArray(held ? "finalizers" : "$deleteFromPrimitiveList/finalizers")
                .add(ServiceCidr.FINALIZER);
        return ReconcileResult.of(writer.strategic(range.key(), patch));
    }

    private CompletionStage<ReconcileResult> setReady(
            StoredObject range, boolean ready, String reason, String message) {
        JsonNode present = range.tree().at("/status/conditions");
        ArrayNode conditions = Conditions.copy(present);
        Conditions.set(
                        conditions,
                        ServiceCidr.READY,
                        ready ? "True" : "False",
                        parts.clock().instant())
                .put("reason", reason)
                .put("message", message);
        if (conditions.equals(present)) {
            return ReconcileResult.nothing();
        }
        ObjectNode patch = Json.object();
        patch.putObject("status").set("conditions", conditions);
        return ReconcileResult.of(writer.status(range.key(), patch));
    }
}
