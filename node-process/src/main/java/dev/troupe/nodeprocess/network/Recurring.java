package dev.troupe.nodeprocess.network;

import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/** Repeats a task that blocks, from now until the node stops. One run ends before the next begins. */
final class Recurring {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(Recurring.class), "overlay");

    private Recurring() {}

    @FunctionalInterface
    interface Task {
        void run() throws IOException;
    }

    /** @param action what it does to the node, for the log, such as {@code check the ports of} */
    static void start(NetworkContext context, Duration interval, String action, Task task) {
        AtomicBoolean busy = new AtomicBoolean();
        Runnable once = () -> {
            try {
                task.run();
            } catch (IOException | RuntimeException e) {
                FAILURES.warn(action, "node " + context.node().name(), e);
            } finally {
                busy.set(false);
            }
        };
        Runnable unlessBusy = () -> {
            if (!busy.getAndSet(true)) {
                context.blocking().execute(once);
            }
        };
        context.system()
                .scheduler()
                .scheduleWithFixedDelay(
                        Duration.ZERO, interval, unlessBusy, context.system().executionContext());
    }
}
