package dev.troupe.node.adapter;

import dev.troupe.protocol.node.StreamCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Tells the attached clients of a container whether containerd has passed on its last output in time. */
final class HeldContainer implements StreamCheck {
    /** The shim closes the pipes of a container two seconds after its end, also if they still have output. */
    static final Duration OUTPUT_LIMIT = Duration.ofMillis(1500);

    private static final String LOSS =
            "the container has ended while an attached client was behind, so the container runtime"
                    + " may have dropped its last output. Use exec for data that is read slowly";

    private enum State {
        RUNNING,
        EXITED,
        OUTPUT_COMPLETE
    }

    private final LongSupplier nanoTime;
    private State state = State.RUNNING;
    private long exitNanos;

    HeldContainer(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void exited() {
        state = State.EXITED;
        exitNanos = nanoTime.getAsLong();
    }

    synchronized void outputEnded() {
        if (!isLate()) {
            state = State.OUTPUT_COMPLETE;
        }
    }

    synchronized boolean isLate() {
        return state == State.EXITED && nanoTime.getAsLong() - exitNanos > OUTPUT_LIMIT.toNanos();
    }

    @Override
    public Optional<String> loss() {
        return isLate() ? Optional.of(LOSS) : Optional.empty();
    }
}
