package dev.troupe.resource.namespace;

import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import org.apache.pekko.actor.typed.Behavior;

/** Creates the {@code default} service account of each namespace, and deletes the namespace's content with it. */
public final class NamespaceController implements Controller {
    private final Kinds kinds;

    public NamespaceController(Kinds kinds) {
        this.kinds = kinds;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new NamespaceReconciler(key, context, kinds));
    }
}
