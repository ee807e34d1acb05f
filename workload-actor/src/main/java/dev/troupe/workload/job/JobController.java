package dev.troupe.workload.job;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.Turns;
import dev.troupe.protocol.controller.Controller;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of Jobs. */
public final class JobController implements Controller {
    private final Turns turns = new Turns();
    private final Supplier<RandomGenerator> randoms;

    /** Creates a controller with random pod names. */
    public JobController() {
        this(() -> RandomGenerator.of("L64X128MixRandom"));
    }

    /** @param randoms provides each Job's random source for pod names */
    public JobController(Supplier<RandomGenerator> randoms) {
        this.randoms = randoms;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new JobReconciler(context, randoms.get()), turns);
    }
}
