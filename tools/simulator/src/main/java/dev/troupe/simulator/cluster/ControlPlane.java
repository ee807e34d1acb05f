package dev.troupe.simulator.cluster;

import com.typesafe.config.Config;
import dev.troupe.api.ResourceKey;
import dev.troupe.controllermanager.SingletonSpec;
import dev.troupe.controllermanager.SingletonTable;
import dev.troupe.plan.copy.CopyParts;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.resource.quota.QuotaCharges;
import dev.troupe.resource.quota.QuotaLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/** Three control nodes, and the controllers that move between them. */
final class ControlPlane {
    private static final String QUOTAS = "resource-quota";
    private static final String NODES = "node-lifecycle";
    private static final Duration LONGEST_MOVE = Duration.ofSeconds(2);

    private final World world;
    private final Journal journal;
    private final EventRecorder events;
    private final List<ControlNode> nodes;
    private final Map<String, Place> places = new TreeMap<>();
    private QuotaCharges quotas;
    private double crashes;
    private boolean running;

    /** A controller that is to run, and its instances, of which the last is the newest. */
    private static final class Place {
        final String name;
        final Function<Controller.Context, Behavior<?>> behavior;
        final List<RunningController> instances = new ArrayList<>();

        /** The object of the controller; null for one that runs once in a cluster. */
        @Nullable
        StoredObject object;

        Place(String name, Function<Controller.Context, Behavior<?>> behavior) {
            this.name = name;
            this.behavior = behavior;
        }
    }

    ControlPlane(World world, Journal journal, Leases leases, EventRecorder events) {
        this.world = world;
        this.journal = journal;
        this.events = events;
        this.quotas = new QuotaCharges(world.system(), world);
        this.nodes = Stream.of("control-1", "control-2", "control-3")
                .map(name -> ControlNode.of(name, world, journal, () -> quotas))
                .toList();
        CopyParts parts = journal.parts();
        Config config = parts.config();
        SingletonTable.ofCopy(config, parts.kinds(), SingletonSpec.Scope.PLANS)
                .forEach(spec -> add(spec.name(), spec.behavior()));
        add(QUOTAS, context -> QuotaLedger.create(context, parts.kinds(), world::instant));
        add(NODES, leases::lifecycleController);
        SingletonTable.ofCopy(config, parts.kinds(), SingletonSpec.Scope.SIMULATOR)
                .forEach(spec -> add(spec.name(), spec.behavior()));
        parts.controllers()
                .apply(parts.kinds())
                .forEach((resource, controller) ->
                        journal.feed().follow(FeedFilter.of(resource), change -> changed(change, controller)));
    }

    /** Adds a controller that copies of a cluster do not run. Call it before the start. */
    void runAlso(String name, Function<Controller.Context, Behavior<?>> behavior) {
        add(name, behavior);
    }

    private Place add(String name, Function<Controller.Context, Behavior<?>> behavior) {
        return places.computeIfAbsent(name, _ -> new Place(name, behavior));
    }

    /** As the entity of the object does. */
    private void changed(Change change, Controller controller) {
        ResourceKey key = change.object().key();
        Place place = add(key.toString(), context -> controller.start(key, context));
        place.object = change.object();
        if (change.type() == Change.Type.DELETED) {
            end(place);
            places.remove(place.name);
        } else if (change.type() == Change.Type.ADDED && running) {
            start(place);
        } else {
            place.instances.forEach(instance -> instance.actor().tell(new Controller.SelfChanged(change.object())));
        }
    }

    private void start(Place place) {
        ControlNode node = world.oneOf(nodes, "place/" + place.name);
        RunningController instance =
                new RunningController(world, place.name, node, events, place.behavior, () -> wrote(place));
        place.instances.add(instance);
        if (place.object != null) {
            instance.actor().tell(new Controller.SelfChanged(place.object));
        } else if (place.name.equals(QUOTAS)) {
            quotas = new QuotaCharges(world.system(), world);
            quotas.connect(instance.actor());
        }
    }

    private void wrote(Place place) {
        if (place.instances.size() > 1) {
            world.reached(RarePath.TWO_INSTANCES_OF_A_CONTROLLER_WRITE);
        }
        if (crashes > 0 && world.random("crash/" + place.name).nextDouble() < crashes) {
            move(place);
        }
    }

    private void move(Place place) {
        world.trace(() -> "the controller " + place.name + " ends");
        end(place);
        world.after(world.upTo(LONGEST_MOVE, "place/" + place.name), () -> {
            if (running && place.instances.isEmpty() && place.equals(places.get(place.name))) {
                start(place);
            }
        });
    }

    private static void end(Place place) {
        place.instances.forEach(RunningController::end);
        place.instances.clear();
    }

    /** After this share of its writes, a controller ends, and starts again on some node. */
    void crashAfterWrites(double share) {
        crashes = share;
    }

    /** Starts a second instance of some controllers, and ends the first later. Leases allow only one to judge nodes. */
    void overlap(Duration time, RandomGenerator random) {
        for (Place place : places.values()) {
            if (random.nextBoolean() && place.instances.size() == 1 && !place.name.equals(NODES)) {
                RunningController former = place.instances.getFirst();
                start(place);
                world.trace(() -> "the controller " + place.name + " runs twice");
                world.after(time, () -> {
                    if (place.instances.remove(former)) {
                        former.end();
                    }
                });
            }
        }
    }

    /** Starts or stops all control nodes. */
    void run(boolean on) {
        running = on;
        journal.makeAvailable(on);
        for (Place place : places.values()) {
            end(place);
            if (on) {
                start(place);
            }
        }
    }

    boolean isRunning() {
        return running;
    }

    List<ControlNode> nodes() {
        return nodes;
    }
}
