package dev.troupe.apiserver.flowcontrol;

import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import io.vertx.core.Vertx;

/** A paused request that waits for seats. All methods except {@link #seated} run on its event loop. */
final class WaitingExchange {
    private final RequestContext exchange;
    private final Runnable next;
    private long timer;
    private long since;

    /** @param next handles the request when it has its seats */
    WaitingExchange(RequestContext exchange, Runnable next) {
        this.exchange = exchange;
        this.next = next;
    }

    /**
     * @param late ends the wait
     * @param mostMillis how long it may last
     */
    void begin(Runnable late, long mostMillis) {
        since = System.nanoTime();
        exchange.request().pause();
        timer = vertx().setTimer(Math.max(1, mostMillis), timer -> late.run());
        exchange.request().response().closeHandler(gone -> late.run());
    }

    private Vertx vertx() {
        return exchange.context().owner();
    }

    /** The request has its seats; may be called on any thread. */
    void seated() {
        EventLoop.run(exchange.context(), () -> {
            end();
            try {
                next.run();
            } catch (RuntimeException e) {
                exchange.fail(e);
            }
        });
    }

    /** The request does not wait any more. */
    void end() {
        exchange.queued(System.nanoTime() - since);
        vertx().cancelTimer(timer);
        exchange.request().response().closeHandler(null);
        exchange.request().resume();
    }
}
