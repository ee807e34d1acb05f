package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.select.LabelSelector;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ConfigMap's label says what it does to its controller. The others must be served all the same. */
class BadObjectTest {
    private static final String MAPS = "configmaps";

    private final ActorTestKit actors = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final RecordedEvents events = new RecordedEvents();
    private final Controller.Context context = new Controller.Context(cluster, cluster, events, InstantSource.system());
    private final List<String> served = new CopyOnWriteArrayList<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private volatile boolean isOver;

    @AfterEach
    void stop() {
        isOver = true;
        actors.shutdownTestKit();
    }

    private void process(StoredObject object) {
        String fault = object.header().labels().getOrDefault("fault", "");
        attempts.addAndGet(fault.isEmpty() ? 0 : 1);
        LabelSelector selector = LabelSelector.parse("fault in (loop"
                + IntStream.range(0, 100).mapToObj(i -> ", other" + i).collect(Collectors.joining()) + ")");
        while (!isOver && selector.matches(object.header().labels())) {
            Thread.onSpinWait();
        }
        switch (fault) {
            case "throw" -> throw new IllegalStateException("planted");
            case "overflow" -> throw new StackOverflowError();
            default -> served.add(object.key().name());
        }
    }

    private StoredObject put(String name, String fault) {
        ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        ObjectNode metadata = map.putObject("metadata").put("name", name).put("namespace", "default");
        metadata.putObject("labels").put("fault", fault);
        metadata.putArray("ownerReferences").addObject().put("uid", "owner").put("controller", true);
        return cluster.put(map);
    }

    private void awaitWarningOf(String name) {
        await().untilAsserted(() -> assertThat(events.all())
                .isNotEmpty()
                .allMatch(event -> event.regarding().name().equals(name)
                        && event.type().equals("Warning")
                        && event.reason().equals("ProcessingFailed")));
    }

    private class Maps implements Reconciler<ResourceKey> {
        @Override
        public List<FeedFilter> watched() {
            return List.of(FeedFilter.of(MAPS));
        }

        @Override
        public void changed(Change change, Consumer<ResourceKey> queue) {
            queue.accept(change.object().key());
        }

        @Override
        public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
            process(cluster.existing(key));
            return ReconcileResult.nothing();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "overflow", "loop"})
    void anObjectStopsOnlyItsOwnReconciliationUntilItIsMended(String fault) {
        put("bad", fault);
        put("good", "");
        actors.spawn(ReconcileLoop.create(context, new Maps()));
        awaitWarningOf("bad");
        await().until(() -> served.contains("good"));

        put("bad", "");
        await().until(() -> served.contains("bad"));
    }

    @Test
    void aKeyWaitsWhileTheRowOfWhatItDependsOnIsDamaged() {
        cluster.damage(put("bad", "").key());
        put("good", "");
        actors.spawn(ReconcileLoop.create(context, new Maps()));

        awaitWarningOf("bad");
        await().until(() -> served.contains("good"));
        assertThat(served).doesNotContain("bad");
    }

    @Test
    void retriesDoNotRunALoopAgain() {
        put("bad", "loop");
        actors.spawn(ReconcileLoop.create(context, new Maps()));
        await().until(() -> events.all().size() >= 3);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void anOwnerWaitsWhileItsDependentCannotBeRead() {
        StoredObject owner =
                StoredObject.of(new ResourceKey("secrets", "default", "owner"), (ObjectNode) Json.read("""
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"namespace": "default", "name": "owner", "uid": "owner"}}"""));
        List<List<String>> views = new CopyOnWriteArrayList<>();
        ObjectReconciler counter = new ObjectReconciler() {
            @Override
            public List<FeedFilter> watched(StoredObject self) {
                return List.of(FeedFilter.of(MAPS));
            }

            @Override
            public boolean changed(Change change) {
                process(change.object());
                return true;
            }

            @Override
            public CompletionStage<ReconcileResult> reconcile(StoredObject self) {
                views.add(List.copyOf(served));
                return ReconcileResult.nothing();
            }
        };
        put("bad", "throw");
        put("good", "");
        actors.spawn(ReconcileLoop.forObject(owner.key(), context, counter))
                .tell(new Controller.SelfChanged(owner.at(Long.MAX_VALUE)));
        await().until(() -> !views.isEmpty() || events.all().size() == 1);
        await().until(() -> served.contains("good"));

        put("bad", "");
        await().until(() -> !views.isEmpty());
        assertThat(views).allMatch(view -> view.contains("bad"));
    }

    private final class Follower extends InformerBehavior<Optional<Change>> {
        @SuppressWarnings("unchecked") // the class has no type parameter
        Follower(ActorContext<Optional<Change>> actor) {
            super(actor, (Class<Optional<Change>>) (Class<?>) Optional.class);
            follow(cluster, List.of(MAPS), Optional::of, Optional.empty());
        }

        @Override
        protected void on(Optional<Change> change) {
            change.map(Change::object).ifPresent(BadObjectTest.this::process);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "overflow"})
    void anActorThatFollowsAllObjectsGoesOn(String fault) {
        put("bad", fault);
        put("good", "");
        actors.spawn(Behaviors.setup(Follower::new));
        await().until(() -> served.contains("good"));
    }
}
