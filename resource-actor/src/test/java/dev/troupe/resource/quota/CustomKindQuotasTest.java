package dev.troupe.resource.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.resource.CountedFeed;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Quotas for kinds that appear after the quota, and disappear before it. */
class CustomKindQuotasTest {
    private static final ResourceKey QUOTA = new ResourceKey(Resources.RESOURCE_QUOTAS, "default", "q");
    private static final ResourceKey DEFINITION =
            ResourceKey.clusterScoped(Resources.CUSTOM_RESOURCE_DEFINITIONS, "widgets.example.org");

    private final InstantSource clock = InstantSource.system();
    private final Kinds kinds = Kinds.ofCluster();
    private final InMemoryCluster cluster = new InMemoryCluster(clock, kinds);
    private final CountedFeed feed = new CountedFeed(cluster);
    private final ActorSystem<QuotaCommand> ledger = ActorSystem.create(
            QuotaLedger.create(
                    new Controller.Context(cluster, feed, new RecordedEvents(), clock),
                    Kinds.builtIn(),
                    () -> Instant.EPOCH),
            "quotas",
            ConfigFactory.parseString("pekko.actor.provider = local").withFallback(ConfigFactory.load()));
    private final QuotaCharges charges = new QuotaCharges(ledger, clock);
    private final QuotaClient client = new QuotaClient(cluster, cluster, Kinds.builtIn(), charges);

    CustomKindQuotasTest() {
        charges.connect(ledger.unsafeUpcast());
    }

    @AfterEach
    void stop() {
        ledger.terminate();
    }

    private void define() {
        StoredObject definition = cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
                 "metadata": {"name": "widgets.example.org"}, "status": {"acceptedNames": {"kind": "Widget", "plural": "widgets"}},
             "spec": {"scope": "Namespaced", "group": "example.org", "names": {"kind": "Widget", "plural": "widgets"},
              "versions": [{"name": "v1", "served": true, "storage": true, "schema": {"openAPIV3Schema": {"type": "object"}}}]}}"""));
        kinds.setCustom(List.of(CustomDefinition.of(definition.tree(), definition.revision())));
    }

    private static ResourceKey widget(int number) {
        return new ResourceKey("widgets.example.org", "default", "w" + number);
    }

    /** Returns the refusal; empty if the object was created. */
    private String create(int number) {
        ObjectNode widget = (ObjectNode) Json.read("""
                {"apiVersion": "example.org/v1", "kind": "Widget",
                 "metadata": {"name": "w%d", "namespace": "default"}}""".formatted(number));
        WriteOptions options = WriteOptions.internal("test", clock.instant().plusSeconds(60));
        try {
            client.write(new WriteRequest.Create(widget(number), widget, options))
                    .toCompletableFuture()
                    .join();
            return "";
        } catch (CompletionException e) {
            return Failures.text(e);
        }
    }

    private void awaitUsed(int count) {
        await().until(() -> cluster.existing(QUOTA)
                .tree()
                .path("status")
                .path("used")
                .path("count/widgets.example.org")
                .asText()
                .equals(Integer.toString(count)));
    }

    @Test
    void countsKindsThatComeAndGo() {
        cluster.create((ObjectNode) Json.read("""
                {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q", "namespace": "default"},
                 "spec": {"hard": {"count/widgets.example.org": "2"}}}"""));
        awaitUsed(0);
        int open = feed.open.get();
        for (int round = 0; round < 2; round++) {
            define();
            assertThat(create(1)).isEmpty();
            assertThat(create(2)).isEmpty();
            for (int i = 3; i < 6; i++) {
                assertThat(create(i)).as("also after the first refusal").contains("exceeded quota: q");
            }
            awaitUsed(2);
            cluster.remove(widget(1));
            assertThat(create(3)).isEmpty();
            assertThat(create(4)).contains("exceeded quota: q");
            cluster.remove(widget(2));
            cluster.remove(widget(3));
            cluster.erase(DEFINITION);
            awaitUsed(0);
            await("the kind is not followed any more").until(() -> feed.open.get() == open);
        }
    }
}
