package dev.troupe.resource.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.resource.CountedFeed;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GarbageCollectorTest {
    private final ActorTestKit testKit = ActorTestKit.create();
    private final ManualClock clock = new ManualClock();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final CountedFeed feed = new CountedFeed(cluster);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private Controller.Context parts(ObjectClient objects, ChangeFeed view) {
        return new Controller.Context(objects, view, new RecordedEvents(), clock);
    }

    @Test
    void followsACustomKindOnlyWhileItIsDefined() {
        testKit.spawn(GarbageCollector.create(parts(cluster, feed), Kinds.builtIn()));
        collectAPod();
        int open = feed.open.get();
        for (int round = 0; round < 2; round++) {
            StoredObject definition = cluster.create((ObjectNode) Json.read("""
                    {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": {"name": "things.example.org"},
                     "spec": {"scope": "Namespaced", "group": "example.org", "names": {"kind": "Thing", "plural": "things"},
                      "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}"""));
            cluster.erase(definition.key());
            collectAPod();
            assertThat(feed.open).hasValue(open + 1);
            clock.advance(Duration.ofMinutes(5));
            collectAPod();
            assertThat(feed.open).hasValue(open);
        }
    }

    @Test
    void removesWhatHasLostItsOwner() {
        testKit.spawn(GarbageCollector.create(parts(cluster, feed), Kinds.builtIn()));
        collectAPod();
    }

    private void collectAPod() {
        StoredObject owner = cluster.create(Builders.replicaSet("default", "web"));
        ResourceKey pod = cluster.create(Builders.pod("default", "web-1").controlledBy(owner.tree()))
                .key();
        cluster.remove(owner.key());
        await().until(() -> cluster.find(pod).isEmpty());
    }

    @Test
    void aCircleOfDependentsDoesNotBlockItsDeletion() {
        InMemoryCluster real = new InMemoryCluster(clock);
        testKit.spawn(GarbageCollector.create(parts(real, real), Kinds.builtIn()));
        List<StoredObject> circle = List.of(configMap(real, "a"), configMap(real, "b"), configMap(real, "c"));
        for (int i = 0; i < 3; i++) {
            StoredObject owner = circle.get((i + 2) % 3);
            real.edit(
                    circle.get(i).key(),
                    tree -> Json.child(tree, "metadata")
                            .putArray("ownerReferences")
                            .addObject()
                            .put("apiVersion", "v1")
                            .put("kind", "ConfigMap")
                            .put("name", owner.key().name())
                            .put("uid", owner.header().uid())
                            .put("blockOwnerDeletion", true));
        }
        WriteOptions options = WriteOptions.internal("test", clock.instant());
        real.write(new WriteRequest.Delete(circle.getFirst().key(), null, "Foreground", null, null, options));
        await().until(() -> real.committed("configmaps").isEmpty());
    }

    private static StoredObject configMap(InMemoryCluster cluster, String name) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", name).put("namespace", "default");
        return cluster.create(object);
    }

    @Test
    void aRestartLeavesNoSubscriptionBehind() {
        testKit.spawn(Behaviors.supervise(GarbageCollector.create(parts(cluster, feed), Kinds.builtIn()))
                .onFailure(SupervisorStrategy.restart()));
        await().until(() -> feed.open.get() > 0);
        StoredObject owner = cluster.create(Builders.replicaSet("default", "web"));
        int open = feed.open.get();
        feed.broken.set(true);
        ResourceKey pod = cluster.create(Builders.pod("default", "web-1").controlledBy(owner.tree()))
                .key();
        await().until(() -> !feed.broken.get());
        cluster.remove(owner.key());
        await().until(() -> cluster.find(pod).isEmpty());
        assertThat(feed.open.get()).isEqualTo(open);
    }
}
