package dev.troupe.multijvm;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Conditions;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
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

    /** Reads as a client does that tries again while nodes fail over. */
    public static JsonNode read(Api api, String path) {
        return awaitValue("an answer for " + path, () -> {
            Api.Answer answer = api.get(path);
            return answer.code() == 200 ? answer.json() : null;
        });
    }

    /** Reads the resourceVersion of an object or a list in the same way. */
    public static long revision(Api api, String path) {
        return read(api, path).at("/metadata/resourceVersion").asLong();
    }

    /** Creates an object in the same way; an attempt without an answer may have stored it. */
    public static void create(Api api, String collection, String object) {
        awaitTrue(
                "the creation of " + object,
                () -> Set.of(201, 409).contains(api.post(collection, object).code()));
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
