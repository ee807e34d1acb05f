package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.Metrics;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A controller that creates a Secret of the same name for each ConfigMap. */
class ReconcileLoopTest {
    private static final String ORIGINALS = "configmaps";
    private static final String COPIES = "secrets";

    private final ActorTestKit actors = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final Controller.Context context =
            new Controller.Context(cluster, cluster, new RecordedEvents(), InstantSource.system());
    private final List<String> views = new CopyOnWriteArrayList<>();
    private final AtomicInteger refusals = new AtomicInteger();
    private volatile RuntimeException failure = new IllegalStateException("refused");

    private volatile Duration pause = Duration.ZERO;

    @AfterEach
    void stop() {
        actors.shutdownTestKit();
    }

    private final class Copies implements Reconciler<ResourceKey> {
        private final ObjectWriter writer = new ObjectWriter(context, "service-account-key-controller");

        @Override
        public List<FeedFilter> watched() {
            return List.of(FeedFilter.of(ORIGINALS), FeedFilter.of(COPIES));
        }

        @Override
        public void changed(Change change, Consumer<ResourceKey> queue) {
            ResourceKey key = change.object().key();
            queue.accept(new ResourceKey(ORIGINALS, key.namespace(), key.name()));
        }

        @Override
        public Duration pause(ResourceKey key) {
            return key.name().equals("busy") ? pause : Duration.ZERO;
        }

        @Override
        public CompletionStage<ReconcileResult> reconcile(ResourceKey key) {
            ResourceKey copy = new ResourceKey(COPIES, key.namespace(), key.name());
            boolean there = context.feed().find(copy).isPresent();
            views.add(key.name() + (there ? " has" : " lacks"));
            if (there) {
                return CompletableFuture.completedFuture(ReconcileResult.NOTHING);
            }
            if (refusals.getAndDecrement() > 0) {
                return CompletableFuture.failedFuture(failure);
            }
            return writer.create(copy, object("Secret", key.name())).thenApply(ReconcileResult::wrote);
        }
    }

    private static ObjectNode object(String kind, String name) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", kind);
        object.putObject("metadata").put("name", name).put("namespace", "default");
        return object;
    }

    private void createOriginal(String name) {
        new ObjectWriter(context, "root-ca-cert-publisher")
                .create(new ResourceKey(ORIGINALS, "default", name), object("ConfigMap", name))
                .toCompletableFuture()
                .join();
    }

    private List<String> copies() {
        return cluster.list(FeedFilter.of(COPIES)).objects().stream()
                .map(StoredObject::key)
                .map(ResourceKey::name)
                .toList();
    }

    @Test
    void reconcilesWhatExistsAndWhatComes() {
        createOriginal("old");
        actors.spawn(ReconcileLoop.create(context, new Copies()));
        await().untilAsserted(() -> assertThat(copies()).containsExactly("old"));
        createOriginal("new");
        await().untilAsserted(() -> assertThat(copies()).containsExactly("new", "old"));
    }

    @Test
    void neverActsOnAViewThatLacksItsOwnWrites() {
        actors.spawn(ReconcileLoop.create(context, new Copies()));
        for (int i = 0; i < 50; i++) {
            createOriginal("c" + i);
        }
        await().untilAsserted(() -> assertThat(copies()).hasSize(50));
        assertThat(views).filteredOn(view -> view.endsWith("lacks")).doesNotHaveDuplicates();
    }

    @Test
    void logsTheCauseOfAFailedStageOnceAndCountsItsRepeats() {
        Copies copies = new Copies();
        double before = Metrics.value("troupe_failures", "component", copies.name());
        failure = new IllegalStateException("out of ink");
        refusals.set(3);
        createOriginal("stubborn");

        List<String> warnings = warningsOf(ObjectFailures.class, () -> {
            actors.spawn(ReconcileLoop.create(context, copies));
            await().untilAsserted(() -> assertThat(copies()).containsExactly("stubborn"));
        });

        // Other classes use the same logger meanwhile.
        assertThat(warnings)
                .filteredOn(warning -> warning.startsWith("copies:"))
                .containsExactly("copies: cannot reconcile configmaps/default/stubborn: out of ink");
        assertThat(Metrics.value("troupe_failures", "component", copies.name())).isEqualTo(before + 3);
    }

    @Test
    void logsARefusedWriteButNoConflict() {
        ResourceKey key = new ResourceKey(ORIGINALS, "default", "twice");
        ObjectWriter writer = new ObjectWriter(context, "root-ca-cert-publisher");
        createOriginal("twice");

        List<String> warnings = warningsOf(ObjectWriter.class, () -> {
            assertThat(writer.create(key, object("ConfigMap", "twice"))).failsWithin(Duration.ofMinutes(1));
            assertThat(writer.deleteNow(new ResourceKey(COPIES, "default", "forbidden"), "uid"))
                    .failsWithin(Duration.ofMinutes(1));
        });

        assertThat(warnings)
                .singleElement(InstanceOfAssertFactories.STRING)
                .startsWith("root-ca-cert-publisher: cannot write secrets/default/forbidden: ");
    }

    private static List<String> warningsOf(Class<?> source, Runnable work) {
        Logger logger = (Logger) LoggerFactory.getLogger(source);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            work.run();
        } finally {
            logger.detachAppender(lines);
        }
        return lines.list.stream()
                .filter(line -> line.getLevel() == Level.WARN)
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    @Test
    void aPausedKeyWaitsWhileOthersGoOn() {
        pause = Duration.ofHours(1);
        actors.spawn(ReconcileLoop.create(context, new Copies()));
        createOriginal("busy");
        await().until(() -> views.contains("busy lacks"));

        createOriginal("calm");

        await().until(() -> views.contains("calm has"));
        assertThat(views).doesNotContain("busy has");
    }

    @Test
    void aChangeDuringAPauseIsReconciledAfterIt() {
        pause = Duration.ofMillis(20);
        actors.spawn(ReconcileLoop.create(context, new Copies()));

        createOriginal("busy");

        await().until(() -> views.contains("busy has"));
    }

    @Test
    void triesAgainWhatWasRefused() {
        refusals.set(3);
        createOriginal("stubborn");
        actors.spawn(ReconcileLoop.create(context, new Copies()));
        await().untilAsserted(() -> assertThat(copies()).containsExactly("stubborn"));
        assertThat(views).filteredOn("stubborn lacks"::equals).hasSize(4);
    }
}
