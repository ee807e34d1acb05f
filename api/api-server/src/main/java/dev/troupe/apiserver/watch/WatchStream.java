package dev.troupe.apiserver.watch;

import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.apiserver.render.ResponseSerializer;
import dev.troupe.httpserver.Body;
import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.LargeWork;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The watch of one client: writes the events in its queue, at most once per event-loop iteration. While
 * the connection's buffer is full, events stay in the queue. If the queue overflows, the watch is closed, and the
 * client resumes from the last revision that it received. All methods except {@link #subscribe} run on the event loop.
 * A large event is encoded on another thread, and the later ones wait for it.
 */
final class WatchStream {
    private static final int MILLIS = 1000;
    /** The time limit for the last bookmark. */
    private static final int FAREWELL_MILLIS = 1000;

    private final RequestContext requestContext;
    private final Context context;
    private final WatchTransport transport;
    private final ResponseSerializer serializer;
    private final WatchFormat format;
    private final boolean bookmarks;
    private final WatchQueue queue;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile ChangeFeed.@Nullable Subscription subscription;
    private volatile boolean closed;
    private boolean firstEvent = true;
    private boolean catchUpBookmark = true;
    private boolean encodingLarge;
    private boolean ending;
    private boolean finished;
    private long bookmarkTimer = -1;
    private long endTimer = -1;

    /** @param bookmarks whether the client wants them */
    WatchStream(
            RequestContext requestContext,
            ResponseSerializer serializer,
            WatchFormat format,
            WatchTransport transport,
            boolean bookmarks,
            WatchSettings settings) {
        this.requestContext = requestContext;
        this.context = requestContext.context();
        this.transport = transport;
        this.serializer = serializer;
        this.format = format;
        this.bookmarks = bookmarks;
        this.queue = new WatchQueue(settings.queueEvents(), this::wake);
    }

    /** Starts the timers. */
    void open(long timeoutSeconds, WatchSettings settings) {
        // Sending the existing objects counts as a request, but a slow client must not occupy the place for long.
        requestContext.turn().answer(Body.of(new byte[0]), requestContext.turn()::over);
        requestContext.turn().answered(); // the client's speed determines the server's
        Vertx vertx = context.owner();
        endTimer = vertx.setTimer(timeoutSeconds * MILLIS, timer -> farewell());
        if (bookmarks) {
            bookmarkTimer = vertx.setPeriodic(settings.bookmarkSeconds() * (long) MILLIS, timer -> requestBookmark());
        }
        transport.listen(this::drain, this::close);
    }

    /**
     * Starts the stream of changes; may run on any thread.
     *
     * @param through what changes pass before they are queued
     */
    void subscribe(
            ChangeFeed feed, FeedFilter filter, long fromRevision, UnaryOperator<ChangeFeed.Subscriber> through) {
        try {
            ChangeFeed.Subscription made = feed.subscribe(filter, fromRevision, through.apply(queue));
            subscription = made;
            made.requestBookmark();
            if (closed) {
                made.close();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    /** Sends the client the reason for the end of the watch in an ERROR event; may run on any thread. */
    void fail(Throwable failure) {
        ApiException refusal = requestContext.refusal(failure);
        EventLoop.run(context, () -> {
            if (!closed) {
                transport.add("ERROR", format.encode(Json.write(refusal.toStatus())));
                end();
            }
        });
    }

    /** Ends the watch because too many events wait; may run on any thread. */
    void cut() {
        EventLoop.run(context, this::end);
    }

    private void wake() {
        if (scheduled.compareAndSet(false, true)) {
            EventLoop.run(context, () -> {
                scheduled.set(false);
                drain();
            });
        }
    }

    private void drain() {
        if (closed) {
            return;
        }
        if (queue.overflowed()) {
            end();
            return;
        }
        try {
            WatchQueue.Item item;
            while (!closed && !finished && !encodingLarge && !transport.isFull() && (item = queue.poll()) != null) {
                append(item);
            }
            if (finished) {
                end();
            } else if (!closed) {
                transport.flush();
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void append(WatchQueue.Item item) {
        switch (item) {
            case WatchQueue.Item.Event(Change change) -> appendEvent(change);
            case WatchQueue.Item.Bookmark bookmark -> appendBookmark(bookmark);
        }
    }

    private void appendEvent(Change change) {
        boolean isFirst = firstEvent;
        firstEvent = false;
        Supplier<byte[]> encoded = () -> format.encode(serializer.event(change.object(), isFirst));
        if (!change.object().isLarge()) {
            transport.add(change.type().name(), encoded.get());
            return;
        }
        encodingLarge = true;
        CompletableFuture.supplyAsync(
                        encoded, LargeWork.EVENTS.forBytes(change.object().body().length))
                .thenAccept(object -> EventLoop.run(context, () -> appendLarge(change, object)))
                .exceptionally(failure -> {
                    fail(failure);
                    return null;
                });
    }

    private void appendLarge(Change change, byte[] object) {
        encodingLarge = false;
        if (!closed) {
            transport.add(change.type().name(), object);
            drain();
        }
    }

    private void appendBookmark(WatchQueue.Item.Bookmark bookmark) {
        boolean internal = false;
        if (bookmark.initialEventsEnd()) {
            internal = !requestContext.query().flag("sendInitialEvents");
        } else if (catchUpBookmark) {
            catchUpBookmark = false;
            internal = true;
            requestContext.turn().over();
        }
        if (bookmarks && !internal) {
            transport.add(
                    "BOOKMARK", format.encode(serializer.bookmark(bookmark.revision(), bookmark.initialEventsEnd())));
        }
        finished = ending && !internal;
    }

    private void requestBookmark() {
        ChangeFeed.Subscription current = subscription;
        if (current != null) {
            current.requestBookmark();
        }
    }

    /**
     * The timeout has passed: sends a last bookmark, so that the client can resume from the latest revision, and closes
     * the watch.
     */
    private void farewell() {
        ending = true;
        if (bookmarks && subscription != null) {
            requestBookmark();
            endTimer = context.owner().setTimer(FAREWELL_MILLIS, late -> end());
        } else {
            end();
        }
    }

    private void end() {
        if (!closed) {
            close();
            transport.end();
        }
    }

    private void close() {
        closed = true;
        requestContext.turn().over();
        ChangeFeed.Subscription current = subscription;
        if (current != null) {
            current.close();
        }
        context.owner().cancelTimer(endTimer);
        context.owner().cancelTimer(bookmarkTimer);
    }
}
