package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.Timestamps;
import dev.troupe.api.codec.YamlDocuments;
import dev.troupe.testkit.ManualClock;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The API of DeviceTaintRules and StorageVersionMigrations. The first test has the steps of their conformance tests. */
final class RulesAndMigrationsApiTest {
    private static final String RULES = "/apis/resource.k8s.io/v1/devicetaintrules";
    private static final String MIGRATIONS = "/apis/storagemigration.k8s.io/v1/storageversionmigrations";
    private static final String RULE = "apiVersion: resource.k8s.io/v1, kind: DeviceTaintRule";
    private static final String MIGRATION = "apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration";
    private static final String RULE_SPEC = "{deviceSelector: {}, taint: {key: hot, value: very, effect: None}}";
    private static final String MIGRATION_SPEC = "{resource: {group: '', resource: foo}}";
    private static final String MERGE = "application/merge-patch+json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final String CONDITION =
            "{type: %s, status: 'True', reason: Test, message: m, lastTransitionTime: '2026-01-01T00:00:00Z'}";

    private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final ManualClock clock = new ManualClock(start);
    private ServerFixture server;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture(clock, UnaryOperator.identity());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String json(String yaml) {
        return YamlDocuments.one(yaml.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private static String object(String type, String spec) {
        return json("{%s, metadata: {name: a, labels: {test: a}}, spec: %s}".formatted(type, spec));
    }

    private static ObjectNode ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return (ObjectNode) Json.read(response.body());
    }

    private static List<String> refused(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(422);
        return Json.read(response.body()).at("/details/causes").findValuesAsText("field");
    }

    private HttpResponse<String> merge(String path, String yaml) throws Exception {
        return server.patch(path, MERGE, json(yaml));
    }

    private HttpResponse<String> setConditions(String path, String... types) throws Exception {
        return merge(
                path + "/a/status",
                "{status: {conditions: %s}}"
                        .formatted(Stream.of(types).map(CONDITION::formatted).toList()));
    }

    private String row(String path) throws Exception {
        JsonNode table =
                ok(server.send(server.request(path).header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io")));
        return String.join(" ", Json.texts(table.at("/rows/0/cells")));
    }

    static Stream<Arguments> kinds() {
        return Stream.of(Arguments.of(RULES, RULE, RULE_SPEC), Arguments.of(MIGRATIONS, MIGRATION, MIGRATION_SPEC));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void supportsAllOperations(String path, String type, String spec) throws Exception {
        String plural = path.substring(path.lastIndexOf('/') + 1);
        String version = path.substring(0, path.lastIndexOf('/'));
        assertThat(server.json(version).findValuesAsText("name")).contains(plural, plural + "/status");
        assertThat(server.json("/apis").findValuesAsText("groupVersion"))
                .contains(version.substring("/apis/".length()));
        assertThat(server.json("/openapi/v3" + version).path("paths").has(path)).isTrue();

        ObjectNode object = ok(server.post(path + "?fieldValidation=Strict", object(type, spec)));
        assertThat(server.json(path + "/a")).isEqualTo(object);
        object.withObject("/metadata/labels").put("step", "put");
        object = ok(server.put(path + "/a", object.toString()));
        object.withArray("/status/conditions").add(Json.read(json(CONDITION.formatted("Put"))));
        assertThat(ok(server.put(path + "/a/status", object.toString()))
                        .at("/status/conditions/0/type")
                        .asText())
                .isEqualTo("Put");

        for (String style :
                List.of("apply-patch+yaml", "strategic-merge-patch+json", "merge-patch+json", "json-patch+json")) {
            String word = style.substring(0, 4);
            String condition = CONDITION.formatted(word);
            String labels = "{%s, metadata: {name: a, labels: {%s: set}}}".formatted(type, word);
            String status = "{%s, metadata: {name: a}, status: {conditions: [%s]}}".formatted(type, condition);
            if (word.equals("json")) {
                labels = "[{op: add, path: /metadata/labels/json, value: set}]";
                status = "[{op: add, path: /status/conditions, value: [%s]}]".formatted(condition);
            }
            ok(server.patch(path + "/a?fieldManager=test", "application/" + style, json(labels)));
            object = ok(server.patch(path + "/a/status?fieldManager=test", "application/" + style, json(status)));
            assertThat(object.at("/metadata/labels/" + word).asText()).isEqualTo("set");
            assertThat(object.path("status").findValuesAsText("type")).contains(word);
        }
        assertThat(server.json(path + "?labelSelector=test%3Da").path("items"))
                .containsExactly(object.<JsonNode>without(List.of("apiVersion", "kind")));
        ok(server.delete(path + "/a"));
        assertThat(server.get(path + "/a").statusCode()).isEqualTo(404);
        ok(server.post(path, object(type, spec)));
        ok(server.delete(path + "?labelSelector=test%3Da"));
        assertThat(server.json(path).path("items")).isEmpty();

        String now = server.json(path).at("/metadata/resourceVersion").asText();
        try (Stream<String> events = server.http
                .send(
                        server.request(path + "?watch=1&resourceVersion=" + now).build(),
                        HttpResponse.BodyHandlers.ofLines())
                .body()) {
            ok(server.post(path, object(type, spec)));
            assertThat(Json.read(events.findFirst().orElseThrow()).path("type").asText())
                    .isEqualTo("ADDED");
        }
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void keepsAllFieldsThroughProtobuf(String path, String type, String spec) throws Exception {
        ok(server.post(path, object(type, spec)));
        JsonNode before = ok(setConditions(path, "Test"));
        byte[] wire = server.http
                .send(
                        server.request(path + "/a").header("Accept", PROTOBUF).build(),
                        HttpResponse.BodyHandlers.ofByteArray())
                .body();
        for (String part : List.of("/a", "/a/status")) {
            assertThat(ok(server.send(server.request(path + part)
                            .header("Content-Type", PROTOBUF)
                            .PUT(HttpRequest.BodyPublishers.ofByteArray(wire)))))
                    .isEqualTo(before);
        }
    }

    @Test
    void aTaintHasTheTimeOfItsEffect() throws Exception {
        JsonNode created = ok(server.post(RULES, object(RULE, RULE_SPEC)));
        assertThat(created.at("/spec/deviceSelector").isObject()).isTrue();
        clock.advance(Duration.ofMinutes(10));
        JsonNode same = ok(server.put(RULES + "/a", object(RULE, RULE_SPEC.replace("very", "less"))));
        assertThat(same.at("/spec/taint/timeAdded").asText()).isEqualTo(Timestamps.format(start));
        JsonNode changed = ok(merge(RULES + "/a", "{spec: {taint: {effect: NoExecute}}}"));
        assertThat(changed.at("/spec/taint/timeAdded").asText()).isEqualTo(Timestamps.format(clock.instant()));
        assertThat(changed.at("/metadata/generation").asInt()).isEqualTo(3);
        ok(merge(
                RULES + "/a",
                "{spec: {taint: {effect: NoSchedule, timeAdded: '%s'}}}"
                        .formatted(Timestamps.format(start.plusSeconds(300)))));
        assertThat(row(RULES)).isEqualTo("a hot less NoSchedule 5m 10m");
    }

    @Test
    void refusesBadRules() throws Exception {
        assertThat(refused(server.post(
                        RULES, object(RULE, "{deviceSelector: {driver: '', pool: A, device: a.b}, taint: {key: k}}"))))
                .containsOnly(
                        "spec.deviceSelector.driver",
                        "spec.deviceSelector.pool",
                        "spec.deviceSelector.device",
                        "spec.taint.effect");
        ok(server.post(RULES, object(RULE, RULE_SPEC)));
        assertThat(refused(setConditions(RULES, "a b c d e f g h i".split(" "))))
                .containsExactly("status.conditions");
    }

    @Test
    void theSpecAndTheResultOfAMigrationAreFinal() throws Exception {
        assertThat(refused(server.post(MIGRATIONS, object(MIGRATION, "{resource: {group: A, resource: a.b}}"))))
                .containsExactly("spec.resource.resource", "spec.resource.group");
        ok(server.post(MIGRATIONS, object(MIGRATION, "{resource: {group: apps, resource: deployments}}")));
        assertThat(row(MIGRATIONS)).isEqualTo("a deployments.apps Unknown");
        assertThat(refused(merge(MIGRATIONS + "/a", "{spec: {resource: {resource: other}}}")))
                .containsExactly("spec");
        ok(merge(MIGRATIONS + "/a/status", "{status: {resourceVersion: '7'}}"));
        assertThat(refused(merge(MIGRATIONS + "/a/status", "{status: {resourceVersion: '8'}}")))
                .containsExactly("status.resourceVersion");
        assertThat(refused(setConditions(MIGRATIONS, "Succeeded", "Failed"))).containsExactly("status.conditions");
        ok(setConditions(MIGRATIONS, "Succeeded"));
        assertThat(refused(setConditions(MIGRATIONS, "Running"))).containsExactly("status.conditions");
        assertThat(row(MIGRATIONS)).isEqualTo("a deployments.apps Succeeded");
    }

    @Test
    void migrationsHaveAnApiService() {
        server.followApiServices();
        ResourceKey migrations = ResourceKey.clusterScoped(Resources.API_SERVICES, "v1.storagemigration.k8s.io");
        await().until(() -> server.cluster.find(migrations).isPresent());
    }

    @Test
    void selectsSlicesByTheirPool() throws Exception {
        String slices = "/apis/resource.k8s.io/v1/resourceslices";
        ok(server.post(
                slices,
                object(
                        "apiVersion: resource.k8s.io/v1, kind: ResourceSlice",
                        "{driver: d.io, allNodes: true, pool: {name: p, resourceSliceCount: 1}}")));
        assertThat(ok(server.get(slices + "?fieldSelector=spec.pool.name%3Dp")).path("items"))
                .hasSize(1);
        assertThat(ok(server.get(slices + "?fieldSelector=spec.pool.name%3Dq")).path("items"))
                .isEmpty();
    }
}
