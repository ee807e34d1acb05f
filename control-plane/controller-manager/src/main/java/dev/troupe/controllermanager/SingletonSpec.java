package dev.troupe.controllermanager;

import dev.troupe.protocol.controller.Controller;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A controller that runs once in a cluster.
 *
 * @param name the name of the controller, and of its check in {@code /readyz}
 * @param enabled whether the settings of this node enable it
 */
public record SingletonSpec(
        String name, Scope scope, boolean enabled, Function<Controller.Context, Behavior<?>> behavior) {
    /** Where it runs, besides a real cluster. */
    public enum Scope {
        /** It acts on workloads, so {@code troupe plan} would be wrong without it. The simulator runs it too. */
        PLANS,
        SIMULATOR,
        /** It needs a node's keys, or changes nothing that a copy looks at. */
        CLUSTER_ONLY
    }

    SingletonSpec onlyIf(boolean condition) {
        return new SingletonSpec(name, scope, condition, behavior);
    }
}
