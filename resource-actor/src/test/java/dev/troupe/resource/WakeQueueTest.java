package dev.troupe.resource;

import static dev.troupe.resource.WakeQueue.AT_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WakeQueueTest {
    private final Set<ResourceKey> deleted = new HashSet<>();
    private final List<ResourceKey> woken = new ArrayList<>();
    private final List<ResourceKey> awaited = new ArrayList<>();
    private final WakeQueue queue = new WakeQueue(key -> !deleted.contains(key), woken::add, awaited::add);

    private static ResourceKey key(int number) {
        return new ResourceKey("deployments.apps", "default", "app-" + number);
    }

    private static List<ResourceKey> keys(int count) {
        return IntStream.range(0, count).mapToObj(WakeQueueTest::key).toList();
    }

    @Test
    void aFewEntitiesWaitForNothing() {
        keys(AT_ONCE - 1).forEach(queue::add);

        assertThat(woken).isEqualTo(keys(AT_ONCE - 1));
        assertThat(awaited).isEmpty();
    }

    @Test
    void manyEntitiesWaitForTheLastOneBeforeThem() {
        keys(2 * AT_ONCE + 1).forEach(queue::add);
        assertThat(woken).isEqualTo(keys(AT_ONCE));

        queue.resume();
        assertThat(woken).isEqualTo(keys(2 * AT_ONCE));

        queue.resume();
        assertThat(woken).isEqualTo(keys(2 * AT_ONCE + 1));
        assertThat(awaited).containsExactly(key(AT_ONCE - 1), key(2 * AT_ONCE - 1));
    }

    @Test
    void aFurtherRoundWakesTheWaitingOnceAndTheOthersAgain() {
        keys(AT_ONCE + 1).forEach(queue::add);
        woken.clear();

        keys(AT_ONCE + 1).forEach(queue::add);
        queue.resume();
        queue.resume();

        assertThat(woken).startsWith(key(AT_ONCE)).containsExactlyInAnyOrderElementsOf(keys(AT_ONCE + 1));
    }

    @Test
    void anObjectThatWasDeletedWhileItWaitedGetsNoEntity() {
        keys(AT_ONCE + 2).forEach(queue::add);
        woken.clear();

        deleted.add(key(AT_ONCE));
        queue.resume();

        assertThat(woken).containsExactly(key(AT_ONCE + 1));
    }
}
