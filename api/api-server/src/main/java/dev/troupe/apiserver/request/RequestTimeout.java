package dev.troupe.apiserver.request;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import java.time.Duration;

/** The {@code timeout} of a request: the time limit of the response, in Go's format for durations ({@code 1m30s}). */
public final class RequestTimeout {
    /** The time limit of requests that have no shorter one. */
    private static final Duration LONGEST = Duration.ofSeconds(60);

    private RequestTimeout() {}

    /** @throws ApiException 400 for an invalid duration; requests without a time limit are not checked */
    public static void check(RequestInfo info, Query query) {
        if (!info.mayLast()) {
            of(query);
        }
    }

    /** How long the request may wait for its turn: a quarter of its time limit. */
    public static Duration maxWait(RequestInfo info, Query query) {
        Duration desired = info.mayLast() ? Duration.ZERO : of(query);
        return (desired.isPositive() && desired.compareTo(LONGEST) < 0 ? desired : LONGEST).dividedBy(4);
    }

    /**
     * The duration in the request, zero for none.
     *
     * @throws ApiException 400 in Go's wording
     */
    static Duration of(Query query) {
        String text = query.text("timeout");
        if (text.isEmpty()) {
            return Duration.ZERO;
        }
        try {
            return GoDuration.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw ApiException.badRequest("invalid timeout specified in the request URL - " + Failures.text(invalid));
        }
    }
}
