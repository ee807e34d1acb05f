package dev.troupe.protocol.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.protocol.object.UserInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Makes a change in a simulated copy of the cluster, and reports what follows. It never writes to the cluster. */
public interface Planner {
    /** The name of the threads that simulate. What controllers log there has not happened. */
    String THREAD = "troupe-plan";

    /** The size of the largest request. */
    int MAX_REQUEST_BYTES = 8 * 1024 * 1024;

    /** The planner of an API server without controllers, which refuses every request. */
    Planner NONE = (_, _) -> CompletableFuture.failedFuture(ApiException.noSuchPath());

    /**
     * Returns at once.
     *
     * @param request JSON, as {@code docs/history/plan.md} describes it
     * @return the report, which names only what the caller may read; fails with 403 if the caller may not make the change,
     *     and with 429 while other plans are made
     */
    CompletionStage<ObjectNode> plan(byte[] request, UserInfo caller);
}
