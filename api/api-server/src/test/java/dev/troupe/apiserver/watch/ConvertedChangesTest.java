package dev.troupe.apiserver.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.conversion.Conversion;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ConvertedChangesTest {
    private static final int LIMIT = 3;

    private final List<Integer> calls = new ArrayList<>();
    private final List<String> ends = new ArrayList<>();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final WatchQueue client = new WatchQueue(100, () -> {});
    private final ConvertedChanges changes = new ConvertedChanges(
            new Counting(),
            UnaryOperator.identity(),
            client,
            new ConvertedChanges.End(failure -> ends.add(failure.toString()), () -> ends.add("late")),
            LIMIT,
            work::add);

    private final class Counting implements Conversion {
        @Override
        public boolean changes() {
            return true;
        }

        @Override
        public List<StoredObject> served(List<StoredObject> objects) {
            calls.add(objects.size());
            return objects;
        }

        @Override
        public ObjectNode toServed(ObjectNode stored) {
            return stored;
        }

        @Override
        public ObjectNode toStored(ObjectNode served) {
            return served;
        }
    }

    private static Change change(long revision) {
        StoredObject object = StoredObject.of(
                        new ResourceKey("pods", "default", "p"),
                        Builders.pod("default", "p").tree())
                .at(revision);
        return new Change(Change.Type.ADDED, object, null);
    }

    private void run() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    @Test
    void convertsAllThatWaitTogether() {
        for (int i = 1; i <= 10; i++) {
            changes.changed(change(i));
        }
        changes.synced(10);
        run();
        assertThat(calls).containsExactly(10);
        for (int i = 1; i <= 10; i++) {
            assertThat(client.poll()).isInstanceOf(WatchQueue.Item.Event.class);
        }
        assertThat(client.poll()).isEqualTo(new WatchQueue.Item.Bookmark(10, true));
    }

    @Test
    void endsTheWatchIfTooManyWait() {
        changes.bookmark(0);
        run();
        for (int i = 1; i <= LIMIT; i++) {
            changes.changed(change(i));
        }
        run();
        assertThat(ends).isEmpty();
        for (int i = 1; i <= LIMIT + 1; i++) {
            changes.changed(change(i));
        }
        run();
        assertThat(ends).containsExactly("late");
        changes.changed(change(9));
        assertThat(work).isEmpty();
    }
}
