package dev.troupe.workload.replicaset;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.controller.Turns;
import dev.troupe.protocol.controller.Controller;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of ReplicationControllers: maintains the desired number of pods, as that of ReplicaSets does. */
public final class ReplicationManager implements Controller {
    private final Turns turns = new Turns();
    private final Supplier<RandomGenerator> randoms;

    /** Creates a controller with random pod names. */
    public ReplicationManager() {
        this(() -> RandomGenerator.of("L64X128MixRandom"));
    }

    /**
     * @param randoms provides each ReplicationController's random source for pod names
     */
    public ReplicationManager(Supplier<RandomGenerator> randoms) {
        this.randoms = randoms;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(
                key,
                context,
                new ReplicaSetReconciler(context, ReplicatedKind.REPLICATION_CONTROLLER, randoms.get()),
                turns);
    }
}
