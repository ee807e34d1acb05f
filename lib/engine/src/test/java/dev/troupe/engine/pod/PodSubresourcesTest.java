package dev.troupe.engine.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.engine.Decision;
import dev.troupe.engine.ObjectEngine;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The effects of writes to a pod's subresources. */
class PodSubresourcesTest {
    private static final ResourceKey KEY = new ResourceKey("pods", "default", "web");
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.5Z");

    private static ObjectNode bound(String pod, String binding) {
        ObjectNode tree = (ObjectNode) Json.read(pod);
        new PodStrategy().applySubresource(KEY, "binding", tree, (ObjectNode) Json.read(binding), NOW);
        return tree;
    }

    @Test
    void theNodeIsWrittenOnceWithItsCondition() {
        ObjectNode pod = bound(
                "{\"metadata\":{\"name\":\"web\"},\"spec\":{},\"status\":{\"conditions\":[{\"type\":\"PodScheduled\","
                        + "\"status\":\"False\",\"reason\":\"Unschedulable\",\"message\":\"no room\"}]}}",
                "{\"target\":{\"kind\":\"Node\",\"name\":\"n1\"}}");
        assertThat(pod.toString())
                .isEqualTo("{\"metadata\":{\"name\":\"web\"},\"spec\":{\"nodeName\":\"n1\"},\"status\":{\"conditions\":"
                        + "[{\"type\":\"PodScheduled\",\"status\":\"True\","
                        + "\"lastTransitionTime\":\"2026-01-01T00:00:00Z\"}]}}");
    }

    @Test
    void theConditionTellsOfWhichGenerationItIs() {
        ObjectNode pod = bound("{\"metadata\":{\"generation\":3},\"spec\":{}}", "{\"target\":{\"name\":\"n1\"}}");
        assertThat(pod.at("/status/conditions/0/observedGeneration").asInt()).isEqualTo(3);
        assertThat(pod.at("/metadata/generation").asInt()).isEqualTo(3);
    }

