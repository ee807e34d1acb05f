package dev.troupe.persistence.feed;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;

/** How far this node's feed has followed the journal, and what its view contains. */
final class FeedMetrics {
    /** By group resource. */
    static final Gauge OBJECTS = Gauge.builder()
            .name("apiserver_storage_objects")
            .help("Stored objects.")
            .labelNames("resource")
            .withoutExemplars()
            .register();

    /** A process has one feed; in tests, the latest counts. */
    private static final AtomicReference<JournalFeed> FEED = new AtomicReference<>();

    static {
        gauge(
                "troupe_journal_revision",
                "The highest revision that this node knows to be committed, by any node.",
                JournalFeed::committed);
        gauge("troupe_feed_revision", "The highest revision that this node has applied.", JournalFeed::head);
        gauge(
                "troupe_feed_waiting_tasks",
                "Batches of rows, and requests of subscribers, that wait for the feed's thread.",
                JournalFeed::waiting);
        gauge(
                "troupe_unreadable_objects",
                "Objects whose last row this node cannot decode.",
                feed -> feed.unreadable().size());
        gauge(
                "troupe_objects_heap_bytes",
                "An estimate of the heap that all objects take on this node.",
                feed -> feed.memory().totalBytes());
        gauge(
                "troupe_objects_heap_limit_bytes",
                "The value of troupe_objects_heap_bytes above which large namespaces cannot grow.",
                feed -> feed.memory().sharedBytes());
    }

    private FeedMetrics() {}

    private static void gauge(String name, String help, ToLongFunction<JournalFeed> value) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .callback(gauge -> {
                    JournalFeed feed = FEED.get();
                    if (feed != null) {
                        gauge.call(value.applyAsLong(feed));
                    }
                })
                .register();
    }

    static void started(JournalFeed feed) {
        FEED.set(feed);
    }

    static void closed(JournalFeed feed) {
        FEED.compareAndSet(feed, null);
    }
}
