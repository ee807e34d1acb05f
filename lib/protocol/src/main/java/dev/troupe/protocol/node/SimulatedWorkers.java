package dev.troupe.protocol.node;

import dev.troupe.api.ApiException;

/** The workers that a control node simulates in its own process, for a cluster without root. */
@FunctionalInterface
public interface SimulatedWorkers {
    /** The API takes a POST without a body at this path, followed by {@code NAME/ACTION}. */
    String PATH = "/troupe/simulated-workers/";

    /** The value for a control node without simulated workers, which refuses every action. */
    SimulatedWorkers NONE = (_, _) -> {
        throw ApiException.noSuchPath();
    };

    /**
     * Blocks until the action has been done. The control plane notices it later.
     *
     * @throws ApiException if there is no such worker, or its state does not allow the action
     */
    void perform(String node, WorkerAction action);

    static String path(String node, WorkerAction action) {
        return PATH + node + '/' + action.text();
    }
}
