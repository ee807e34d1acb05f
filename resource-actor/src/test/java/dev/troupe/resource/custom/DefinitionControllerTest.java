package dev.troupe.resource.custom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.resource.CountedFeed;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.time.Instant;
import java.time.InstantSource;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DefinitionControllerTest {
    private static final String RESOURCE = "configmaps";

    private final ActorTestKit testKit = ActorTestKit.create();
    private final InMemoryCluster cluster = new InMemoryCluster(InstantSource.system());
    private final CountedFeed feed = new CountedFeed(cluster);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private ResourceKey define(String name, String group, String metadata) {
        ObjectNode definition = (ObjectNode)
                Json.read("""
                {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition",
                 "metadata":{"name":"NAME"METADATA},
                 "spec":{"group":"GROUP","names":{"kind":"Widget","plural":"widgets"},"scope":"Namespaced",
             "versions":[{"name":"v1","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]},
             "status":{"storedVersions":["v1"]}}""".replace("NAME", name).replace("GROUP", group).replace("METADATA", metadata));
        cluster.put(definition);
        return ResourceKey.clusterScoped("customresourcedefinitions.apiextensions.k8s.io", name);
    }

    private void run() {
        testKit.spawn(DefinitionController.create(
                new Controller.Context(cluster, feed, new RecordedEvents(), InstantSource.system())));
    }

    private JsonNode condition(ResourceKey definition, String type) {
        for (JsonNode condition : cluster.existing(definition).tree().at("/status/conditions")) {
            if (Json.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        return Json.object();
    }

    @Test
    void groupsOfKubernetesShowTheirApproval() {
        ResourceKey own = define("widgets.example.com", "example.com", "");
        ResourceKey approved = define(
                "widgets.x.k8s.io",
                "x.k8s.io",
                ",\"annotations\":{\"api-approved.kubernetes.io\":\"https://github.com/kubernetes/x/1\"}");
        run();
        await().until(() -> condition(own, "Established").has("status")
                && condition(approved, "Established").has("status"));
        String type = "KubernetesAPIApprovalPolicyConformant";
        assertThat(condition(own, type)).isEmpty();
        assertThat(condition(approved, type).path("status").asText()).isEqualTo("True");
        assertThat(condition(approved, type).path("message").asText())
                .isEqualTo("approved in https://github.com/kubernetes/x/1");
    }

    /** More objects than are deleted at once. */
    @Test
    void allObjectsOfADeletedKindAreDeleted() {
        for (int i = 0; i < 450; i++) {
            ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
            object.putObject("metadata").put("name", "c" + i).put("namespace", "default");
            cluster.create(object);
        }
        ResourceKey definition = define(
                RESOURCE,
                "example.com",
                ",\"finalizers\":[\"customresourcecleanup.apiextensions.k8s.io\"],\"deletionTimestamp\":\""
                        + Instant.EPOCH + '"');
        run();
        await().until(() -> cluster.list(FeedFilter.of(RESOURCE)).objects().isEmpty());
        await().until(() -> cluster.find(definition)
                .map(object -> object.tree().at("/metadata/finalizers").isEmpty())
                .orElse(true));
        cluster.find(definition).ifPresent(_ -> cluster.erase(definition));
        await("only the definitions are followed").until(() -> feed.open.get() == 1);
    }
}
