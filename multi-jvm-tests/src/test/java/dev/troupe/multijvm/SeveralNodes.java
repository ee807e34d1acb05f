package dev.troupe.multijvm;

import static org.awaitility.Awaitility.await;

import dev.troupe.api.Conditions;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** Common functions for tests of clusters with several nodes. */
public final class SeveralNodes {
    /** Longer than a cluster needs to recover. */
    public static final Duration TIMEOUT = Duration.ofSeconds(90);

    private SeveralNodes() {}

    /** Waits until the condition holds; failed requests are ignored. */
    public static void awaitTrue(String what, Callable<Boolean> condition) {
        PollPace pace = new PollPace();
        waiting(what, pace).until(pace.of(condition));
    }

    /** Waits until there is a value; failed requests are ignored. */
    public static <T> T awaitValue(String what, Callable<@Nullable T> value) {
        PollPace pace = new PollPace();
        return waiting(what, pace).until(pace.of(value), Objects::nonNull);
    }

    private static ConditionFactory waiting(String what, PollPace pace) {
        return await(what)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(pace)
                .ignoreExceptions();
    }

    public static boolean isReady(Api api, String node) {
        return Conditions.isTrue(api.get("/api/v1/nodes/" + node).json(), "Ready");
    }
}
