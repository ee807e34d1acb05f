package dev.troupe.apiserver.node;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.kubeletapi.UsageUris;
import dev.troupe.kubeletapi.stream.StreamTarget;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.NodeAccess;
import dev.troupe.protocol.node.NodeAddress;
import dev.troupe.protocol.usage.UsageQuery;
import dev.troupe.protocol.usage.UsageResolution;
import dev.troupe.protocol.usage.UsageTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Asks nodes for the usage that they have recorded: this one directly, others through their endpoints. */
final class LivePastUsages implements PastUsages {
    private static final int NODES_AT_A_TIME = 16;
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

    private final String self;
    private final NodeAccess local;
    private final ChangeFeed feed;
    private final EndpointRequests endpoints;

    LivePastUsages(String self, NodeAccess local, ChangeFeed feed, EndpointRequests endpoints) {
        this.self = self;
        this.local = local;
        this.feed = feed;
        this.endpoints = endpoints;
    }

    @Override
    public List<String> nodes() {
        return feed.list(FeedFilter.of(Resources.NODES)).objects().stream()
                .map(node -> node.key().name())
                .toList();
    }

    @Override
    public UsageResolution resolutionAt(Duration age) {
        return UsageResolution.at(age);
    }

    @Override
    public Answers ask(Collection<String> nodes, UsageQuery query, Duration timeout) {
        Answers answers = new Answers(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        AtomicLong points = new AtomicLong();
        long deadline = System.nanoTime() + timeout.toNanos();
        try (ExecutorService askers =
                Executors.newFixedThreadPool(NODES_AT_A_TIME, Thread.ofVirtual().factory())) {
            nodes.forEach(node -> askers.execute(() -> {
                if (points.get() <= UsageTable.MAX_POINTS) {
                    points.addAndGet(ask(node, query, deadline, answers));
                }
            }));
        }
        if (points.get() > UsageTable.MAX_POINTS) {
            throw UsageTable.tooLarge();
        }
        return answers;
    }

    /** Returns the number of the node's points. */
    private long ask(String node, UsageQuery query, long deadline, Answers answers) {
        long nanos = Math.min(NODE_TIMEOUT.toNanos(), deadline - System.nanoTime());
        try {
            if (nanos <= 0) {
                throw ApiException.timeout("it was not asked, because other nodes took too long", 0);
            }
            CompletionStage<UsageTable> asked = node.equals(self) ? local.pastUsage(query) : remote(node, query);
            UsageTable table = asked.toCompletableFuture()
                    .orTimeout(nanos, TimeUnit.NANOSECONDS)
                    .join();
            answers.tables().put(node, table);
            return table.size();
        } catch (RuntimeException e) {
            Throwable cause = Failures.cause(e);
            int code = cause instanceof ApiException refusal ? refusal.code() : 0;
            String why = cause instanceof TimeoutException
                    ? "it does not answer"
                    : Failures.text(cause).replaceFirst("^Get \"[^\"]*\": ", "");
            answers.missing().put(node, why);
            return code == 413 ? UsageTable.MAX_POINTS + 1 : 0;
        }
    }

    private CompletionStage<UsageTable> remote(String name, UsageQuery query) {
        NodeView node = feed.find(ResourceKey.clusterScoped(Resources.NODES, name))
                .orElseThrow(() -> ApiException.unavailable("it has left the cluster", 0))
                .asNode();
        if (node.status().condition("Ready").status().equals("Unknown")) {
            // Else each request would wait for it.
            throw ApiException.unavailable("it does not answer", 0);
        }
        NodeAddress address = NodeAddress.of(node);
        return endpoints
                .body(new StreamTarget.Node(name, address.host(), address.port(), UsageUris.of(query), 0), NODE_TIMEOUT)
                .toCompletionStage()
                .thenApplyAsync(body -> decode(body.getBytes()), Thread::startVirtualThread);
    }

    private static UsageTable decode(byte[] body) {
        try {
            return UsageTable.decode(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
