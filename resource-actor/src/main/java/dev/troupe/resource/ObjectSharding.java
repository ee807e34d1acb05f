package dev.troupe.resource;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.journal.EntityJournal;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.protocol.trace.TraceSpan;
import dev.troupe.protocol.trace.Tracing;
import dev.troupe.resource.ObjectCommand.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.jspecify.annotations.Nullable;

/** Hosts the entities of all objects with Cluster Sharding, and is the client for them. */
public final class ObjectSharding implements ObjectClient {
    /** The role of the nodes that host entities; other nodes only send requests. */
    private static final String CONTROL_ROLE = "control";

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private final ActorSystem<?> system;
    private final ClusterSharding sharding;
    private final Cluster cluster;
    private final LongSupplier revision;
    private final ActiveKinds kinds;
    private final EntityHost host;
    private final Map<Region, ActorRef<ShardingEnvelope<ObjectCommand>>> regions = new EnumMap<>(Region.class);
    private final InstantSource clock;
    private final TreeBudget trees = new TreeBudget(Runtime.getRuntime().maxMemory());

    private ObjectSharding(
            ActorSystem<?> system,
            ActiveKinds kinds,
            EntityJournal journal,
            LongSupplier revision,
            NodeLease lease,
            InstantSource clock) {
        this.system = system;
        this.host = new EntityHost(kinds::find, journal, lease, clock);
        this.kinds = kinds;
        this.cluster = Cluster.get(system);
        this.revision = revision;
        this.sharding = ClusterSharding.get(system);
        this.clock = clock;
    }

    /**
     * Starts the shard regions.
     *
     * @param rules the strategies of the kinds, by resource; absent for passive kinds
     * @param controllers the controllers of active kinds, by resource
     * @param controllerContext the dependencies of controllers, requested when the first one starts
     * @param revision the highest that this node knows to be stored
     * @param lease entities on this node answer only while it is valid
     * @param gathers whether this node takes all shards if it is the oldest
     */
    public static ObjectSharding start(
            ActorSystem<?> system,
            Kinds kinds,
            Map<String, ResourceStrategy> rules,
            Map<String, Controller> controllers,
            Supplier<Controller.Context> controllerContext,
            EntityJournal journal,
            LongSupplier revision,
            NodeLease lease,
            BooleanSupplier gathers,
            InstantSource clock) {
        ActiveKinds active = new ActiveKinds(kinds, rules, controllers, controllerContext);
        ObjectSharding objects = new ObjectSharding(system, active, journal, revision, lease, clock);
        for (Region region : Region.values()) {
            objects.regions.put(region, objects.init(region, gathers));
        }
        EntityFailures.logDroppedMessages(system);
        ShardDeparture.onShutdown(system, CONTROL_ROLE);
        return objects;
    }

    private ActorRef<ShardingEnvelope<ObjectCommand>> init(Region region, BooleanSupplier gathers) {
        ClusterShardingSettings settings =
                ClusterShardingSettings.create(system).withRole(CONTROL_ROLE);
        Entity<ObjectCommand, ShardingEnvelope<ObjectCommand>> entity = Entity.of(
                        region.typeKey(), context -> ObjectEntity.create(context, host))
                .withStopMessage(ObjectCommand.Stop.INSTANCE);
        return sharding.init(
                switch (region) {
                    // With passivation, each new shard would cause a message to all others, and here are thousands.
                    case NODES ->
                        entity.withSettings(settings.withNoPassivationStrategy())
                                .withMessageExtractor(new NodeShardAllocation.Extractor())
                                .withAllocationStrategy(new NodeShardAllocation());
                    case ACTIVE ->
                        entity.withSettings(settings.withNoPassivationStrategy())
                                .withAllocationStrategy(new GradualShardAllocation(region, gathers));
                    case PASSIVE ->
                        entity.withSettings(settings)
                                .withAllocationStrategy(new GradualShardAllocation(region, gathers));
                });
    }

    /** @throws ApiException 404 if there is no such kind */
    private ActorRef<ShardingEnvelope<ObjectCommand>> region(ResourceKey key) {
        ActiveKind kind = kinds.find(key.resource());
        if (kind == null) {
            throw ApiException.notFound(key);
        }
        return Objects.requireNonNull(regions.get(Region.of(kind)));
    }

    /** Starts the object's entity if it does not run. */
    void wake(ResourceKey key) {
        region(key).tell(new ShardingEnvelope<>(key.path(), ObjectCommand.Wake.INSTANCE));
    }

    /** Whether {@link #get} would need no message. */
    public boolean isAtHand(ResourceKey key) {
        return host.readable().find(key) != null;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        StoredObject local = host.readable().find(key);
        if (local != null) {
            return CompletableFuture.completedFuture(local);
        }
        return ask(key, clock.instant().plus(READ_TIMEOUT), null).thenApply(reply -> switch (reply) {
            case ObjectCommand.Found(var object) -> object;
            case ObjectCommand.Refused refused -> throw refused.refusal();
            case ObjectCommand.Unsure unsure -> throw withoutLease();
            case ObjectCommand.Answered answered ->
                throw new IllegalStateException("a read was answered with " + answered);
        });
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        WriteOptions options = request.options();
        TraceSpan span = Tracing.below(RequestOrigin.traceOf(options), "entity");
        if (span == TraceSpan.NONE) {
            return send(request);
        }
        span.put("object", request.key().path());
        RequestOrigin origin =
                new RequestOrigin(RequestOrigin.idOf(options), span.traceparent(), RequestOrigin.causeOf(options));
        return send(request.with(options.causedBy(origin))).whenComplete((written, failure) -> {
            if (failure != null) {
                span.failed(Failures.text(failure));
            }
            span.end();
        });
    }

    private CompletionStage<WriteResponse> send(WriteRequest request) {
        CompletionStage<Reply> answer =
                trees.admit(request, () -> ask(request.key(), request.options().deadline(), request));
        return answer.thenApply(reply -> switch (reply) {
            case ObjectCommand.Answered(var written) -> written;
            case ObjectCommand.Refused refused -> throw refused.refusal();
            case ObjectCommand.Unsure unsure -> throw withoutLease();
            case ObjectCommand.Found found -> throw new IllegalStateException("a write was answered with " + found);
        });
    }

    /** @param request null for a read */
    private CompletionStage<Reply> ask(ResourceKey key, Instant deadline, @Nullable WriteRequest request) {
        RequestStart start =
                RequestStart.now(cluster, revision.getAsLong(), host.journal().unreadable());
        try {
            return new EntityRequest(
                            system, region(key), key, request, start, host.lease(), host.executed(), deadline, clock)
                    .start();
        } catch (ApiException refusal) {
            return CompletableFuture.failedFuture(refusal);
        }
    }

    private ApiException withoutLease() {
        return EntityRequest.withoutLease(host.lease(), EntityRequest.NO_LEASE);
    }
}
