package dev.troupe.persistence.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The indexes by controller find what a scan of all objects and all subscriptions would find. */
class ControllerIndexTest {
    private static final List<String> NAMESPACES = List.of("a", "b");
    private static final List<String> CONTROLLERS = List.of("", "x", "y", "z");

    private final ObjectTable table = new ObjectTable();
    private final SubscriptionIndex routes = new SubscriptionIndex();
    private final List<FeedSubscription> subscriptions = new ArrayList<>();

    private static StoredObject pod(String namespace, String name, String controller) {
        ObjectNode pod = Json.object();
        ObjectNode metadata = pod.putObject("metadata").put("name", name).put("namespace", namespace);
        if (!controller.isEmpty()) {
            metadata.putArray("ownerReferences")
                    .addObject()
                    .put("uid", controller)
                    .put("controller", true);
        }
        return StoredObject.of(new ResourceKey("pods", namespace, name), pod).at(1);
    }

    @SuppressWarnings("NullAway") // only closing and bookmarks need a feed
    private void subscribe() {
        for (String namespace : NAMESPACES) {
            for (String controller : CONTROLLERS.subList(1, CONTROLLERS.size())) {
                FeedFilter filter = FeedFilter.of("pods").inNamespace(namespace).ofControllerOrNone(controller);
                subscriptions.add(new FeedSubscription(filter, _ -> {}, null, 0));
            }
        }
        subscriptions.forEach(routes::add);
    }

    private List<FeedSubscription> told(WatchCacheEvent row) {
        List<FeedSubscription> told = new ArrayList<>();
        routes.concerned(row, told::add);
        return told;
    }

    @Test
    void adoptionsReleasesAndDeletionsReachEachControllerOnce() {
        subscribe();
        Random random = new Random(Long.getLong("troupe.random.seed", 1));
        for (int step = 0; step < 500; step++) {
            StoredObject pod =
                    pod(NAMESPACES.get(random.nextInt(2)), "p" + random.nextInt(6), CONTROLLERS.get(random.nextInt(4)));
            boolean exists = random.nextInt(4) > 0;
            WatchCacheEvent row = new WatchCacheEvent(pod, exists, exists ? table.put(pod) : table.remove(pod.key()));

            assertThat(told(row)).doesNotHaveDuplicates();
            for (FeedSubscription subscription : subscriptions) {
                FeedFilter filter = subscription.filter();
                if (row.seenThrough(filter) != null) {
                    assertThat(told(row)).contains(subscription);
                }
                assertThat(table.matching(filter, null, Integer.MAX_VALUE))
                        .isEqualTo(table.all().stream().filter(filter::test).toList());
            }
        }
    }

    @Test
    void aPodWithAControllerConcernsNoOtherOne() {
        subscribe();
        WatchCacheEvent row = new WatchCacheEvent(pod("a", "p", "x"), true, pod("a", "p", "x"));

        assertThat(told(row)).extracting(told -> told.filter().controller()).containsOnly("x");

        subscriptions.forEach(routes::remove);
        assertThat(told(row)).isEmpty();
    }
}
