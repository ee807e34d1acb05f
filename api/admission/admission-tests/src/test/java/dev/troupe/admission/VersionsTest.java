package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.troupe.admission.dynamic.VersionedWrites;
import dev.troupe.admission.webhook.ConversionWebhook;
import dev.troupe.admission.webhook.WebhookClient;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WebhookServer;
import dev.troupe.authentication.Tokens;
import dev.troupe.conversion.Conversions;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.pki.Egress;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.testkit.InMemoryCluster;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A kind whose versions have different schemas and subresources. The expected values are those of Kubernetes 1.34. If there is a
 * webhook, it renames {@code spec.size} of v1 to {@code spec.count} of v2.
 */
@ParameterizedClass(name = "with webhook: {0}")
@ValueSource(booleans = {false, true})
final class VersionsTest {
    private static final String V1 = "/apis/example.com/v1/namespaces/default/parcels";
    private static final String V2 = "/apis/example.com/v2/namespaces/default/parcels";
    private static final String APPLY = "application/apply-patch+yaml";
    private static final String MERGE = "application/merge-patch+json";
    private static final ResourceKey KEY = new ResourceKey("parcels.example.com", "default", "a");
    private static final String DEFINITION = """
        {spec: {group: example.com, scope: Namespaced, names: {plural: parcels, kind: Parcel}, conversion: CONVERSION, versions: [
          {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, required: [spec], properties: {
            status: {type: object, properties: {phase: {type: string}}},
            spec: {type: object, properties: {size: {type: integer}, mode: {type: string, enum: [a, b]}, colour: {type: string},
              note: {type: string}, level: {type: integer, default: 1}}}}}}},
          {name: v2, served: true, storage: false, selectableFields: [{jsonPath: .spec.colour}],
            subresources: {status: {}, scale: {specReplicasPath: .spec.SIZE, statusReplicasPath: .status.ready}},
            schema: {openAPIV3Schema: {type: object, properties: {
            status: {type: object, properties: {phase: {type: string, enum: [Sent]}}},
            spec: {type: object, properties: {SIZE: {type: integer, maximum: 9}, colour: {type: string, default: red},
              mode: {type: string, x-kubernetes-validations: [{rule: self == oldSelf}]},
              note: {type: string}, level: {type: integer}, second: {type: string}}}}}}}]}}""";

    private final Kinds kinds = Kinds.ofCluster();
    private final boolean hasWebhook;
    private ServerFixture server;
    private WebhookServer hooks;

    VersionsTest(boolean hasWebhook) {
        this.hasWebhook = hasWebhook;
    }

    @BeforeEach
    void start() throws Exception {
        InstantSource clock = InstantSource.system();
        server = new ServerFixture(
                clock, UnaryOperator.identity(), kinds, Tokens.of(Map.of()), new InMemoryCluster(clock, kinds));
        hooks = new WebhookServer("127.0.0.1");
        hooks.answer("/convert", VersionsTest::converted);
        define(DEFINITION);
    }

    @AfterEach
    void stop() {
        hooks.close();
        server.close();
    }

    private void define(String definition) throws IOException {
        String conversion = hasWebhook
                ? "{strategy: Webhook, webhook: {conversionReviewVersions: [v1beta1], clientConfig: "
                        + hooks.at("/convert") + "}}"
                : "{strategy: None}";
        ObjectNode tree = yaml(definition.replace("SIZE", size()).replace("CONVERSION", conversion));
        kinds.setCustom(List.of(CustomDefinition.of(tree, server.cluster.head() + 1)));
    }

    private static String converted(JsonNode request) {
        ObjectNode review = Json.object();
        ObjectNode response = review.putObject("response");
        response.putObject("result").put("status", "Success");
        String wanted = Json.text(request, "desiredAPIVersion");
        for (JsonNode object : request.path("objects")) {
            boolean isToFirst = wanted.endsWith("/v1");
            if (object.get("spec") instanceof ObjectNode spec && spec.has(isToFirst ? "count" : "size")) {
                spec.set(isToFirst ? "size" : "count", spec.remove(isToFirst ? "count" : "size"));
            }
            response.withArray("convertedObjects").add(((ObjectNode) object).put("apiVersion", wanted));
        }
        return review.toString();
    }