    @Test
    void annotationsOfTheBindingGoToThePod() {
        ObjectNode pod = bound(
                "{\"metadata\":{\"annotations\":{\"a\":\"1\",\"b\":\"1\"}},\"spec\":{}}",
                "{\"metadata\":{\"annotations\":{\"b\":\"2\"}},\"target\":{\"name\":\"n1\"}}");
        assertThat(pod.at("/metadata/annotations").toString()).isEqualTo("{\"a\":\"1\",\"b\":\"2\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "{}|{}|{}|400|target.name: Required value",
                "{}|{\"nodeName\":\"n0\"}|{\"name\":\"n1\"}|409|pod web is already assigned to node \"n0\"",
                "{}|{\"schedulingGates\":[{\"name\":\"a/b\"}]}|{\"name\":\"n1\"}|409"
                        + "|pod web has non-empty .spec.schedulingGates",
                "{\"deletionTimestamp\":\"2026-01-01T00:00:00Z\"}|{}|{\"name\":\"n1\"}|409"
                        + "|pod web is being deleted, cannot be assigned to a host",
            })
    void refuses(String metadata, String spec, String target, int code, String message) {
        String pod = "{\"metadata\":" + metadata + ",\"spec\":" + spec + "}";
        assertThatThrownBy(() -> bound(pod, "{\"target\":" + target + "}"))
                .isInstanceOfSatisfying(ApiException.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo(code);
                    assertThat(refusal.text()).contains(message);
                });
    }

    @Test
    void theListOfEphemeralContainersIsReplacedAlsoByNone() {
        ObjectNode pod = (ObjectNode) Json.read("{\"spec\":{\"nodeName\":\"n1\"}}");
        for (String list : new String[] {"[{\"name\":\"a\"}]", "[{\"name\":\"a\"},{\"name\":\"b\"}]"}) {
            ObjectNode body =
                    (ObjectNode) Json.read("{\"spec\":{\"nodeName\":\"other\",\"ephemeralContainers\":" + list + "}}");
            new PodStrategy().applySubresource(KEY, "ephemeralcontainers", pod, body, NOW);
            assertThat(pod.at("/spec/ephemeralContainers").toString()).isEqualTo(list);
        }
        new PodStrategy().applySubresource(KEY, "ephemeralcontainers", pod, Json.object(), NOW);
        assertThat(pod.toString())
                .as("nothing else is taken from the body; validation refuses the removal")
                .isEqualTo("{\"spec\":{\"nodeName\":\"n1\"}}");
    }

    @Test
    void aResizeTakesNothingButResourcesFromTheBody() {
        ObjectNode pod =
                (ObjectNode) Json.read("{\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"x\",\"resources\":"
                        + "{\"requests\":{\"cpu\":\"1\"}}}]},\"status\":{\"qosClass\":\"Burstable\"}}");
        ObjectNode body = (ObjectNode)
                Json.read(
                        "{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"nodeName\":\"other\","
                                + "\"containers\":[{\"name\":\"a\",\"image\":\"y\",\"resources\":{\"requests\":{\"cpu\":\"2\"}}}]}}");
        new PodStrategy().applySubresource(KEY, "resize", pod, body, NOW);
        assertThat(pod.toString())
                .isEqualTo("{\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"x\",\"resources\":"
                        + "{\"requests\":{\"cpu\":\"2\"}}}]},\"status\":{\"qosClass\":\"Burstable\"}}");
    }

    @Test
    void aResizeKeepsTheQualityOfService() {
        ObjectNode pod = (ObjectNode)
                Json.read("{\"spec\":{\"containers\":[{\"name\":\"a\"}]},\"status\":{\"qosClass\":\"BestEffort\"}}");
        ObjectNode body = (ObjectNode) Json.read(
                "{\"spec\":{\"containers\":[{\"name\":\"a\",\"resources\":{\"requests\":{\"cpu\":\"1\"}}}]}}");
        assertThatThrownBy(() -> new PodStrategy().applySubresource(KEY, "resize", pod, body, NOW))
                .isInstanceOfSatisfying(ApiException.class, refusal -> {
                    assertThat(refusal.code()).isEqualTo(422);
                    assertThat(refusal.text()).contains("Pod QOS Class may not change as a result of resizing");
                });
    }

    @Test
    void aPodThatWasBestEffortForItsEmptyResourcesCanBeResizedAndKeepsItsClass() {
        String pod = """
                {"spec":{"resources":{},"containers":[{"name":"a","resources":{"requests":{"cpu":"%s"}}}]},
                 "status":{"qosClass":"BestEffort"}}""";
        ObjectNode stored = (ObjectNode) Json.read(pod.formatted("1"));
        new PodStrategy().applySubresource(KEY, "resize", stored, (ObjectNode) Json.read(pod.formatted("2")), NOW);
        assertThat(stored).isEqualTo(Json.read(pod.formatted("2")));
    }

    @Test
    void aClientThatOmitsTheResourcesOfThePodKeepsThem() {
        ObjectNode stored = (ObjectNode) Json.read("""
                {"spec":{"resources":{"requests":{"cpu":"1"}},"containers":[{"name":"a"}]}}""");
        ObjectNode sent = (ObjectNode) Json.read("""
                {"spec":{"containers":[{"name":"a"}]}}""");
        ObjectNode resized = stored.deepCopy();
        new PodStrategy().applySubresource(KEY, "resize", resized, sent, NOW);
        assertThat(resized).isEqualTo(stored);
        new PodStrategy().prepareUpdate(stored, sent);
        assertThat(sent).isEqualTo(stored);
    }

    private static StoredObject committed(Decision decision, long revision) {
        Decision.Persist persist = (Decision.Persist) decision;
        persist.entry().committedAt(revision);
        return persist.entry().object();
    }

    private static WriteOptions options(String manager) {
        return new WriteOptions(
                new UserInfo("alice", List.of()), false, manager, false, FieldValidation.STRICT, NOW.plusSeconds(10));
    }

    /** The manifest also has fields that the subresource ignores, and that others own. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "resize|{\"containers\":[{\"name\":\"a\",\"image\":\"other\",\"resources\":{\"requests\":{\"cpu\":\"2\"}}}]}"
                        + "|{\"f:containers\":{\"k:{\\\"name\\\":\\\"a\\\"}\":{\".\":{},\"f:resources\":{\"f:requests\":{\"f:cpu\":{}}}}}}",
                "ephemeralcontainers|{\"containers\":[{\"name\":\"a\",\"image\":\"other\"}],\"ephemeralContainers\":[{\"name\":\"e\",\"image\":\"sh\"}]}"
                        + "|{\"f:ephemeralContainers\":{\"k:{\\\"name\\\":\\\"e\\\"}\":{\".\":{},\"f:image\":{},\"f:name\":{}}}}",
            })
    void anApplyOwnsOnlyTheFieldsOfItsSubresource(String subresource, String spec, String owned) {
        ObjectEngine pods = new ObjectEngine(Kinds.builtIn().get("pods"), new PodStrategy(), () -> "uid-1");
        ObjectNode pod =
                (ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"web\","
                        + "\"namespace\":\"default\"},\"spec\":{\"containers\":[{\"name\":\"a\",\"image\":\"x\",\"resources\":"
                        + "{\"requests\":{\"cpu\":\"1\"}}}]}}");
        StoredObject created = committed(pods.decide(null, new WriteRequest.Create(KEY, pod, options("a")), NOW), 1);
        String config =
                "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"web\",\"labels\":{\"l\":\"m\"}},"
                        + "\"spec\":" + spec + "}";
        WriteOptions forced =
                new WriteOptions(options("b").caller(), false, "b", true, FieldValidation.STRICT, NOW.plusSeconds(10));
        WriteRequest.Patch apply = new WriteRequest.Patch(
                KEY, subresource, WriteRequest.PatchType.APPLY, config.getBytes(StandardCharsets.UTF_8), forced);
        ObjectNode changed = committed(pods.decide(created, apply, NOW), 2).tree();
        assertThat(changed.at("/spec/containers/0/image").asText()).isEqualTo("x");
        assertThat(changed.at("/metadata").has("labels")).isFalse();
        assertThat(changed.at("/metadata/managedFields"))
                .filteredOn(entry -> entry.path("manager").asText().equals("b"))
                .singleElement()
                .satisfies(entry -> {
                    assertThat(entry.path("subresource").asText()).isEqualTo(subresource);
                    assertThat(entry.path("fieldsV1")).isEqualTo(Json.read("{\"f:spec\":" + owned + "}"));
                });
    }

    @Test
    void aStatusWithoutTheClaimsKeepsThem() {
        ObjectNode pod = (ObjectNode) Json.read("{\"status\":{\"resourceClaimStatuses\":[{\"name\":\"gpu\"}]}}");
        ObjectNode next = (ObjectNode) Json.read("{\"status\":{}}");
        new PodStrategy().prepareStatusUpdate(pod, next);
        assertThat(next).isEqualTo(pod);
    }
}
