package dev.troupe.persistence.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.support.Entries;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.object.StoredObject;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Lists that are created while rows are applied contain exactly the state at their revision. */
class FeedViewTest {
    private static final int ROWS = 20_000;
    private static final int NAMES = 200;
    private static final int READERS = 3;

    static LongStream seeds() {
        return new Random(Long.getLong("troupe.random.seed", 1)).longs(3);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void listsAreConsistentWhileRowsAreApplied(long seed) throws Exception {
        Random random = new Random(seed);
        List<CommittedRow> rows = new ArrayList<>();
        List<String> expected = history(random, rows);
        FeedView view = new FeedView(ROWS / 10, 1L << 30);
        view.startAt(0);

        try (ExecutorService readers = Executors.newFixedThreadPool(READERS)) {
            List<Future<Integer>> reading = new ArrayList<>();
            for (int reader = 0; reader < READERS; reader++) {
                reading.add(readers.submit(() -> readUntilTheEnd(view, expected)));
            }
            for (int at = 0; at < ROWS; ) {
                int to = Math.min(ROWS, at + 1 + random.nextInt(20));
                view.apply(rows.subList(at, to));
                at = to;
            }
            for (Future<Integer> reader : reading) {
                assertThat(reader.get()).isPositive();
            }
        }
    }

    private static int readUntilTheEnd(FeedView view, List<String> expected) {
        int lists = 0;
        long revision = 0;
        while (revision < ROWS) {
            ChangeFeed.Listing listing = view.list(FeedFilter.of("configmaps"));
            revision = listing.revision();
            assertThat(describe(listing.objects())).isEqualTo(expected.get((int) revision));
            assertPartsAreConsistent(view, expected);
            lists++;
        }
        return lists;
    }

    /** Two parts of one revision are the whole list. */
    private static void assertPartsAreConsistent(FeedView view, List<String> expected) {
        FeedFilter filter = FeedFilter.of("configmaps");
        ChangeFeed.Part first = view.listAfter(filter, new ResourceKey("configmaps", "a", "a"), NAMES / 4);
        List<StoredObject> all = new ArrayList<>(first.objects());
        if (first.last() != null) {
            ChangeFeed.Part rest = view.listAfter(filter, first.last(), NAMES + 1);
            if (rest.revision() != first.revision()) {
                return;
            }
            all.addAll(rest.objects());
        }
        assertThat(describe(all)).isEqualTo(expected.get((int) first.revision()));
    }

    @Test
    void aWaitThatHasTimedOutIsForgotten() {
        FeedView view = new FeedView(10, 1L << 30);
        view.startAt(0);
        var other = view.await(1);
        var waiting = new WeakReference<>(view.await(Long.MAX_VALUE).orTimeout(0, TimeUnit.SECONDS));
        await().until(() -> {
            System.gc();
            return waiting.refersTo(null);
        });
        view.apply(List.of(pod(1, ChangeType.CREATED, "web", "")));
        assertThat(other).isNotCompletedExceptionally();
    }

    @Test
    void theCountOfACustomKindEndsWithItsDefinition() {
        ObjectTable table = new ObjectTable();
        ResourceKey key = new ResourceKey("passing.example.org", "default", "one");
        table.put(Entries.object(key, Map.of(), ""));
        table.remove(key);
        assertThat(FeedMetrics.OBJECTS.collect().getDataPoints())
                .anyMatch(point -> key.resource().equals(point.getLabels().get("resource")));
        table.remove(new ResourceKey(Resources.CUSTOM_RESOURCE_DEFINITIONS, "", key.resource()));
        assertThat(FeedMetrics.OBJECTS.collect().getDataPoints())
                .noneMatch(point -> key.resource().equals(point.getLabels().get("resource")));
    }

    @Test
    void theListOfANodeFollowsItsPods() {
        FeedView view = new FeedView(10, 1L << 30);
        view.startAt(0);
        view.apply(List.of(
                pod(1, ChangeType.CREATED, "bound-later", ""),
                pod(2, ChangeType.CREATED, "deleted", "a"),
                pod(3, ChangeType.CREATED, "moved", "a"),
                pod(4, ChangeType.CREATED, "changed", "a"),
                pod(5, ChangeType.CREATED, "unbound", ""),
                pod(6, ChangeType.UPDATED, "bound-later", "a"),
                pod(7, ChangeType.DELETED, "deleted", "a"),
                pod(8, ChangeType.UPDATED, "moved", "b"),
                pod(9, ChangeType.UPDATED, "changed", "a")));

        FeedFilter pods = FeedFilter.of("pods");
        assertThat(revisions(view, pods.onNode("a"))).containsExactly(6L, 9L);
        assertThat(revisions(view, pods.onNode("a").inNamespace("default").named("changed")))
                .containsExactly(9L);
        assertThat(revisions(view, pods.onNode("a").inNamespace("other"))).isEmpty();
        assertThat(revisions(view, pods.onNode("b"))).containsExactly(8L);
        assertThat(revisions(view, pods.onNode(""))).containsExactly(5L);
    }

    private static CommittedRow pod(long revision, ChangeType type, String name, String node) {
        ResourceKey key = new ResourceKey("pods", "default", name);
        ObjectNode pod = Entries.object(key, Map.of(), "").tree();
        pod.putObject("spec").put("nodeName", node);
        return new CommittedRow(
                revision, key.path(), revision, type, StoredObject.of(key, pod).at(revision));
    }

    private static List<Long> revisions(FeedView view, FeedFilter filter) {
        return view.list(filter).objects().stream().map(StoredObject::revision).toList();
    }

    /** Random creations, changes and deletions; returns the state after each. */
    private static List<String> history(Random random, List<CommittedRow> rows) {
        List<String> states = new ArrayList<>(List.of(""));
        TreeMap<ResourceKey, StoredObject> state = new TreeMap<>();
        for (long revision = 1; revision <= ROWS; revision++) {
            ResourceKey key = new ResourceKey("configmaps", "default", "cm-" + random.nextInt(NAMES));
            StoredObject object = Entries.object(key, Map.of(), "").at(revision);
            ChangeType type = ChangeType.CREATED;
            if (state.containsKey(key)) {
                type = random.nextBoolean() ? ChangeType.UPDATED : ChangeType.DELETED;
            }
            if (type == ChangeType.DELETED) {
                state.remove(key);
            } else {
                state.put(key, object);
            }
            rows.add(new CommittedRow(revision, key.path(), revision, type, object));
            states.add(describe(state.values()));
        }
        return states;
    }

    /** The revisions are sufficient, since each identifies one object. */
    private static String describe(Iterable<StoredObject> objects) {
        long count = 0;
        long hash = 0;
        for (StoredObject object : objects) {
            count++;
            hash = 31 * hash + object.revision();
        }
        return count == 0 ? "" : count + ":" + hash;
    }
}
