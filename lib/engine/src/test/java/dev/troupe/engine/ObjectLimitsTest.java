package dev.troupe.engine;

import static dev.troupe.engine.Decisions.NOW;
import static dev.troupe.engine.Decisions.OPTIONS;
import static dev.troupe.engine.Decisions.assertRefused;
import static dev.troupe.engine.Decisions.committed;
import static dev.troupe.engine.Decisions.engine;
import static dev.troupe.engine.Decisions.typeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.object.Admission;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectLimitsTest {
    private static final ResourceKey DEPLOYMENT = new ResourceKey("deployments.apps", "default", "web");
    private static final ResourceKey REVISION = new ResourceKey("controllerrevisions.apps", "default", "web");
    private static final int LIMIT_BYTES = 1792 * 1024;

    @Test
    void refusesANameThatBecomesALongKeyOfManagedFields() {
        assertThat(create(DEPLOYMENT, deployment("V".repeat(15_000), "1")).body())
                .hasSizeGreaterThan(30_000);

        assertThatThrownBy(() -> create(DEPLOYMENT, deployment("V".repeat(60_000), "1")))
                .hasMessageContaining("\"web\" is invalid")
                .hasMessageContaining("the key k:{\"name\":\"VVV")
                .hasMessageContaining("has 60013 characters, and the limit is 16000");
    }

    @Test
    void refusesDeepNesting() {
        assertThat(create(REVISION, revision(nested(489))).revision()).isOne();

        assertThatThrownBy(() -> create(REVISION, revision(nested(490))))
                .hasMessageContaining("nested 491 levels deep with its managedFields, and the limit is 490");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e309", "-1.8e308", "1e1005", "1e-999999999"})
    void refusesNumbersThatClientsCannotDecode(String number) {
        assertThatThrownBy(() -> create(REVISION, revision("{\"n\":[" + number + "]}")))
                .hasMessageContaining("does not fit a 64-bit float");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.7e308", "4.9e-324", "18446744073709551616", "0.1"})
    void takesOtherNumbers(String number) {
        assertThat(create(REVISION, revision("{\"n\":" + number + "}"))
                        .view()
                        .at("/data/n")
                        .decimalValue())
                .isEqualByComparingTo(number);
    }

    @Test
    void refusesTooManyValues() {
        ObjectNode revision = revision("{}");
        ArrayNode list = Json.child(revision, "data").putArray("list");
        for (int i = 0; i < 200_000; i++) {
            list.add(0);
        }

        assertRefused(() -> create(REVISION, revision), 413, "RequestEntityTooLarge");
    }

    @Test
    void theLargestObjectStillGetsAStatusAndCanBeDeleted() {
        int rest = LIMIT_BYTES - create(DEPLOYMENT, deployment("A", "1")).body().length;
        StoredObject full = create(DEPLOYMENT, deployment("A", "1" + "x".repeat(rest)));

        assertRefused(() -> patch(full, "", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"), 413, "RequestEntityTooLarge");
        StoredObject reported = patch(full, "status", "{\"status\":{\"replicas\":1}}");
        assertThat(reported.body()).hasSizeGreaterThan(LIMIT_BYTES);
        WriteRequest.Delete delete = new WriteRequest.Delete(DEPLOYMENT, null, "Foreground", "", "", OPTIONS);
        assertThat(typeOf(decide(reported, delete))).isEqualTo(ChangeType.UPDATED);
    }

    @Test
    void aDeletionDoesNotFreeTheStatusFromItsLimit() {
        StoredObject small = create(DEPLOYMENT, deployment("A", "1"));
        String status = "{\"status\":{\"conditions\":[{\"type\":\"A\",\"status\":\"True\",\"message\":\"%s\"}]}}";
        int room = LIMIT_BYTES
                + LIMIT_BYTES / 10
                - patch(small, "status", status.formatted("x")).body().length;
        StoredObject full = patch(small, "status", status.formatted("x".repeat(room)));
        StoredObject leaving =
                committed(decide(full, new WriteRequest.Delete(DEPLOYMENT, null, "Foreground", "", "", OPTIONS)), 3);

        assertRefused(
                () -> patch(leaving, "status", status.formatted("x".repeat(room + 500))), 413, "RequestEntityTooLarge");
    }

    @Test
    void judgesWhatAWebhookHasAdded() {
        StoredObject current = create(DEPLOYMENT, deployment("A", "1"));
        ObjectNode mutated = current.tree();
        ((ObjectNode) mutated.at("/spec/template/spec/containers/0/env/0")).put("value", "x".repeat(LIMIT_BYTES));
        WriteRequest update = new WriteRequest.Update(
                DEPLOYMENT, "", current.tree(), OPTIONS.admitted(new Admission(1, mutated), Duration.ZERO));

        assertRefused(() -> decide(current, update), 413, "RequestEntityTooLarge");
    }

    @Test
    void refusesWhatAControllerHasComputedOutsideOfAType() {
        StoredObject current = create(DEPLOYMENT, deployment("A", "1"));
        ObjectNode next = current.tree();
        Json.child(next, "status")
                .putArray("conditions")
                .addObject()
                .put("type", "Late")
                .put("status", "True")
                .put("lastUpdateTime", "+10000-01-01T00:00:00Z");

        assertThatThrownBy(() -> decide(current, new WriteRequest.Update(DEPLOYMENT, "status", next, OPTIONS)))
                .hasMessageContaining("clients could not decode the object");
    }

    @Test
    void anObjectOfAnEarlierReleaseCanBeWrittenIfItGetsNoWorse() {
        ObjectNode tree = create(REVISION, revision("{}")).tree();
        tree.set("data", Json.read("{\"n\":1e1005,\"" + "k".repeat(60_000) + "\":" + nested(495) + "}"));
        StoredObject old = StoredObject.of(REVISION, tree).at(1);

        assertThat(patch(old, "", "{\"revision\":2}").view().path("revision").asInt())
                .isEqualTo(2);
    }

    @Test
    void anOversizedObjectOfAnEarlierReleaseGetsItsStatusButCannotGrow() {
        ObjectNode tree = create(DEPLOYMENT, deployment("A", "1")).tree();
        ((ObjectNode) tree.at("/spec/template/spec/containers/0/env/0")).put("value", "x".repeat(2_500_000));
        StoredObject old = StoredObject.of(DEPLOYMENT, tree).at(1);

        assertThat(patch(old, "status", "{\"status\":{\"replicas\":1}}")
                        .view()
                        .at("/status/replicas")
                        .asInt())
                .isOne();
        assertRefused(() -> patch(old, "", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"), 413, "RequestEntityTooLarge");
    }

    @Test
    void refusesNamesThatTheJournalCannotStore() {
        for (String name : new String[] {"a\0b", "a\nb", "r".repeat(600)}) {
            ResourceKey key = new ResourceKey("roles.rbac.authorization.k8s.io", "default", name);
            ObjectNode role = Json.object()
                    .put("apiVersion", "rbac.authorization.k8s.io/v1")
                    .put("kind", "Role");
            role.putObject("metadata").put("namespace", "default").put("name", name);

            assertRefused(() -> create(key, role), 422, "Invalid");
        }
    }

    private static StoredObject create(ResourceKey key, ObjectNode object) {
        ObjectEngine engine = engine(key.resource(), ResourceStrategy.PASSIVE);
        return committed(engine.decide(null, new WriteRequest.Create(key, object, OPTIONS), NOW), 1);
    }

    private static StoredObject patch(StoredObject current, String subresource, String patch) {
        byte[] body = Json.write(Json.read(patch));
        return committed(
                decide(current, new WriteRequest.Patch(current.key(), subresource, PatchType.MERGE, body, OPTIONS)), 2);
    }

    private static Decision decide(StoredObject current, WriteRequest request) {
        return engine(current.key().resource(), ResourceStrategy.PASSIVE).decide(current, request, NOW);
    }

    private static String nested(int levels) {
        return "{\"a\":".repeat(levels) + 1 + "}".repeat(levels);
    }

    private static ObjectNode revision(String data) {
        return (ObjectNode) Json.read("""
                {"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": {"namespace": "default", "name": "web"},
                 "revision": 1, "data": %s}""".formatted(data));
    }

    private static ObjectNode deployment(String variable, String value) {
        return (ObjectNode) Json.read("""
                {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"namespace": "default", "name": "web"},
                 "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}},
                  "spec": {"containers": [{"name": "web", "image": "web:1", "env": [{"name": "%s", "value": "%s"}]}]}}}}""".formatted(variable, value));
    }
}
