package dev.troupe.workload.autoscaling;

import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.metrics.MetricAdapters;
import dev.troupe.protocol.metrics.ResourceMetrics;
import org.apache.pekko.actor.typed.Behavior;

/** The controller of HorizontalPodAutoscalers. */
public final class AutoscalerController implements Controller {
    private final Kinds kinds;
    private final ResourceMetrics metrics;
    private final MetricAdapters adapters;

    public AutoscalerController(Kinds kinds, ResourceMetrics metrics, MetricAdapters adapters) {
        this.kinds = kinds;
        this.metrics = metrics;
        this.adapters = adapters;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new AutoscalerReconciler(context, kinds, metrics, adapters));
    }
}
