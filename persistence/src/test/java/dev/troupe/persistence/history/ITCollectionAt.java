package dev.troupe.persistence.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each way to read a collection gives what the walk over all names does. */
class ITCollectionAt {
    private static final long SEED = Long.getLong("troupe.random.seed", 1);
    private static final FeedFilter MAPS = FeedFilter.of("configmaps");

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agreesWithTheWholeState(boolean english) throws SQLException {
        System.out.println("seed " + SEED);
        DatabaseAddress database = english ? TestDatabase.createEnglish() : TestDatabase.create();
        try (TestNode node = new TestNode(TestSystem.local(database))) {
            ClusterHistory history = node.persistence().history();
            Random random = new Random(SEED);
            NameIndex index = new NameIndex();
            Set<ResourceKey> existing = new HashSet<>();
            createAndDeleteMany(node);
            for (int round = 0; round < (english ? 1 : 2); round++) {
                long before = history.extent().head();
                change(node, existing, random);
                history.compact(before - 100);
                for (long revision : List.of(before - 100, before + 1 + random.nextInt(59), before + 60)) {
                    compare(node, revision, index);
                }
            }
        }
    }

    private static void createAndDeleteMany(TestNode node) {
        for (int number : List.of(1, 2)) {
            IntStream.rangeClosed(0, NamesAt.FEW_NAMES)
                    .mapToObj(i -> Entries.creation(new ResourceKey("configmaps", "a", "gone-" + i), "x"))
                    .map(made -> number == 1 ? made : new JournalEntry(ChangeType.DELETED, made.event(), made.object()))
                    .map(entry -> node.append(entry, number).toCompletableFuture())
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    /** The paths of these namespaces sort otherwise than their keys. */
    private static void change(TestNode node, Set<ResourceKey> existing, Random random) {
        for (int i = 0; i < 60; i++) {
            ResourceKey key =
                    new ResourceKey("configmaps", random.nextBoolean() ? "a" : "a-b", "n" + random.nextInt(3));
            if (random.nextInt(3) == 0 && existing.remove(key)) {
                node.delete(key);
            } else {
                node.put(key, "v" + i);
                existing.add(key);
            }
        }
    }

    private static void compare(TestNode node, long revision, NameIndex index) throws SQLException {
        ClusterHistory history = node.persistence().history();
        List<StoredObject> all = new ArrayList<>();
        history.state(revision, all::add);
        all.sort(Comparator.comparing(StoredObject::key));
        for (FeedFilter place :
                List.of(MAPS, MAPS.inNamespace("a-b"), MAPS.inNamespace("a").named("n1"))) {
            List<StoredObject> read = new ArrayList<>();
            history.collection(revision, place, _ -> true, read::add);
            assertThat(read).isEqualTo(all.stream().filter(place::test).toList());
        }
        List<String> names = all.stream()
                .filter(MAPS.inNamespace("a")::test)
                .map(object -> object.key().path())
                .toList();
        try (Snapshot snapshot = node.persistence().reader().snapshot()) {
            Set<String> live = new HashSet<>();
            history.collection(
                    snapshot.extent().head(),
                    MAPS.inNamespace("a"),
                    _ -> true,
                    object -> live.add(object.key().path()));
            assertThat(index.find(snapshot, revision, "configmaps/a/", live).orElseThrow())
                    .containsExactlyInAnyOrderElementsOf(names);
            for (long recentRows : List.of(-1L, NamesAt.RECENT_ROWS)) {
                assertThat(new NamesAt(snapshot, revision, "configmaps/a/").search(live, recentRows))
                        .containsAll(names)
                        .hasSizeLessThanOrEqualTo(names.size() + 3);
            }
        }
    }

    @Test
    void anIndexAheadOfTheSnapshotFindsNamesThatWereDeletedSince() throws SQLException {
        try (TestNode node = new TestNode(TestSystem.local(TestDatabase.create()))) {
            NameIndex index = new NameIndex();
            List<ResourceKey> maps = List.of(Journals.map("gone"), Journals.map("again"));
            Set<String> live = Set.of(maps.get(0).path(), maps.get(1).path());
            maps.forEach(map -> node.put(map, "x"));
            try (Snapshot older = node.persistence().reader().snapshot()) {
                maps.forEach(node::delete);
                node.put(maps.get(1), "y");
                try (Snapshot newer = node.persistence().reader().snapshot()) {
                    assertThat(index.step(newer)).isTrue();
                }

                assertThat(index.find(older, 2, "configmaps/", live)).contains(live);

                node.persistence().history().compact(5);
                try (Snapshot compacted = node.persistence().reader().snapshot()) {
                    index.step(compacted);
                }
                assertThat(index.find(older, 2, "configmaps/", live)).isEmpty();
            }
        }
    }

    @Test
    void endsWhenTheReaderHasEnoughAndRefusesTheFuture() {
        try (TestNode node = new TestNode(TestSystem.local(TestDatabase.create()))) {
            ClusterHistory history = node.persistence().history();
            List.of("a", "b", "c", "d").forEach(name -> node.put(Journals.map(name), "x".repeat(900_000)));
            List<String> read = new ArrayList<>();

            history.collection(4, MAPS, key -> !key.name().equals("a"), object -> !read.add(object.toString()));
            history.collection(
                    4, MAPS, _ -> true, object -> read.add(object.key().name()));
            history.collection(4, MAPS.inNamespace("\0"), _ -> true, object -> read.add(object.toString()));

            assertThat(read).containsExactly("configmaps/default/b@2", "a", "b", "c", "d");
            assertThatThrownBy(() -> history.timeOf(5)).hasMessageStartingWith("there is no revision 5 yet");
        }
    }
}
