package dev.troupe.plan.copy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.cluster.lease.LeaseSettings;
import dev.troupe.cluster.nodelifecycle.AssumedLoss;
import dev.troupe.controllermanager.SingletonSpec;
import dev.troupe.controllermanager.SingletonTable;
import dev.troupe.conversion.Conversions;
import dev.troupe.engine.memory.MemoryEntities;
import dev.troupe.engine.memory.MemoryFeed;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.custom.CustomKinds;
import dev.troupe.resource.quota.QuotaCharges;
import dev.troupe.resource.quota.QuotaClient;
import dev.troupe.resource.quota.QuotaLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A copy of the cluster in memory, with the cluster's own admission, quotas, controllers and scheduler. They run in
 * {@link SimulatedActors}. For one thread.
 *
 * <pre>
 *   the change, controllers ─► SerialWrites ─► AdmissionChain ─► EvictionClient ─► QuotaClient ─┐
 *   AssumedAgents, AssumedProvisioners ─────────────────────────────────────────────────────────┤
 *                                            controllers ◄─ MemoryFeed ◄─ MemoryEntities ◄──────────┘
 * </pre>
 */
public final class ClusterCopy implements AutoCloseable {
    /** A copy has settled when no pod, claim or node has changed for this long. */
    public static final Duration QUIET = Duration.ofMinutes(15);

    /** Their controllers act on the time of day, on measurements and on the form of stored objects, not on the change. */
    private static final Set<String> NOT_RUN = Set.of(
            Resources.CRON_JOBS,
            Resources.HORIZONTAL_POD_AUTOSCALERS,
            Resources.POD_CERTIFICATE_REQUESTS,
            Resources.STORAGE_VERSION_MIGRATIONS);

    private final Config config;
    private final CopyLimits limits;
    private final WorkLoop loop;
    private final SimulatedActors actors;
    private final SimulatedTime time;
    private final MemoryFeed feed;
    private final Kinds kinds;
    private final HookTable hooks;
    private final Observations observations;
    private final Controller.Context context;
    private final AssumedAgents agents;
    private Instant lastChange;
    private int newPods;

    /**
     * Copies the cluster as it is now.
     *
     * @param holdsRollouts tells the namespaces whose unfinished Deployments and ReplicaSets stay as they are
     */
    public ClusterCopy(CopyParts parts, CopyLimits limits, Predicate<String> holdsRollouts) {
        this.config = parts.config();
        this.limits = limits;
        this.actors = new SimulatedActors(parts.clock().instant(), limits.time(), System::nanoTime);
        this.loop = actors.loop();
        this.time = actors.time();
        this.lastChange = time.instant();
        this.feed = new MemoryFeed(parts.feed(), parts.kinds());
        this.kinds = CustomKinds.with(feed);
        this.observations = new Observations(feed, time);

        // An allocation is a write within a write, so it must not wait for its turn.
        CompletableFuture<Controller.Context> allocating = new CompletableFuture<>();
        MemoryEntities entities = new MemoryEntities(
                feed,
                kinds,
                parts.strategies().of(allocating::join, new RbacIndex(feed)),
                time,
                UUID::randomUUID,
                _ -> {});
        allocating.complete(new Controller.Context(entities, feed, observations, time));
        QuotaCharges quotas = new QuotaCharges(actors.system(), time);
        this.hooks = parts.hooks().of(entities, feed, kinds);
        ObjectClient charged = new SerialWrites(new QuotaClient(entities, feed, kinds, quotas), loop);
        ObjectClient admitted = CopyControlPlane.admitted(charged, feed, kinds, config, hooks, time);
        this.context = new Controller.Context(new SerialWrites(admitted, loop), feed, observations, time);
        this.agents = new AssumedAgents(entities, feed, time);
        AssumedProvisioners.start(entities, feed, time, observations);
        AssumedCopies.start(entities, feed, time);
        AssumedDrivers.start(entities, feed, time, observations);

        actors.tell(
                new CopyControllers.Start(QuotaLedger.create(context, kinds, () -> Instant.EPOCH), quotas::connect));
        SingletonTable.ofCopy(config, kinds, SingletonSpec.Scope.PLANS)
                .forEach(singleton -> start(singleton.behavior().apply(context)));
        startControllers(parts.controllers().apply(kinds), holdsRollouts);
        for (String resource : List.of(Resources.PODS, Resources.PERSISTENT_VOLUME_CLAIMS, Resources.NODES)) {
            feed.subscribe(FeedFilter.of(resource), feed.head(), this::changed);
        }
        feed.afterEachCommit(this::checkSize);
    }

