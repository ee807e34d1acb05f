package dev.troupe.simulator.cluster;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.PodView;
import dev.troupe.authorization.Authorizer;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.JournalRows;
import dev.troupe.protocol.history.JournalRows.Numbered;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.metrics.RecentRequests;
import dev.troupe.protocol.metrics.RequestCounts;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.rbac.RbacIndex;
import dev.troupe.workload.guard.GuardPorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Models of the history and of a proxy under steady load. Requests fail for the image {@code errors}, and on unreachable nodes. */
final class GuardSurroundings implements GuardPorts, JournalRows {
    private static final int REQUESTS = 20;
    private static final Duration SLOWEST = Duration.ofMillis(300);

    private final World world;
    private final SimulatedCluster cluster;
    private final Map<ResourceKey, List<JournalEntry>> rows = new HashMap<>();
    private final Map<Long, List<JournalEntry>> rowsUpToRevision = new HashMap<>();
    private final RecentRequests proxy;
    private final Authorizer authorizer;

    GuardSurroundings(World world, SimulatedCluster cluster) {
        this.world = world;
        this.cluster = cluster;
        ChangeFeed feed = cluster.journal().feed();
        this.authorizer = new Authorizer(Set.of(UserInfo.MASTERS), feed, new RbacIndex(feed));
        this.proxy = new RecentRequests(world::nanoTime);
        cluster.journal()
                .read(row ->
                        rows.computeIfAbsent(row.key(), _ -> new ArrayList<>()).add(row));
        load();
    }

    private void load() {
        for (StoredObject pod : cluster.journal().all(Resources.PODS)) {
            PodView view = pod.asPod();
            boolean fails = view.spec().containers().getFirst().image().contains("errors")
                    || cluster.workers().stream()
                            .filter(worker -> worker.name().equals(pod.header().nodeName()))
                            .anyMatch(worker ->
                                    !worker.isConnected() || worker.agent().hasEnded());
            for (int i = 0;
                    i < REQUESTS && view.status().isReady() && !pod.header().terminating();
                    i++) {
                proxy.count(pod.key().namespace() + "/app", view.status().podIP(), fails);
            }
        }
        world.after(Duration.ofSeconds(2), this::load);
    }

    /** A backup brings the history of its objects, even if an earlier restoration has taken that back. */
    void restored() {
        rows.replaceAll((key, own) -> {
            for (int i = 0; i < own.size(); i++) {
                rowsUpToRevision.put(own.get(i).revision(), own.subList(0, i + 1));
            }
            long last = cluster.journal()
                    .feed()
                    .find(key)
                    .map(StoredObject::revision)
                    .orElse(0L);
            return new ArrayList<>(rowsUpToRevision.getOrDefault(last, List.of()));
        });
    }

    @Override
    public <T> CompletionStage<T> lookUp(Function<JournalRows, T> reader) {
        return world.after(world.upTo(SLOWEST, "history")).thenApply(_ -> reader.apply(this));
    }

    /** The first node that is asked has the proxy. */
    @Override
    public CompletionStage<Map<String, Map<String, RequestCounts>>> requests(String namespace, Set<String> nodes) {
        return world.after(world.upTo(SLOWEST, "proxy"))
                .thenApply(_ -> nodes.stream()
                        .sorted()
                        .limit(1)
                        .collect(Collectors.toMap(node -> node, _ -> proxy.of(namespace))));
    }

    @Override
    public boolean allows(UserInfo user, String verb, ResourceKey object) {
        return authorizer.permitsAll(user)
                || authorizer.rolesAllow(user, verb, object.resource(), object.namespace(), object.name());
    }

    @Override
    public Optional<Numbered> at(long revision) {
        return Optional.empty(); // the guard reads rows by their keys
    }

    @Override
    public Optional<Numbered> last(ResourceKey key, long number) {
        List<JournalEntry> own = rows.getOrDefault(key, List.of());
        int count = Math.clamp(number, 0, own.size());
        return count == 0 ? Optional.empty() : Optional.of(new Numbered(count, own.get(count - 1)));
    }
}
