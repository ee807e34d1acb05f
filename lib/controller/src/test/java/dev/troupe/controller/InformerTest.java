package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import java.lang.ref.WeakReference;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InformerTest {
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final List<Informer.Event> events = new ArrayList<>();
    private final Informer informer = Informer.create(cluster, events::add);
    private final FeedFilter nodes = FeedFilter.of("nodes");

    @Test
    void aFilterEndsWithoutATraceWhileTheOthersGoOn() {
        List<FeedFilter> filters = new ArrayList<>(List.of(FeedFilter.of("pods"), nodes.named("a"), nodes.named("b")));
        informer.follow(filters);
        events.clear();

        var ended = new WeakReference<>(filters.removeFirst());
        informer.follow(filters);
        cluster.create(Builders.pod("default", "p"));
        List.of("a", "b", "c").forEach(name -> cluster.create(Builders.node(name)));

        assertThat(events).extracting(Informer.Event::filter).containsExactly(1, 2);
        await().until(() -> {
            System.gc();
            return ended.refersTo(null);
        });
    }

    @Test
    void theViewWaitsOnlyForItsPresentFilters() {
        long revision = cluster.create(Builders.node("a")).revision();
        ViewProgress view = new ViewProgress();
        view.expect(informer.follow(List.of(nodes)));
        events.forEach(view::told);
        view.expect(informer.follow(List.of(nodes, FeedFilter.of("pods"))));
        assertThat(view.complete()).isFalse();

        view.expect(informer.follow(List.of(nodes)));
        assertThat(view.complete()).isTrue();
        assertThat(view.revision()).isEqualTo(revision);

        List<Informer.Event> late = List.copyOf(events);
        view.expect(informer.follow(List.of(nodes, FeedFilter.of("pods"))));
        late.forEach(view::told);
        assertThat(view.complete()).isFalse();
        events.forEach(view::told);
        assertThat(view.complete()).isTrue();
    }
}