    private void start(Behavior<?> behavior) {
        actors.tell(new CopyControllers.Start(behavior, _ -> {}));
    }

    /** @param controllers by resource */
    private void startControllers(Map<String, Controller> controllers, Predicate<String> holdsRollouts) {
        IdleWorkloads idle = new IdleWorkloads(feed, holdsRollouts, workload -> {
            ResourceKey key = workload.key();
            Controller controller = Objects.requireNonNull(controllers.get(key.resource()));
            actors.tell(new CopyControllers.Follow(key, workload, controller, context));
        });
        controllers.forEach((resource, controller) -> {
            if (!NOT_RUN.contains(resource)) {
                feed.follow(FeedFilter.of(resource), change -> {
                    if (!idle.staysIdle(change.object())) {
                        tell(controller, change);
                    }
                });
            }
        });
    }

    private void tell(Controller controller, Change change) {
        StoredObject object = change.type() == Change.Type.DELETED ? null : withoutDeadline(change.object());
        actors.tell(new CopyControllers.Follow(change.object().key(), object, controller, context));
    }

    /** The pods of a Job never end here, so its deadline would always pass. */
    private static StoredObject withoutDeadline(StoredObject object) {
        if (!object.key().resource().equals(Resources.JOBS)) {
            return object;
        }
        ObjectNode job = object.tree();
        Json.child(job, "spec").remove(List.of("activeDeadlineSeconds", "ttlSecondsAfterFinished"));
        return StoredObject.of(object.key(), job).at(object.revision());
    }

    private void changed(Change change) {
        lastChange = time.instant();
        boolean isNewPod = change.type() == Change.Type.ADDED
                && change.object().key().resource().equals(Resources.PODS);
        if (isNewPod && ++newPods > limits.newPods()) {
            loop.fail(ApiException.tooLarge(
                    "the change creates more than " + limits.newPods() + " pods, which is the limit of a plan"));
        }
    }

    private void checkSize() {
        if (feed.writtenBytes() > limits.bytes()) {
            loop.fail(ApiException.tooLarge("the change creates more than " + limits.bytes()
                    + " bytes of objects, which is the limit of a plan on this node"));
        }
    }

    public ChangeFeed feed() {
        return feed;
    }

    public Kinds kinds() {
        return kinds;
    }

    public Conversions conversions() {
        return hooks.conversions();
    }

    public Instant now() {
        return time.instant();
    }

    /** The revision of the cluster that was copied. */
    public long origin() {
        return feed.origin();
    }

    /**
     * Writes through admission, and lets the controllers do what they do at once.
     *
     * @return a completed future, which has failed if the write was refused
     * @throws ApiException if the copy has reached a limit
     */
    public CompletableFuture<WriteResponse> write(WriteRequest request) {
        CompletableFuture<WriteResponse> written =
                context.objects().write(request).toCompletableFuture();
        loop.runUntilIdle();
        return written;
    }

    /** Changes what no controller reads, without a new revision. */
    public void replace(StoredObject object) {
        feed.replace(object);
    }

    /** These nodes fall silent. */
    public void lose(Set<String> nodes) {
        agents.lose(nodes);
        start(AssumedLoss.create(context, nodes, LeaseSettings.from(config)));
    }

    /** Lets simulated time pass. */
    public void pass(Duration duration) {
        actors.pass(duration);
    }

    /** How long no pod, claim or node has changed. */
    public Duration quietFor() {
        return lastChange.until(time.instant());
    }

    /** Lets time pass until nothing more follows, and returns the state then. */
    public CopyState settle() {
        lastChange = time.instant();
        while (quietFor().compareTo(QUIET) < 0) {
            pass(QUIET.minus(quietFor()));
        }
        return new CopyState(feed.all(), observations.refusals(), agents.waiting(), agents.lost());
    }

    /** What has happened since the last call. */
    public Incidents takeIncidents() {
        return observations.take();
    }

    @Override
    public void close() {
        actors.close();
    }
}
