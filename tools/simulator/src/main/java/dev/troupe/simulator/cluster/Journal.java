package dev.troupe.simulator.cluster;

import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.StopAfter;
import dev.troupe.authorization.Authorizer;
import dev.troupe.engine.memory.MemoryEntities;
import dev.troupe.engine.memory.MemoryFeed;
import dev.troupe.plan.copy.CopyParts;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Era;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.ComponentAuthorizer;
import dev.troupe.rbac.DefaultRoles;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.resource.custom.CustomKinds;
import dev.troupe.scheduler.SchedulerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The committed state, the real engine before it, and the views that follow it. */
final class Journal {
    private static final int LONGEST_PATCH = 600;

    private static final List<StoredObject> ROLES = DefaultRoles.all().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(role -> StoredObject.of(role.getKey(), role.getValue()))
            .toList();

    private final World world;
    private final MemoryFeed feed = new MemoryFeed();
    private final List<View> views = new ArrayList<>();
    private final List<Consumer<JournalEntry>> readers = new ArrayList<>();
    private final CopyParts parts;
    private final ComponentAuthorizer components;
    private final ObjectClient entities;
    private final Link allocator;
    private boolean available = true;

    Journal(World world, Config config) {
        this.world = world;
        ROLES.forEach(role -> feed.commit(role.key(), role));
        RbacIndex roles = new RbacIndex(feed);
        this.components = new ComponentAuthorizer(roles, feed, world);
        components.rolesExist();
        Authorizer authorizer = new Authorizer(Set.of(UserInfo.MASTERS), feed, roles);
        StopAfter stopAfter = SchedulerSettings.from(config).stopAfter();
        this.parts = CopyParts.of(config, feed, CustomKinds.with(feed), authorizer, stopAfter, world);
        this.allocator = new Link(world, "allocator", this);
        Controller.Context allocating = new Controller.Context(allocator, view("allocator"), EventRecorder.NONE, world)
                .drawingFrom(world.random("allocator"));
        RandomGenerator uids = world.random("uids");
        this.entities = new MemoryEntities(
                feed,
                parts.kinds(),
                parts.strategies().of(() -> allocating, roles),
                world,
                () -> new UUID(uids.nextLong(), uids.nextLong()),
                this::committed);
    }

    View view(String node) {
        View view = new View(world, node, feed);
        views.add(view);
        return view;
    }

    /** The reader gets each row that an entity writes. */
    void read(Consumer<JournalEntry> reader) {
        readers.add(reader);
    }

    private void committed(JournalEntry row) {
        world.trace(() -> feed.head() + " " + row.type() + ' ' + row.key() + " by "
                + row.event().by().user() + details(row));
        publish(row.key());
        readers.forEach(reader -> reader.accept(row));
    }

    /** The status of a Node describes the machine that runs the simulator. */
    private static String details(JournalEntry row) {
        Cause cause = row.event().cause();
        String because = cause == null ? "" : " because " + cause.reason();
        if (!(row.event().mergePatch() instanceof ObjectNode whole)) {
            return because;
        }
        ObjectNode patch = whole.deepCopy();
        Json.child(patch, "metadata").remove("managedFields");
        if (row.key().resource().equals(Resources.NODES) && patch.has("status")) {
            patch.put("status", "Ready=" + Conditions.status(row.object().tree(), "Ready"));
        }
        String text = sorted(patch);
        return because + ' ' + text.substring(0, Math.min(text.length(), LONGEST_PATCH));
    }

    /** The order of fields means nothing, and may be that of a {@code Map.of}. */
    private static String sorted(ObjectNode patch) {
        try {
            return Json.mapper()
                    .writer()
                    .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                    .writeValueAsString(patch);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void publish(ResourceKey key) {
        views.forEach(view -> view.committed(key));
    }

    /** Takes all objects back, with their revisions. Views see the differences as changes, as workers do when they list again. */
    void restore(Map<ResourceKey, StoredObject> earlier) {
        feed.all().forEach((key, object) -> {
            StoredObject then = earlier.get(key);
            if (then == null || !then.header().uid().equals(object.header().uid())) {
                feed.commit(key, null);
                publish(key);
            }
        });
        earlier.forEach((key, object) -> {
            if (feed.find(key)
                    .filter(now -> now.revision() == object.revision())
                    .isEmpty()) {
                feed.apply(feed.head() + 1, key, object);
                publish(key);
            }
        });
        feed.skipTo(Era.start(feed.head()) + Era.SIZE);
        publish(ROLES.getFirst().key()); // stands for the row that begins the era
    }

    boolean isAvailable() {
        return available;
    }

    void makeAvailable(boolean on) {
        available = on;
    }

    MemoryFeed feed() {
        return feed;
    }

    List<StoredObject> all(String resource) {
        return feed.list(FeedFilter.of(resource)).objects();
    }

    /** Refuses what the role of a controller does not permit. */
    ObjectClient authorized(ObjectClient objects) {
        return components.check(objects, EventRecorder.NONE);
    }

    CopyParts parts() {
        return parts;
    }

    ObjectClient entities() {
        return entities;
    }

    /** The way on which the entities of Services take addresses and ports. */
    Link allocator() {
        return allocator;
    }
}
