package dev.troupe.apiserver.flowcontrol;

import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import io.vertx.core.Vertx;

/** A paused request that waits for seats. All methods except {@link #seated} run on its event loop. */
final class WaitingExchange {
    private final RequestContext requestContext;
    private final Runnable next;
    private long timer;
    private long since;

    /** @param next handles the request when it has its seats */
    WaitingExchange(RequestContext requestContext, Runnable next) {
        this.requestContext = requestContext;
        this.next = next;
    }

    /**
     * @param late ends the wait
     * @param timeoutMillis how long the wait may last
     */
    void begin(Runnable late, long timeoutMillis) {
        since = System.nanoTime();
        requestContext.request().pause();
        timer = vertx().setTimer(Math.max(1, timeoutMillis), timer -> late.run());
        requestContext.request().response().closeHandler(gone -> late.run());
    }

    private Vertx vertx() {
        return requestContext.context().owner();
    }

    /** The request has its seats; may be called on any thread. */
    void seated() {
        EventLoop.run(requestContext.context(), () -> {
            end();
            try {
                next.run();
            } catch (RuntimeException e) {
                requestContext.fail(e);
            }
        });
    }

    /** The request does not wait any more. */
    void end() {
        requestContext.queued(System.nanoTime() - since);
        vertx().cancelTimer(timer);
        requestContext.request().response().closeHandler(null);
        requestContext.request().resume();
    }
}
