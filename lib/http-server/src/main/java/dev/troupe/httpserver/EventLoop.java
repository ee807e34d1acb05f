package dev.troupe.httpserver;

import io.vertx.core.Context;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The event loop of a connection, for use by other threads. */
public final class EventLoop {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

    private EventLoop() {}

    /**
     * Runs {@code action} on the connection's event loop. Does nothing if the server has stopped and its event loops
     * have ended: then the connection is closed, and callers must not fail because of that.
     */
    public static void run(Context context, Runnable action) {
        try {
            context.runOnContext(ignored -> action.run());
        } catch (RejectedExecutionException stopped) {
            LOG.debug("dropped an action for a connection, because its server has stopped", stopped);
        }
    }
}
