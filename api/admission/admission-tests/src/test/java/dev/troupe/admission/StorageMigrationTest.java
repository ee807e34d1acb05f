package dev.troupe.admission;

import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.admission.dynamic.TimeLimit;
import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ApiServerSettings;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WebhookServer;
import dev.troupe.authentication.Tokens;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.resource.migration.StorageMigrationController;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Migrations of a kind whose number is {@code spec.size} in v1. In v2 a webhook may name it {@code spec.count}. */
final class StorageMigrationTest {
    private static final String WIDGETS = "widgets.example.com";
    private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final ResourceKey DEFINITION =
            ResourceKey.clusterScoped(Resources.CUSTOM_RESOURCE_DEFINITIONS, WIDGETS);
    private static final String VERSIONS = """
        [{name: v1, served: true, storage: %s, schema: {openAPIV3Schema: {type: object, properties: {
           spec: {type: object, properties: {size: {type: integer}}}}}}},
         {name: v2, served: true, storage: %s, schema: {openAPIV3Schema: {type: object, properties: {
           spec: {type: object, properties: {size: {type: integer, maximum: 0}, count: {type: integer}, mode: {type: string, default: fast}}}}}}}]""";

    private final ActorTestKit actors = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock(Instant.now()).driving(ActorTime.of(actors.system())::advance);
    private final Kinds kinds = Kinds.ofCluster();
    private final InMemoryCluster cluster = new InMemoryCluster(clock, kinds);
    private final CompletableFuture<Long> encrypted = new CompletableFuture<>();
    private ServerFixture server;
    private WebhookServer hooks;
    private Controller.Context context;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture(clock, UnaryOperator.identity(), kinds, Tokens.of(Map.of()), cluster);
        hooks = new WebhookServer("127.0.0.1");
        AdmissionSettings settings =
                ApiServerSettings.from(ConfigFactory.load()).admission();
        ObjectClient admitted = AdmissionChain.before(
                cluster,
                cluster,
                kinds,
                settings,
                server.ports.hooks(),
                new TimeLimit(clock, false),
                AuditAnnotations.NONE);
        context = new Controller.Context(admitted, cluster, new RecordedEvents(), clock);
    }

    @AfterEach
    void stop() {
        actors.shutdownTestKit();
        hooks.close();
        server.close();
    }

    private static void ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    }

    /** Objects in v1, whose kind is then stored in v2. */
    private void createFormer(int count, String conversion) throws Exception {
        ok(server.post(
                DEFINITIONS,
                yaml("""
            {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %s}, spec: {group: example.com,
             scope: Namespaced, names: {plural: widgets, kind: Widget}, conversion: %s, versions: %s}}""".formatted(WIDGETS, conversion, VERSIONS.formatted(true, false)))
                        .toString()));
        cluster.edit(DEFINITION, tree -> {
            Json.child(tree, "status").set("acceptedNames", tree.at("/spec/names"));
            Conditions.set(Json.child(tree, "status"), "Established", true, clock.instant());
        });
        storeIn("v1");
        for (int i = 0; i < count; i++) {
            ok(server.post(
                    "/apis/example.com/v1/namespaces/default/widgets?fieldManager=alice",
                    yaml("{apiVersion: example.com/v1, kind: Widget, metadata: {name: w%d}, spec: {size: 3}}"
                                    .formatted(i))
                            .toString()));
        }
        storeIn("v2");
    }

    private void storeIn(String version) throws Exception {
        String versions = VERSIONS.formatted(version.equals("v1"), version.equals("v2"));
        ok(server.patch(
                DEFINITIONS + '/' + WIDGETS,
                "application/merge-patch+json",
                yaml("{spec: {versions: " + versions + "}}").toString()));
        kinds.setCustom(List.of(CustomDefinition.of(cluster.existing(DEFINITION).tree(), cluster.head())));
    }

    private ResourceKey migration(String name, String group, String resource) {
        return cluster.create(yaml("""
            {apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, metadata: {name: %s},
             spec: {resource: {group: '%s', resource: %s}}}""".formatted(name, group, resource))).key();
    }

    /** Does what the entity does. */
    private ActorRef<Controller.SelfChanged> run(ResourceKey key) {
        ActorRef<Controller.SelfChanged> controller =
                actors.spawn(new StorageMigrationController(() -> encrypted).start(key, context));
        cluster.follow(
                FeedFilter.of(key.resource()).named(key.name()),
                change -> controller.tell(new Controller.SelfChanged(change.object())));
        return controller;
    }

    private ResourceKey migrate() {
        ResourceKey key = migration("m", "example.com", "widgets");
        run(key);
        return key;
    }

    private void passTimeUntil(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            clock.advance(Duration.ofMillis(500));
            return condition.call();
        });
    }

    private String message(ResourceKey key, String type) {
        return Json.text(Conditions.find(cluster.existing(key).view(), type), "message");
    }

    private void awaitCondition(ResourceKey key, String type) {
        passTimeUntil(() -> Conditions.isTrue(cluster.existing(key).view(), type));
    }

    private long storedIn(String version) {
        return cluster.committed(WIDGETS).stream()
                .filter(widget -> widget.apiVersion().endsWith(version))
                .count();
    }

    private List<String> storedVersions() {
        return Json.texts(cluster.existing(DEFINITION).view().at("/status/storedVersions"));
    }

    private void refuseOne(ApiException refusal) {
        cluster.refuse(request -> request.key().name().equals("w0") ? refusal : null);
    }

    @Test
    void rewritesEachObjectAndChangesNoOwner() throws Exception {
        createFormer(45, "{strategy: None}");
        JsonNode before = cluster.committed(WIDGETS).getFirst().view();
        assertThat(storedVersions()).containsExactly("v1", "v2");
        ResourceKey key = migrate();
        awaitCondition(key, "Succeeded");

        assertThat(storedIn("v2")).isEqualTo(45);
        JsonNode after = cluster.committed(WIDGETS).getFirst().view();
        assertThat(after.path("spec").toString()).isEqualTo("{\"size\":3,\"mode\":\"fast\"}");
        assertThat(after.at("/metadata/managedFields")).isNotEmpty().isEqualTo(before.at("/metadata/managedFields"));
        assertThat(after.at("/metadata/generation").asInt()).isEqualTo(1);
        assertThat(storedVersions()).containsExactly("v2");
        assertThat(message(DEFINITION, "StorageMigrating")).endsWith("the stored versions have been updated");
        assertThat(Conditions.status(cluster.existing(key).view(), "Running")).isEqualTo("False");
    }

    @Test
    void waitsForAConversionWebhookThatFails() throws Exception {
        hooks.answer("/convert", _ -> "no review");
        createFormer(
                2,
                "{strategy: Webhook, webhook: {conversionReviewVersions: [v1], clientConfig: " + hooks.at("/convert")
                        + "}}");
        ResourceKey key = migrate();
        passTimeUntil(() -> message(key, "Running").startsWith("2/2 not yet migrated. Trying again"));
        assertThat(Conditions.isTrue(cluster.existing(DEFINITION).view(), "StorageMigrating"))
                .isTrue();

        hooks.answer("/convert", request -> {
            ObjectNode review = yaml(
                    "{apiVersion: apiextensions.k8s.io/v1, kind: ConversionReview, response: {result: {status: Success}}}");
            ArrayNode objects = Json.child(review, "response")
                    .put("uid", Json.text(request, "uid"))
                    .putArray("convertedObjects");
            for (JsonNode from : request.path("objects")) {
                ObjectNode to = from.<ObjectNode>deepCopy().put("apiVersion", "example.com/v2");
                to.putObject("spec").set("count", from.at("/spec/size"));
                objects.add(to);
            }
            return review.toString();
        });
        awaitCondition(key, "Succeeded");
        assertThat(cluster.committed(WIDGETS)).hasSize(2).allSatisfy(widget -> {
            assertThat(widget.view().at("/spec/count").asInt()).isEqualTo(3);
            assertThat(widget.view().findValuesAsText("manager")).containsExactly("alice");
        });
    }

    @Test
    void resumesAfterAFailoverWithoutRepeatingWrites() throws Exception {
        createFormer(30, "{strategy: None}");
        refuseOne(ApiException.unavailable("away", 1));
        ResourceKey key = migration("m", "example.com", "widgets");
        ActorRef<Controller.SelfChanged> first = run(key);
        passTimeUntil(() -> storedIn("v2") == 29);
        actors.stop(first);
        assertThat(storedVersions()).containsExactly("v1", "v2");

        List<String> written = new CopyOnWriteArrayList<>();
        cluster.refuse(request -> {
            written.add(request.key().name());
            return null;
        });
        run(key);
        awaitCondition(key, "Succeeded");
        assertThat(written).containsOnly("w0", "m", WIDGETS);
    }

    @Test
    void followsADefinitionThatChangesMeanwhile() throws Exception {
        createFormer(3, "{strategy: None}");
        refuseOne(ApiException.unavailable("away", 1));
        ResourceKey key = migrate();
        passTimeUntil(() -> storedIn("v2") == 2);
        storeIn("v1");
        awaitCondition(key, "Succeeded");
        assertThat(storedIn("v1")).isEqualTo(3);
        assertThat(storedVersions()).containsExactly("v1");
    }

    @Test
    void failsForARefusedObjectAndThenLetsTheNextMigrationRun() throws Exception {
        createFormer(3, "{strategy: None}");
        refuseOne(ApiException.badRequest("denied"));
        ResourceKey first = migration("a", "example.com", "widgets");
        ResourceKey second = migrate();
        clock.advance(Duration.ofSeconds(30));
        assertThat(cluster.existing(second).view().has("status")).isFalse();
        run(first);
        awaitCondition(first, "Failed");
        awaitCondition(second, "Failed");
        assertThat(message(first, "Failed")).endsWith("widgets.example.com/default/w0: denied");
        assertThat(message(DEFINITION, "StorageMigrating")).isEqualTo("The migration has failed");
        assertThat(storedVersions()).containsExactly("v1", "v2");
    }

    @Test
    void failsIfTheDefinitionGoes() throws Exception {
        createFormer(1, "{strategy: None}");
        refuseOne(ApiException.unavailable("away", 1));
        ResourceKey key = migrate();
        awaitCondition(key, "Running");
        cluster.delete(DEFINITION);
        awaitCondition(key, "Failed");
    }

    @Test
    void failsForAnUnknownResourceAfterAMinute() {
        ResourceKey key = migrate();
        awaitCondition(key, "Failed");
        assertThat(clock.instant())
                .isAfterOrEqualTo(
                        cluster.existing(key).metadata().creationTimestamp().plusSeconds(60));
        assertThat(message(key, "Failed")).isEqualTo("resource does not exist in discovery");
    }

    @Test
    void succeedsForSecretsOnlyWhenAllRowsHaveTheNewestKey() {
        ResourceKey key = migration("m", "", "secrets");
        run(key);
        awaitCondition(key, "Running");
        assertThat(message(key, "Succeeded")).isEmpty();
        encrypted.complete(3L);
        awaitCondition(key, "Succeeded");
        assertThat(message(key, "Succeeded")).contains("Rewritten rows: 3");
    }

    @Test
    void failsIfASecretMayHaveAnOlderKey() {
        encrypted.completeExceptionally(new IllegalStateException("node-3 does not answer"));
        ResourceKey key = migration("m", "", "secrets");
        run(key);
        awaitCondition(key, "Failed");
        assertThat(message(key, "Failed"))
                .contains("older key", "create the migration again", "node-3 does not answer");
        assertThat(message(key, "Succeeded")).isEmpty();
    }

    @Test
    void saysThatOtherBuiltInKindsHaveOneStoredForm() {
        ResourceKey key = migration("m", "", "configmaps");
        run(key);
        awaitCondition(key, "Succeeded");
        assertThat(message(key, "Succeeded")).contains("Nothing was rewritten");
    }
}
