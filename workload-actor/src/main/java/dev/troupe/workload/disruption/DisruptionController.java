package dev.troupe.workload.disruption;

import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of PodDisruptionBudgets: maintains their status. */
public final class DisruptionController implements Controller {
    private final Kinds kinds;

    public DisruptionController(Kinds kinds) {
        this.kinds = kinds;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new DisruptionBudgetReconciler(context, kinds));
    }
}
