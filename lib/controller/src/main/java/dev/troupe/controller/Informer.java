package dev.troupe.controller;

import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.time.BackOff;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.LoggerFactory;

/**
 * Follows resources for an actor: sends all existing objects, then a message that these are complete, then changes. It
 * starts when this node's view has reached the committed head, because an actor with an older view would undo later
 * changes. Thread-safe.
 */
public final class Informer implements AutoCloseable {
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(Informer.class), "informer");

    private final ChangeFeed feed;
    private final Consumer<Event> events;
    private Map<String, Telling> followed = new LinkedHashMap<>();
    private final Map<Integer, ChangeFeed.Subscription> subscriptions = new TreeMap<>();
    private int nextNumber;
    private int failures;
    private boolean caughtUp;
    private boolean closed;

    /** Events of one filter, in revision order. */
    public sealed interface Event {
        /** The number that {@link Informer#follow} gave the filter. */
        int filter();

        /** All matching changes up to this revision have been sent. */
        long revision();

        /** An object that existed at the start, or a change. */
        record Changed(int filter, Change change) implements Event {
            @Override
            public long revision() {
                return change.revision();
            }
        }

        /** All objects that existed at the start have been sent. */
        record Synced(int filter, long revision) implements Event {}

        /** The response to {@link Informer#requestBookmarks}. */
        record Bookmark(int filter, long revision) implements Event {}
    }

    private Informer(ChangeFeed feed, Consumer<Event> events) {
        this.feed = feed;
        this.events = events;
    }

    /**
     * Creates an informer without filters.
     *
     * @param events called on the feed's thread; must not block
     */
    static Informer create(ChangeFeed feed, Consumer<Event> events) {
        Informer informer = new Informer(feed, events);
        informer.catchUp();
        return informer;
    }

    /**
     * Follows the objects that match the filters for an actor, in order.
     *
     * @param changed converts a change to a message
     * @param complete sent once, after all existing objects
     */
    static <M> Informer begin(
            ChangeFeed feed, List<FeedFilter> filters, ActorRef<M> actor, Function<Change, M> changed, M complete) {
        AtomicInteger incomplete = new AtomicInteger(filters.size());
        Informer informer = create(feed, event -> {
            switch (event) {
                case Event.Changed(int filter, Change change) -> actor.tell(changed.apply(change));
                case Event.Synced synced -> {
                    if (incomplete.decrementAndGet() == 0) {
                        actor.tell(complete);
                    }
                }
                case Event.Bookmark bookmark -> {}
            }
        });
        informer.follow(filters);
        return informer;
    }

    private void catchUp() {
        feed.catchUp().whenComplete((head, failure) -> {
            if (failure == null) {
                caughtUp();
            } else {
                retry(failure);
            }
        });
    }

    private synchronized void retry(Throwable failure) {
        if (!closed) {
            FAILURES.warn("catch up with", "the change feed", failure);
            long pause = BackOff.DEFAULT.after(++failures).toMillis();
            CompletableFuture.delayedExecutor(pause, TimeUnit.MILLISECONDS).execute(this::catchUp);
        }
    }

    private synchronized void caughtUp() {
        caughtUp = true;
        subscribe();
    }

    /**
     * Follows only these filters from now on, and returns their numbers. Predicates cannot be compared, so a filter is known by its
     * resource, and by its place among the filters of that resource.
     */
    synchronized Set<Integer> follow(List<FeedFilter> wanted) {
        Map<String, Telling> before = followed;
        followed = new LinkedHashMap<>();
        for (FeedFilter filter : wanted) {
            String name = filter.resource();
            while (followed.containsKey(name)) {
                name += '+';
            }
            Telling known = before.remove(name);
            followed.put(name, known == null ? new Telling(nextNumber++, filter, events) : known);
        }
        for (Telling ended : before.values()) {
            Optional.ofNullable(subscriptions.remove(ended.filter())).ifPresent(ChangeFeed.Subscription::close);
        }
        subscribe();
        return followed.values().stream().map(Telling::filter).collect(Collectors.toSet());
    }

    private void subscribe() {
        if (caughtUp && !closed) {
            for (Telling each : followed.values()) {
                subscriptions.computeIfAbsent(each.filter(), _ -> feed.subscribe(each.selection(), 0, each));
            }
        }
    }

    /** Requests an {@link Event.Bookmark} for each filter, after all changes known at this moment. */
    synchronized void requestBookmarks() {
        subscriptions.values().forEach(ChangeFeed.Subscription::requestBookmark);
    }

    /** Stops all events. */
    @Override
    public synchronized void close() {
        closed = true;
        subscriptions.values().forEach(ChangeFeed.Subscription::close);
    }

    private record Telling(int filter, FeedFilter selection, Consumer<Event> events) implements ChangeFeed.Subscriber {
        @Override
        public void changed(Change change) {
            events.accept(new Event.Changed(filter, change));
        }

        @Override
        public void synced(long revision) {
            events.accept(new Event.Synced(filter, revision));
        }

        @Override
        public void bookmark(long revision) {
            events.accept(new Event.Bookmark(filter, revision));
        }
    }
}
