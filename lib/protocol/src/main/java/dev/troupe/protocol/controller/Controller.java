package dev.troupe.protocol.controller;

import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The controller of one object: a child of the object's entity, started when the object exists, and stopped when it is
 * deleted or the entity moves. It compares desired with observed state, and writes through the {@link ObjectClient},
 * also its own object's status. It keeps only state that it can observe again.
 */
public interface Controller {

    /** Creates the controller of one object. */
    Behavior<SelfChanged> start(ResourceKey key, Context context);

    /** Sent by the entity at the start and after every committed change of the object. */
    record SelfChanged(StoredObject object) {}

    /**
     * The dependencies of a controller.
     *
     * @param randoms each call gives a source of random names and choices, for one thread
     */
    record Context(
            ObjectClient objects,
            ChangeFeed feed,
            EventRecorder events,
            InstantSource clock,
            Supplier<RandomGenerator> randoms) {
        public Context(ObjectClient objects, ChangeFeed feed, EventRecorder events, InstantSource clock) {
            this(objects, feed, events, clock, SplittableRandom::new);
        }

        /** Returns the same context with random numbers that a simulation or a test can repeat. */
        public Context drawingFrom(RandomGenerator random) {
            return new Context(objects, feed, events, clock, () -> random);
        }
    }
}
