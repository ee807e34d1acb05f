package dev.troupe.api.quantity;

import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Adds up what the containers of a pod need: all containers together, or an init container with the sidecars that start
 * before it, if that is more.
 *
 * @param none the amount of a pod without containers
 * @param add the sum of two amounts
 * @param max the larger of two amounts, of each resource
 * @param <A> an amount, or the amounts of several resources
 */
public record ContainerSum<A>(A none, BinaryOperator<A> add, BinaryOperator<A> max) {

    /** @param sidecar whether the init container keeps running */
    public record Init<A>(boolean sidecar, A amount) {}

    /** @param inits the init containers in their order */
    public A of(List<A> containers, List<Init<A>> inits) {
        A sidecars = none;
        A starting = none;
        for (Init<A> init : inits) {
            A together = add.apply(sidecars, init.amount());
            starting = max.apply(starting, together);
            sidecars = init.sidecar() ? together : sidecars;
        }
        A running = containers.stream().reduce(sidecars, add);
        return max.apply(running, starting);
    }
}
