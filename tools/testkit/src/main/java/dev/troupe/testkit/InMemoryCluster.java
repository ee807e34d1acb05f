package dev.troupe.testkit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindParts;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Timestamps;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.engine.memory.MemoryEntities;
import dev.troupe.engine.memory.MemoryFeed;
import dev.troupe.engine.pod.ExecRights;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.rbac.DefaultGrants;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entities of plans and simulations, for tests of code that uses {@link ObjectClient} and {@link ChangeFeed}. The real engine
 * decides about each write. A kind has its own strategy if the test's class path has it and it needs no other parts; for
 * others see {@link #use}. Controllers may write only what their default roles allow.
 *
 * <p>Writes complete, and subscribers are notified, on the calling thread before the call returns. {@link #holdFeed}
 * makes the feed lag behind the writes, as in a real cluster.
 */
public final class InMemoryCluster implements ObjectClient, ChangeFeed {
    private static final DefaultGrants ROLES = new DefaultGrants();
    private static final Map<String, ResourceStrategy> STRATEGIES = availableStrategies();

    /** Also the lock of all writes and of the feed. */
    private final MemoryFeed committed = new MemoryFeed();

    private final LaggingFeed feed = new LaggingFeed(committed);
    private final Map<String, ResourceStrategy> strategies = new ConcurrentHashMap<>(STRATEGIES);
    private final Set<ResourceKey> unreadable = ConcurrentHashMap.newKeySet();
    private final AtomicLong uids = new AtomicLong();
    private final MemoryEntities entities;
    private final InstantSource clock;
    private volatile Function<WriteRequest, @Nullable ApiException> refusal = request -> null;
    private volatile boolean databaseAway;

    public InMemoryCluster(InstantSource clock) {
        this(clock, Kinds.builtIn());
    }

    /** @param kinds those of the cluster at present, also custom ones */
    public InMemoryCluster(InstantSource clock, Kinds kinds) {
        this.clock = clock;
        this.entities =
                new MemoryEntities(committed, kinds, strategies, clock, this::nextUid, row -> publish(row.key()));
    }

    private static Map<String, ResourceStrategy> availableStrategies() {
        KindParts<ResourceStrategy> parts = new KindParts<>(ResourceStrategy.class, ExecRights.ADMINISTRATORS);
        Map<String, ResourceStrategy> available = new HashMap<>();
        for (KindDefinition kind : Kinds.builtIn().all()) {
            try {
                Optional.ofNullable(kind.code().strategy())
                        .ifPresent(name -> available.put(kind.resource(), parts.get(name)));
            } catch (IllegalStateException e) {
                if (!(e.getCause() instanceof ClassNotFoundException
                        || e.getCause() instanceof InstantiationException)) {
                    throw e;
                }
            }
        }
        return available;
    }

    /** Gives a kind a strategy, before its first write. */
    public void use(String resource, ResourceStrategy strategy) {
        strategies.put(resource, strategy);
    }

    private UUID nextUid() {
        return new UUID(0x7e57L, uids.incrementAndGet());
    }

    private void publish(ResourceKey key) {
        feed.commit(committed.head(), key, committed.find(key).orElse(null));
    }

    /** Hides committed rows from subscribers until {@link #releaseFeed}. */
    public void holdFeed() {
        feed.hold();
    }

    public void releaseFeed() {
        feed.release();
    }

    /** The next write is the first after a restoration. */
    public void skipToNextEra() {
        synchronized (committed) {
            committed.skipTo(Era.start(committed.head()) + Era.SIZE);
        }
    }

    /** Refuses the writes for which {@code refusal} returns an exception; null accepts them. */
    public void refuse(Function<WriteRequest, @Nullable ApiException> refusal) {
        this.refusal = refusal;
    }

    @Override
    public CompletionStage<StoredObject> get(ResourceKey key) {
        return entities.get(key);
    }

    @Override
    public CompletionStage<WriteResponse> write(WriteRequest request) {
        synchronized (committed) {
            ApiException refused = ROLES.refusal(request);
            if (refused == null) {
                refused = refusal.apply(request);
            }
            return refused == null ? entities.write(request) : CompletableFuture.failedFuture(refused);
        }
    }

    /** Creates a valid object. Unlike a request, this keeps its status. */
    public StoredObject create(ObjectNode object) {
        ResourceKey key = Builders.key(object);
        if (!(object.get("status") instanceof ObjectNode status)) {
            return done(write(new WriteRequest.Create(key, object.deepCopy(), options())));
        }
        synchronized (committed) {
            ObjectNode created = done(entities.write(new WriteRequest.Create(
                            key, object.deepCopy(), options().asDryRun())))
                    .tree();
            Json.child(created, "status").setAll(status);
            return store(key, created);
        }
    }

    /** Stores an object as it is, without the engine: one that has only what a test reads, or that an earlier version accepted. */
    public StoredObject put(ObjectNode object) {
        return put(Builders.key(object), object);
    }

    public StoredObject put(ObjectBuilder<?> builder) {
        return put(builder.tree());
    }

    public StoredObject put(ResourceKey key, ObjectNode object) {
        ObjectNode tree = object.deepCopy();
        Json.child(tree, "metadata")
                .put("name", key.name())
                .put("uid", nextUid().toString())
                .put("creationTimestamp", Timestamps.format(clock.instant()))
                .put("generation", 1);
        return store(key, tree);
    }

    private StoredObject store(ResourceKey key, ObjectNode tree) {
        synchronized (committed) {
            StoredObject object = StoredObject.of(key, tree).at(committed.head() + 1);
            restore(object);
            return object;
        }
    }

    public StoredObject create(ObjectBuilder<?> builder) {
        return create(builder.tree());
    }

    /** Changes any part of an object, status included, which no single request can do. */
    public StoredObject edit(ResourceKey key, Consumer<ObjectNode> change) {
        synchronized (committed) {
            StoredObject before = existing(key);
            ObjectNode tree = before.tree();
            change.accept(tree);
            if (tree.equals(before.tree())) {
                return before;
            }
            if (before.header().terminating()
                    && !before.view().at("/metadata/finalizers").isEmpty()
                    && tree.at("/metadata/finalizers").isEmpty()) {
                return done(
                        entities.write(new WriteRequest.Update(key, "", tree, options()))); // it may remove the object
            }
            if (!tree.path("spec").equals(before.view().path("spec"))) {
                Json.child(tree, "metadata")
                        .put("generation", tree.at("/metadata/generation").asLong() + 1);
            }
            return store(key, tree);
        }
    }

    /** Brings back an earlier version with its revision, as a worker sees it after a restoration. */
    public void restore(StoredObject earlier) {
        synchronized (committed) {
            committed.apply(committed.head() + 1, earlier.key(), earlier);
            publish(earlier.key());
        }
    }

    /** Deletes with the object's own grace period. */
    public StoredObject delete(ResourceKey key) {
        return done(write(new WriteRequest.Delete(key, null, null, null, null, options())));
    }

    /** Deletes at once, as a node agent does when a pod's containers are gone. */
    public StoredObject remove(ResourceKey key) {
        return done(write(new WriteRequest.Delete(key, 0L, null, null, null, options())));
    }

    /** Removes an object without waiting for its finalizers, for tests that lack their controllers. */
    public void erase(ResourceKey key) {
        synchronized (committed) {
            committed.commit(key, null);
            publish(key);
        }
    }

    /** The committed object, even if the feed has not delivered it yet. */
    public StoredObject existing(ResourceKey key) {
        return get(key).toCompletableFuture().join();
    }

    /** The committed objects of a resource in key order, even if the feed has not delivered them yet. */
    public List<StoredObject> committed(String resource) {
        return committed.list(FeedFilter.of(resource)).objects();
    }

    private WriteOptions options() {
        return WriteOptions.internal("test", clock.instant());
    }

    private static StoredObject done(CompletionStage<WriteResponse> stage) {
        CompletableFuture<WriteResponse> future = stage.toCompletableFuture();
        if (future.isCompletedExceptionally() && future.exceptionNow() instanceof ApiException refusal) {
            throw refusal;
        }
        return future.join().object();
    }

    /** The text of an object, for messages of failed tests. */
    public String show(ResourceKey key) {
        return Json.read(existing(key).json()).toPrettyString();
    }

    @Override
    public long head() {
        return feed.head();
    }

    @Override
    public CompletionStage<Void> await(long awaited) {
        return feed.await(awaited);
    }

    @Override
    public CompletionStage<Long> catchUp() {
        return databaseAway
                ? CompletableFuture.failedFuture(ApiException.unavailable("the database does not answer", 1))
                : feed.catchUp();
    }

    /** Makes {@link #catchUp} fail, or work again. */
    public void setDatabaseAway(boolean away) {
        databaseAway = away;
    }

    @Override
    public Optional<StoredObject> find(ResourceKey key) {
        return feed.find(key);
    }

    /** Lets the feed say that the row of an object cannot be decoded. */
    public void damage(ResourceKey key) {
        unreadable.add(key);
    }

    @Override
    public Set<ResourceKey> unreadable() {
        return unreadable;
    }

    @Override
    public Listing list(FeedFilter filter) {
        return feed.list(filter);
    }

    @Override
    public Subscription subscribe(FeedFilter filter, long fromRevision, Subscriber subscriber) {
        return feed.subscribe(filter, fromRevision, subscriber);
    }
}
