package dev.troupe.testkit;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Sets Awaitility's timeout to one minute in all tests. They check whether something happens; its duration depends on
 * the load of the machine. Tests poll often, because Awaitility's pauses of 100 ms are longer than most waits.
 */
public final class AwaitilityTimeout implements BeforeAllCallback {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(TIMEOUT);
        Awaitility.setDefaultPollInterval(POLL_INTERVAL);
    }
}