    /** The name of the size in v2. */
    private String size() {
        return hasWebhook ? "count" : "size";
    }

    private static ObjectNode yaml(String text) throws IOException {
        return (ObjectNode) new YAMLMapper().readTree(text);
    }

    private ObjectNode fields(String text) throws IOException {
        return yaml('{' + text.replace("SIZE", size()) + '}');
    }

    private String parcel(String version, String text) throws IOException {
        ObjectNode parcel =
                fields(text).put("apiVersion", "example.com/" + version).put("kind", "Parcel");
        Json.child(parcel, "metadata").put("name", "a");
        return parcel.toString();
    }

    private HttpResponse<String> merge(String path, String text) throws Exception {
        return server.patch(path, MERGE, fields(text).toString());
    }

    private static JsonNode ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return Json.read(response.body());
    }

    private static void assertRefused(HttpResponse<String> response, int code, String field) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        assertThat(Json.read(response.body()).at("/details/causes/0/field").asText())
                .isEqualTo(field);
    }

    private JsonNode stored() {
        return server.cluster.existing(KEY).tree();
    }

    @Test
    void theVersionOfTheRequestValidatesAndGivesDefaultsAndTheStorageVersionPrunes() throws Exception {
        assertRefused(server.post(V1, parcel("v1", "spec: {mode: c}")), 422, "spec.mode");
        assertRefused(server.post(V2, parcel("v2", "spec: {SIZE: 10}")), 422, "spec." + size());
        String valid = parcel("v2", "spec: {SIZE: 2, mode: c, second: x}");
        JsonNode expected = fields("SIZE: 2, mode: c, colour: red, level: 1");

        assertThat(ok(server.post(V2 + "?dryRun=All", valid)).path("spec")).isEqualTo(expected);
        assertThat(server.cluster.find(KEY)).isEmpty();
        assertThat(ok(server.post(V2, valid)).path("spec")).isEqualTo(expected);
        assertThat(stored().path("spec")).isEqualTo(fields("size: 2, mode: c, colour: red, level: 1"));
    }

    @Test
    void readersGetNoDefaultsOfTheirOwnVersion() throws Exception {
        ok(server.post(V1, parcel("v1", "spec: {size: 2}")));
        JsonNode expected = fields("SIZE: 2, level: 1");

        assertThat(ok(server.get(V2 + "/a")).path("spec")).isEqualTo(expected);
        assertThat(ok(server.get(V2 + "?fieldSelector=spec.colour%3D")).at("/items/0/spec"))
                .isEqualTo(expected);
        assertThat(ok(server.get(V2 + "?watch=1&timeoutSeconds=1")).at("/object/spec"))
                .isEqualTo(expected);
        assertThat(ok(merge(V2 + "/a/status", "status: {phase: Sent}")).path("spec"))
                .isEqualTo(expected);
    }

    @Test
    void rulesCompareWithTheOldObjectInTheVersionOfTheRequest() throws Exception {
        ok(server.post(V1, parcel("v1", "spec: {size: 10, mode: a}")));

        ok(merge(V2 + "/a", "spec: {note: x}"));
        assertRefused(merge(V2 + "/a", "spec: {SIZE: 11}"), 422, "spec." + size());
        assertRefused(merge(V2 + "/a", "spec: {mode: b}"), 422, "spec.mode");
        ok(merge(V1 + "/a", "spec: {mode: b}"));
    }

    @Test
    void eachVersionHasItsOwnSubresources() throws Exception {
        ok(server.post(V2, parcel("v2", "spec: {}, status: {phase: Sent}")));
        ok(merge(V2 + "/a", "status: {phase: Sent}"));
        assertThat(stored().has("status")).isFalse();

        assertRefused(merge(V2 + "/a/status", "status: {phase: Other}"), 422, "status.phase");
        assertThat(ok(merge(V2 + "/a/status", "status: {phase: Sent}"))
                        .at("/metadata/generation")
                        .asInt())
                .isEqualTo(1);
        assertThat(ok(merge(V1 + "/a", "status: {phase: Other}"))
                        .at("/metadata/generation")
                        .asInt())
                .isEqualTo(2);

        assertThat(server.get(V2 + "/a/scale").statusCode()).isEqualTo(500);
        ok(merge(V2 + "/a/scale", "spec: {replicas: 3}"));
        assertThat(stored().at("/spec/size").asInt()).isEqualTo(3);
        String scale = "{apiVersion: autoscaling/v1, kind: Scale, spec: {replicas: 4}}";
        ok(server.patch(
                V2 + "/a/scale?fieldManager=scaler&force=true",
                APPLY,
                yaml(scale).toString()));
        assertThat(stored().at("/spec/size").asInt()).isEqualTo(4);
    }

    @Test
    void managersInDifferentVersionsShareAndContestFields() throws Exception {
        ok(server.patch(V2 + "/a?fieldManager=two", APPLY, parcel("v2", "spec: {SIZE: 1, note: x}")));
        assertRefused(
                server.patch(V1 + "/a?fieldManager=one", APPLY, parcel("v1", "spec: {size: 2}")),
                409,
                ".spec." + size());
        ok(server.patch(V1 + "/a?fieldManager=one", APPLY, parcel("v1", "spec: {size: 1}")));

        ok(server.patch(V2 + "/a?fieldManager=two", APPLY, parcel("v2", "spec: {mode: a}")));
        assertThat(stored().path("spec")).isEqualTo(fields("size: 1, mode: a, colour: red, level: 1"));

        ok(merge(V2 + "/a?fieldManager=editor", "spec: {SIZE: 5}"));
        assertThat(stored().at("/metadata/managedFields").findValuesAsText("manager"))
                .containsExactly("two", "editor");
        ok(server.patch(V1 + "/a?fieldManager=two", APPLY, parcel("v1", "spec: {note: z}")));
        assertThat(stored().path("spec")).isEqualTo(fields("size: 5, note: z, colour: red, level: 1"));
    }

    @Test
    void theStorageVersionCanBeWrittenWhileTheWebhookFails() throws Exception {
        ok(server.post(V2, parcel("v2", "spec: {SIZE: 1}")));
        hooks.answer("/convert", _ -> "{}");

        assertThat(ok(merge(V1 + "/a", "spec: {size: 2}")).at("/spec/size").asInt())
                .isEqualTo(2);
    }

    @Test
    void aWriteThatAnotherOvertakesIsDecidedAgain() throws Exception {
        ok(server.post(V2, parcel("v2", "spec: {}")));
        AtomicBoolean isFirst = new AtomicBoolean(true);
        server.cluster.refuse(_ -> {
            if (isFirst.getAndSet(false)) {
                server.cluster.edit(KEY, other -> Json.child(other, "spec").put("note", "other"));
            }
            return null;
        });

        ok(merge(V2 + "/a", "spec: {SIZE: 2}"));
        assertThat(stored().path("spec")).isEqualTo(fields("size: 2, note: other, colour: red, level: 1"));
        long revision = server.cluster.head();
        ok(merge(V2 + "/a", "spec: {SIZE: 2}"));
        assertThat(server.cluster.head()).isEqualTo(revision);
    }

    /** The way to an entity repeats all other writes. */
    @Test
    void aJsonPatchReachesItsEntityAsOne() throws Exception {
        ok(server.post(V2, parcel("v2", "spec: {}")));
        List<WriteRequest> sent = new CopyOnWriteArrayList<>();
        server.cluster.refuse(request -> {
            sent.add(request);
            return null;
        });

        String patch = "[{\"op\":\"add\",\"path\":\"/spec/note\",\"value\":\"x\"}]";
        ok(server.patch(V2 + "/a", "application/json-patch+json", patch));

        assertThat(stored().at("/spec/note").asText()).isEqualTo("x");
        assertThat(sent)
                .extracting(request -> ((WriteRequest.Patch) request).type())
                .containsOnly(WriteRequest.PatchType.JSON);
    }

    @Test
    void webhooksSeeAndChangeTheObjectOfTheRequest() throws Exception {
        BlockingQueue<JsonNode> seen = new LinkedBlockingQueue<>();
        hooks.respond("/change", request -> {
            seen.add(request);
            return WebhookServer.patch("[{\"op\":\"add\",\"path\":\"/status\",\"value\":{\"phase\":\"Sent\"}}]");
        });
        server.cluster.create(yaml("""
                {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: w},
                 webhooks: [{name: w.example.com, clientConfig: HOOK, sideEffects: None, admissionReviewVersions: [v1],
                  matchPolicy: Exact, rules: [{operations: ["*"], apiGroups: [example.com], apiVersions: [v2],
                  resources: [parcels, parcels/status]}]}]}""".replace("HOOK", hooks.at("/change"))));
        ok(server.post(V1, parcel("v1", "spec: {size: 1}")));
        assertThat(seen).isEmpty();

        ok(merge(V2 + "/a", "spec: {second: x}"));
        JsonNode request = seen.remove();
        assertThat(request.at("/requestKind/version").asText()).isEqualTo("v2");
        assertThat(request.at("/object/spec")).isEqualTo(fields("SIZE: 1, level: 1, second: x, colour: red"));
        assertThat(request.at("/oldObject/spec")).isEqualTo(fields("SIZE: 1, level: 1"));
        assertThat(stored().has("status")).isFalse();

        ok(merge(V2 + "/a/status", "status: {phase: Wrong}"));
        assertThat(stored().at("/status/phase").asText()).isEqualTo("Sent");
    }

    @Test
    void anObjectKeepsTheDefaultsOfItsOwnVersionAfterAnotherBecomesTheStoredOne() throws Exception {
        ok(server.post(V1, parcel("v1", "metadata: {finalizers: [example.com/keep]}, spec: {size: 10}")));
        define(DEFINITION
                .replace("v1, served: true, storage: true", "v1, served: true, storage: false")
                .replace("v2, served: true, storage: false", "v2, served: true, storage: true")
                .replace(
                        "note: {type: string}, level: {type: integer, default",
                        "note: {type: string, default: new}, level: {type: integer, default"));
        assertThat(ok(server.get(V2)).at("/items/0/spec")).isEqualTo(fields("SIZE: 10, level: 1, note: new"));

        // A deletion asks no webhook, so with one the object stays in v1.
        assertThat(ok(server.delete(V2 + "/a")).path("spec").has("colour")).isEqualTo(!hasWebhook);

        ok(merge(V1 + "/a", "spec: {size: 11}"));
        assertThat(stored().path("apiVersion").asText()).isEqualTo("example.com/v2");
        assertThat(stored().path("spec")).isEqualTo(fields("SIZE: 11, level: 1, note: new, colour: red"));
    }

    /** Troupe 0.3.0 did not check it by its own version, and did not prune it by the storage version. */
    @Test
    void anObjectOfAnEarlierReleaseCanBeReadChangedAndDeleted() throws Exception {
        server.cluster.put(KEY, (ObjectNode)
                Json.read(parcel("v1", "metadata: {namespace: default}, spec: {size: 10, second: x}")));

        JsonNode read = ok(server.get(V2 + "/a"));
        assertThat(read.path("spec")).isEqualTo(fields("SIZE: 10, second: x, level: 1"));
        ok(server.put(V2 + "/a", read.toString()));
        assertThat(stored().path("spec")).isEqualTo(fields("size: 10, level: 1, colour: red"));
        ok(server.delete(V2 + "/a"));
    }

    @Test
    void controllersCanRemoveTheFinalizerOfAnObjectThatTheStorageVersionRefuses() throws Exception {
        ok(server.post(V2, parcel("v2", "metadata: {finalizers: [example.com/keep]}")));
        ok(server.delete(V2 + "/a"));

        byte[] patch = Json.write(fields("metadata: {finalizers: null}"));
        send(new WriteRequest.Patch(KEY, "", PatchType.MERGE, patch, WriteOptions.internal("test", Instant.now())));
        assertThat(server.cluster.find(KEY)).isEmpty();
    }

    private void send(WriteRequest request) {
        Conversions conversions =
                new Conversions(new ConversionWebhook(new WebhookClient(server.cluster, Egress.ofProcess())));
        new VersionedWrites(server.cluster, kinds, conversions, InstantSource.system())
                .write(request)
                .toCompletableFuture()
                .join();
    }
}
