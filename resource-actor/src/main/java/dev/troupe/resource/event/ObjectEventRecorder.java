package dev.troupe.resource.event;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.controller.ObjectWriter;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.resource.event.EventObjects.EventText;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.LoggerFactory;

/**
 * Records events as objects. If the same event about the same object occurs again within an hour, its count is
 * increased, by one write at a time. An object gets 25 different events with the same reason at once, and then one in 10 seconds. Further ones
 * are dropped. While the API is unavailable, a write is repeated for two minutes, as in Kubernetes.
 */
public final class ObjectEventRecorder implements EventRecorder {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(ObjectEventRecorder.class), "event-recorder");
    private static final UserInfo CALLER = UserInfo.controller("event-recorder");
    private static final int REMEMBERED = 4096;
    private static final int AT_ONCE = 25;
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final int ATTEMPTS = 60;
    private static final int MAX_WAITING = 1000;
    private static final Executor IN_TWO_SECONDS = CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS);

    private final ObjectClient objects;
    private final Executor later;
    private final Semaphore waiting = new Semaphore(MAX_WAITING);
    private final InstantSource clock;
    private final String host;
    private final AtomicLong lastNanos = new AtomicLong();
    private final Map<Sameness, Occurrence> recent = new Recent<>();

    /**
     * The rate limit of each series: every event adds an interval to its time, and events are dropped while that is too
     * far ahead. Guarded by the same lock as the field above.
     */
    private final Map<Series, Instant> busyUntil = new Recent<>();

    private static final class Recent<K, V> extends LinkedHashMap<K, V> {
        private static final long serialVersionUID = 1L;

        Recent() {
            super(64, 0.75f, true);
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
            return size() > REMEMBERED;
        }
    }

    private record Series(String uid, String fieldPath, String reason) {}

    /** The fields in which repeated events are equal. */
    private record Sameness(
            String uid, String fieldPath, String type, String reason, String message, String component) {
        EventText text() {
            return new EventText(fieldPath, type, reason, message, component);
        }
    }

    /** One Event object. Guarded by the lock of {@link #recent}. */
    private static final class Occurrence {
        private final ResourceKey key;
        private final ResourceKey regarding;
        private final Sameness same;
        private long count = 1;
        private Instant last;

        /** The count in the write that is under way; 0 if there is none. */
        private long writing = 1;

        Occurrence(ResourceKey key, ResourceKey regarding, Sameness same, Instant now) {
            this.key = key;
            this.regarding = regarding;
            this.same = same;
            this.last = now;
        }
    }

    /** @param host the node's name, for {@code source.host} */
    public ObjectEventRecorder(ObjectClient objects, InstantSource clock, String host) {
        this(objects, clock, host, IN_TWO_SECONDS);
    }

    ObjectEventRecorder(ObjectClient objects, InstantSource clock, String host, Executor later) {
        this.objects = objects;
        this.later = later;
        this.clock = clock;
        this.host = host;
    }

    @Override
    public void record(
            StoredObject regarding, String fieldPath, String type, String reason, String message, String component) {
        Instant now = clock.instant();
        Sameness same = new Sameness(regarding.header().uid(), fieldPath, type, reason, message, component);
        Occurrence event;
        WriteRequest request;
        synchronized (recent) {
            event = recent.get(same);
            if (event != null && event.last.plus(EventExpiry.TIME_TO_LIVE).isAfter(now)) {
                event.count++;
                event.last = now;
                if (event.writing > 0) {
                    return;
                }
                request = again(event);
            } else if (!admit(new Series(same.uid(), fieldPath, reason), now)) {
                return;
            } else {
                String name = regarding.key().name() + '.' + Long.toHexString(uniqueNanos(now));
                ResourceKey key = new ResourceKey(Resources.EVENTS, EventObjects.namespaceFor(regarding), name);
                event = new Occurrence(key, regarding.key(), same, now);
                request = new WriteRequest.Create(
                        key, EventObjects.first(regarding, same.text(), name, host, now), options(now));
                recent.put(same, event);
            }
        }
        write(request, event, 1);
    }

    private WriteRequest again(Occurrence event) {
        event.writing = event.count;
        byte[] patch = Json.write(EventObjects.again(event.count, event.same.text(), event.last));
        return new WriteRequest.Patch(event.key, "", PatchType.MERGE, patch, options(clock.instant()));
    }

    private void write(WriteRequest request, Occurrence event, int attempt) {
        objects.write(request).whenComplete((_, failure) -> {
            // A create whose answer was lost meets its own Event when it is repeated.
            if (failure == null || ObjectWriter.refusal(failure).reason().equals("AlreadyExists")) {
                written(event);
            } else {
                failed(request, event, attempt, failure);
            }
        });
    }

    /** One further write has all the repeats that have occurred meanwhile. */
    private void written(Occurrence event) {
        WriteRequest next;
        synchronized (recent) {
            if (event.writing == event.count) {
                event.writing = 0;
                return;
            }
            next = again(event);
        }
        write(next, event, 1);
    }

    private void failed(WriteRequest request, Occurrence event, int attempt, Throwable failure) {
        boolean isUnavailable = ObjectWriter.refusal(failure).code() == HttpURLConnection.HTTP_UNAVAILABLE;
        if (isUnavailable && attempt < ATTEMPTS && waiting.tryAcquire()) {
            later.execute(() -> {
                waiting.release();
                write(request.with(options(clock.instant())), event, attempt + 1);
            });
            return;
        }
        if (!ObjectWriter.isExpected(failure)) {
            FAILURES.warn("record an event of", event.regarding, failure);
        }
        synchronized (recent) {
            recent.remove(event.same, event);
        }
    }

    private boolean admit(Series series, Instant now) {
        Instant busy = busyUntil.getOrDefault(series, now);
        Instant next = (busy.isAfter(now) ? busy : now).plus(INTERVAL);
        if (next.isAfter(now.plus(INTERVAL.multipliedBy(AT_ONCE)))) {
            return false;
        }
        busyUntil.put(series, next);
        return true;
    }

    private long uniqueNanos(Instant now) {
        long nanos = now.getEpochSecond() * 1_000_000_000L + now.getNano();
        return lastNanos.updateAndGet(last -> Math.max(last + 1, nanos));
    }

    private static WriteOptions options(Instant now) {
        return WriteOptions.internal(CALLER, "event-recorder", now);
    }
}
