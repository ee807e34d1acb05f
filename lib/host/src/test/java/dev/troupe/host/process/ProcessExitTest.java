package dev.troupe.host.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ProcessExitTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** A shell that was replaced by another program reads no exit codes. */
    @Test
    void whoseExitCodeNobodyAsksForHasEnded() throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 0 & exec sleep 1000").start();
        try {
            ProcessHandle child = firstChild(parent);
            assertThat(ProcessExit.await(child, TIMEOUT)).isTrue();
            assertThat(child.isAlive()).as("to ProcessHandle").isTrue();
            assertThat(ProcessExit.hasEnded(parent.toHandle())).isFalse();
            assertThat(ProcessExit.await(parent.toHandle(), Duration.ZERO)).isFalse();
        } finally {
            parent.destroyForcibly();
        }
        assertThat(ProcessExit.await(parent.toHandle(), TIMEOUT)).isTrue();
        parent.waitFor();
        assertThat(ProcessExit.hasEnded(parent.toHandle())).isTrue();
    }

    @Test
    void anInterruptedThreadDoesNotWait() {
        Thread.currentThread().interrupt();
        try {
            assertThat(ProcessExit.await(ProcessHandle.current(), TIMEOUT)).isFalse();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private static ProcessHandle firstChild(Process parent) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() < end) {
            var child = parent.children().findFirst();
            if (child.isPresent()) {
                return child.get();
            }
            Thread.onSpinWait();
        }
        throw new AssertionError("the shell has started nothing");
    }
}
