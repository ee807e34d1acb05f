package dev.troupe.httpproxy;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory that connections and requests may hold together. Nobody waits for it. When it is exceeded, the site or the client that
 * holds the most loses some of its connections or requests. Thread-safe.
 */
final class MemoryBudget {
    static final MemoryBudget OF_PROCESS = new MemoryBudget(Runtime.getRuntime().maxMemory() / 2);

    /** The site of idle connections, and of requests that have no route yet. */
    static final Object NO_SITE = "connections without a routed request";

    private static final Logger LOG = LoggerFactory.getLogger(MemoryBudget.class);
    private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int LARGE_BYTES = 256 * 1024;

    private final long maxBytes;
    private final Set<Share> shares = ConcurrentHashMap.newKeySet();
    private final AtomicLong used = new AtomicLong();

    /** The part of {@link #used} that has been evicted, and that the event loops are about to free. */
    private final AtomicLong leaving = new AtomicLong();

    private volatile @Nullable Usage lastEvicted;
    private long nextLogNanos = System.nanoTime();

    /** A share at one moment. */
    private record Usage(Share share, Object site, String client, long bytes) {}

    MemoryBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** @param eviction is called on any thread, and must have the share closed soon */
    Share open(String client, Runnable eviction) {
        Share share = new Share(client, eviction);
        shares.add(share);
        return share;
    }

    /** Whether to save memory at the cost of speed. */
    boolean isTight() {
        return used.get() > maxBytes / 4;
    }

    private boolean isExceeded() {
        return used.get() - leaving.get() > maxBytes;
    }

    /** Frees more than is necessary, because each round reads all shares. */
    private synchronized void shed() {
        while (isExceeded()) {
            List<Usage> all = shares.stream()
                    .filter(share -> !share.evicted)
                    .map(Share::usage)
                    .toList();
            Map<Object, Long> holders = new HashMap<>(Map.of(NO_SITE, 0L));
            for (Usage usage : all) {
                holders.merge(usage.site(), usage.bytes(), Long::sum);
                holders.merge(usage.client(), usage.bytes(), Long::sum);
            }
            Map.Entry<Object, Long> largest = Collections.max(holders.entrySet(), Map.Entry.comparingByValue());
            if (System.nanoTime() - nextLogNanos >= 0) {
                nextLogNanos = System.nanoTime() + LOG_INTERVAL_NANOS;
                LOG.warn(
                        "the proxy is short of memory, and ends connections of the largest holder: {}, with {} of {} bytes",
                        largest.getKey(),
                        largest.getValue(),
                        maxBytes);
            }
            Iterator<Usage> victims = victims(all, largest.getKey());
            for (long freed = 0; freed <= largest.getValue() / 16 && victims.hasNext(); ) {
                Usage victim = victims.next();
                lastEvicted = victim;
                victim.share().evict();
                freed += victim.bytes();
            }
        }
    }

    /** A site's largest client comes first, or a client's largest site. Among its shares, the largest does, and then the oldest. */
    private static Iterator<Usage> victims(List<Usage> all, Object holder) {
        List<Usage> own = all.stream()
                .filter(usage -> holder.equals(usage.site()) || holder.equals(usage.client()))
                .sorted(Comparator.comparingLong(Usage::bytes).thenComparingLong(usage -> -usage.share().openedNanos))
                .toList();
        Map<List<Object>, Long> sums = new HashMap<>();
        Map<Usage, Long> ranks = new IdentityHashMap<>();
        own.forEach(usage ->
                ranks.put(usage, sums.merge(List.of(usage.site(), usage.client()), usage.bytes(), Long::sum)));
        return own.stream()
                .sorted(Comparator.comparingLong(usage -> ranks.getOrDefault(usage, 0L)))
                .toList()
                .reversed()
                .iterator();
    }

    /** What one connection or request holds. Only its event loop changes it, apart from its eviction. */
    final class Share {
        private final long openedNanos = System.nanoTime();
        private final Runnable eviction;
        private volatile boolean evicted;
        private Object site = NO_SITE;
        private String client;
        private long bytes;
        private boolean closed;

        private Share(String client, Runnable eviction) {
            this.client = client;
            this.eviction = eviction;
        }

        Object site() {
            return site;
        }

        String client() {
            return client;
        }

        synchronized void assign(Object newSite, String newClient) {
            site = newSite;
            client = newClient;
        }

        void resize(long newBytes) {
            if (newBytes != bytes && !closed && change(newBytes) > 0 && isExceeded()) {
                shed();
            }
        }

        /**
         * Whether to decode more input. An event loop reads all its ready sockets before it frees anything, so a burst could outrun
         * the evictions. Then a share of the last victim's site is evicted before it grows large, or as large as that victim.
         * So is a large head, which may be for that site.
         */
        boolean admits(long moreBytes) {
            if (used.get() > maxBytes + maxBytes / 8
                    && lastEvicted instanceof Usage last
                    && (last.site().equals(site) || NO_SITE.equals(site))
                    && bytes + moreBytes
                            >= (last.site().equals(site) ? Math.min(last.bytes(), LARGE_BYTES) : LARGE_BYTES)) {
                evict();
            }
            return !evicted;
        }

        synchronized void close() {
            change(0);
            closed = true;
            shares.remove(this);
        }

        private synchronized long change(long newBytes) {
            long growth = newBytes - bytes;
            bytes = newBytes;
            used.addAndGet(growth);
            if (evicted) {
                leaving.addAndGet(growth);
            }
            return growth;
        }

        private synchronized Usage usage() {
            return new Usage(this, site, client, bytes);
        }

        private synchronized void evict() {
            if (!evicted && !closed) {
                evicted = true;
                leaving.addAndGet(bytes);
                eviction.run();
            }
        }
    }
}
