package dev.troupe.controller;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.WorkLimit;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Runs the work for objects under the {@link WorkLimit}. An object that has exceeded it fails at once until it changes, or
 * for five minutes, because each of its retries would take a second from the other objects. For one thread.
 */
public final class LimitedWork {
    private static final Duration PAUSE = Duration.ofMinutes(5);

    private final ChangeFeed feed;
    private final InstantSource clock;
    private final Map<ResourceKey, Overrun> overruns = new HashMap<>();

    private record Overrun(long revision, Instant until, WorkLimit.Exceeded failure) {}

    public LimitedWork(ChangeFeed feed, InstantSource clock) {
        this.feed = feed;
        this.clock = clock;
    }

    /** See {@link WorkLimit#call}. */
    public <T> T call(ResourceKey key, Supplier<T> work) {
        if (!overruns.isEmpty()) {
            Instant now = clock.instant();
            overruns.values().removeIf(overrun -> !overrun.until().isAfter(now));
        }
        if (overruns.get(key) instanceof Overrun last && last.revision() == revisionOf(key)) {
            throw last.failure();
        }
        try {
            return WorkLimit.call(work);
        } catch (WorkLimit.Exceeded e) {
            overruns.put(key, new Overrun(revisionOf(key), clock.instant().plus(PAUSE), e));
            throw e;
        }
    }

    /** Works like {@link #call}, without a result. */
    public void run(ResourceKey key, Runnable work) {
        call(key, () -> {
            work.run();
            return true;
        });
    }

    private long revisionOf(ResourceKey key) {
        return feed.find(key).map(StoredObject::revision).orElse(0L);
    }
}
