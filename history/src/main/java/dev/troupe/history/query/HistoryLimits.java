package dev.troupe.history.query;

import dev.troupe.api.ApiException;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the requests to the past, and the memory of the objects that they have read. Unlike those of the present, these
 * objects are in memory only for them. Thread-safe.
 */
public final class HistoryLimits {
    private static final int MIB = 1 << 20;
    private static final int RETRY_AFTER_SECONDS = 1;

    private final int requestsAUser;
    private final int requestsOfAll;
    private final long bytesARequest;
    private final long bytesOfAll;
    private final String advice;
    private final Map<String, Integer> byUser = new HashMap<>();
    private int requests;
    private long bytes;

    /** @param advice what a user can do whose request needs too much memory */
    public HistoryLimits(int requestsAUser, int requestsOfAll, long bytesARequest, long bytesOfAll, String advice) {
        this.advice = advice;
        this.requestsAUser = requestsAUser;
        this.requestsOfAll = requestsOfAll;
        this.bytesARequest = bytesARequest;
        this.bytesOfAll = bytesOfAll;
    }

    /**
     * Counts a request until its share is closed.
     *
     * @throws ApiException 429
     */
    public synchronized Share enter(String user) {
        if (byUser.getOrDefault(user, 0) >= requestsAUser) {
            throw busy("a user can send only " + requestsAUser + " requests to the past at the same time");
        }
        if (requests >= requestsOfAll) {
            throw busy("the server answers only " + requestsOfAll + " requests to the past at the same time");
        }
        byUser.merge(user, 1, Integer::sum);
        requests++;
        return new Share(user);
    }

    private synchronized void take(Share share, long more) {
        if (share.closed) {
            throw ApiException.timeout("the request has ended while the past was read", 0);
        }
        if (share.taken + more > bytesARequest) {
            throw ApiException.tooLarge("the selected objects have more than " + bytesARequest / MIB
                    + " MiB, the limit for one request to the past; " + advice);
        }
        if (bytes + more > bytesOfAll) {
            throw busy("other requests use the " + bytesOfAll / MIB + " MiB that objects of the past may have");
        }
        share.taken += more;
        bytes += more;
    }

    private synchronized void close(Share share) {
        if (!share.closed) {
            share.closed = true;
            bytes -= share.taken;
            requests--;
            byUser.computeIfPresent(share.user, (_, count) -> count == 1 ? null : count - 1);
        }
    }

    private static ApiException busy(String why) {
        return ApiException.tooManyRequests(why, RETRY_AFTER_SECONDS);
    }

    /** What one request uses. */
    public final class Share {
        private final String user;
        private long taken;
        private boolean closed;

        private Share(String user) {
            this.user = user;
        }

        /** @throws ApiException 413 if the request needs too much, 429 if all together do */
        public void take(long more) {
            HistoryLimits.this.take(this, more);
        }

        public void close() {
            HistoryLimits.this.close(this);
        }
    }
}
