package dev.troupe.apiserver.watch;

import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.ChangeFeed;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The waiting events of one watch. The feed's thread adds them; the client's event loop removes them. Only events after
 * the initial ones are limited, because the client has requested the initial ones and cannot be slow with them.
 */
public final class WatchQueue implements ChangeFeed.Subscriber {

    /** An event or a bookmark. */
    public sealed interface Item {
        record Event(Change change) implements Item {}

        /** @param initialEventsEnd whether it follows the last initial event */
        record Bookmark(long revision, boolean initialEventsEnd) implements Item {}
    }

    private static final int PARTS_OF_HEAP = 10;

    private final Queue<Item> items = new ConcurrentLinkedQueue<>();
    /** The number of remaining initial events, which are not limited and come first. */
    private final AtomicInteger initial = new AtomicInteger();

    private final AtomicInteger size = new AtomicInteger();
    private final AtomicLong bytes = new AtomicLong();
    private final int maxEvents;
    private final long maxBytes;
    private final Runnable filled;
    private volatile boolean bounded;
    private volatile boolean overflowed;

    /** Creates a queue whose objects may use a tenth of the heap. */
    public WatchQueue(int maxEvents, Runnable filled) {
        this(maxEvents, Runtime.getRuntime().maxMemory() / PARTS_OF_HEAP, filled);
    }

    /** @param filled called after every item, on the feed's thread */
    WatchQueue(int maxEvents, long maxBytes, Runnable filled) {
        this.maxEvents = maxEvents;
        this.maxBytes = maxBytes;
        this.filled = filled;
    }

    @Override
    public void changed(Change change) {
        add(new Item.Event(change));
    }

    @Override
    public void synced(long revision) {
        add(new Item.Bookmark(revision, true));
    }

    @Override
    public void bookmark(long revision) {
        // Request the first bookmark on subscribing: it follows the rows that the client missed.
        bounded = true;
        add(new Item.Bookmark(revision, false));
    }

    private void add(Item item) {
        if (overflowed) {
            return;
        }
        if (!bounded) {
            initial.incrementAndGet();
            items.add(item);
        } else if (size.get() >= maxEvents || size.get() > 0 && bytes.get() + bytesOf(item) > maxBytes) {
            overflowed = true;
            items.clear();
        } else {
            size.incrementAndGet();
            bytes.addAndGet(bytesOf(item));
            items.add(item);
        }
        filled.run();
    }

    /** Whether the client was too slow; the queue accepts no further events. */
    public boolean overflowed() {
        return overflowed;
    }

    @Nullable
    public Item poll() {
        Item item = items.poll();
        if (item == null) {
            return null;
        }
        if (initial.get() > 0) {
            initial.decrementAndGet();
        } else {
            size.decrementAndGet();
            bytes.addAndGet(-bytesOf(item));
        }
        return item;
    }

    private static long bytesOf(Item item) {
        return switch (item) {
            case Item.Event(Change change) -> change.object().heapBytes();
            case Item.Bookmark bookmark -> 0;
        };
    }

    public boolean isEmpty() {
        return items.isEmpty();
    }
}
