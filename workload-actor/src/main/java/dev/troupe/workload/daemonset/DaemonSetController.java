package dev.troupe.workload.daemonset;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.Turns;
import dev.troupe.protocol.controller.Controller;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of DaemonSets: runs a pod on each node that fits. */
public final class DaemonSetController implements Controller {
    private final Turns turns = new Turns();
    private final Supplier<RandomGenerator> randoms;

    /** Creates a controller with random pod names. */
    public DaemonSetController() {
        this(() -> RandomGenerator.of("L64X128MixRandom"));
    }

    /**
     * @param randoms provides each DaemonSet's random source for pod names
     */
    public DaemonSetController(Supplier<RandomGenerator> randoms) {
        this.randoms = randoms;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new DaemonSetReconciler(context, randoms.get()), turns);
    }
}
