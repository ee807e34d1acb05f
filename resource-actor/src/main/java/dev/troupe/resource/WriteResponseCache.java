package dev.troupe.resource;

import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the recent responses of a node's entities by request id, so that a retried write is not executed twice. A
 * request is retried if its response is late or lost, and other clients may have written meanwhile. All entities share
 * one cache of limited size, because each response contains a whole object.
 */
final class WriteResponseCache {
    private static final long MAX_BYTES = 16L * 1024 * 1024;

    /** What an entry needs in addition to its object's text. */
    private static final int ENTRY_BYTES = 400;

    private static final Duration KEPT = Duration.ofSeconds(30);

    private final Map<String, Executed> latest = new LinkedHashMap<>();
    private long bytes;

    private record Executed(WriteResponse answer, Instant at) {
        private long size() {
            return answer.object().heapBytes() + ENTRY_BYTES;
        }
    }

    synchronized void add(String id, WriteResponse answer, Instant now) {
        if (id.isEmpty()) {
            return;
        }
        Executed executed = new Executed(answer, now);
        latest.put(id, executed);
        bytes += executed.size();
        Iterator<Executed> oldest = latest.values().iterator();
        for (Executed next = oldest.next();
                bytes > MAX_BYTES || !next.at().plus(KEPT).isAfter(now);
                next = oldest.next()) {
            bytes -= next.size();
            oldest.remove();
        }
    }

    /** The request has its response, and none of its messages is still on its way. */
    synchronized void forget(String id) {
        Executed executed = latest.remove(id);
        if (executed != null) {
            bytes -= executed.size();
        }
    }

    private synchronized @Nullable WriteResponse answer(String id) {
        Executed known = latest.get(id);
        return known == null ? null : known.answer();
    }

    /**
     * The response to a request that was sent again, because the first response was lost; null for a new request.
     *
     * @param object as it is now; null if it does not exist
     */
    @Nullable
    WriteResponse answer(ObjectCommand.Write write, @Nullable StoredObject object) {
        if (write.id().isEmpty()) {
            return null;
        }
        WriteResponse known = answer(write.id());
        if (known != null) {
            return known;
        }
        // Another node may have created the object, before its shard moved here.
        return write.request() instanceof WriteRequest.Create
                        && object != null
                        && object.header().uid().equals(write.id())
                ? new WriteResponse(object, WriteResponse.Outcome.CREATED, List.of())
                : null;
    }
}
