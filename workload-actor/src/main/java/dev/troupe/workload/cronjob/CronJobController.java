package dev.troupe.workload.cronjob;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of CronJobs. */
public final class CronJobController implements Controller {

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new CronJobReconciler(context));
    }
}
