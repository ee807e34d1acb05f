package dev.troupe.engine;

import static dev.troupe.engine.Decisions.NOW;
import static dev.troupe.engine.Decisions.OPTIONS;
import static dev.troupe.engine.Decisions.assertRefused;
import static dev.troupe.engine.Decisions.committed;
import static dev.troupe.engine.Decisions.engine;
import static dev.troupe.engine.Decisions.options;
import static dev.troupe.engine.Decisions.typeOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.protocol.object.WriteResponse.Outcome;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectEngineTest {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "settings");

    private final ObjectEngine engine = engine("configmaps", ResourceStrategy.PASSIVE);

    @Test
    void createsWithUidAndTime() {
        StoredObject created = committed(engine.decide(null, create("a"), NOW), 7);

        assertThat(created.tree().at("/metadata/uid").asText()).isEqualTo("uid-1");
        assertThat(created.tree().at("/metadata/creationTimestamp").asText()).isEqualTo("2026-01-02T03:04:05Z");
        assertThat(created.tree().at("/metadata/resourceVersion").asText()).isEqualTo("7");
    }

    @Test
    void aWriteThatExhaustsTheStackIsRefused() {
        ResourceStrategy recursive = new ResourceStrategy() {
            @Override
            public void prepareCreate(ObjectNode object, Instant now) {
                throw new StackOverflowError();
            }
        };

        assertRefused(() -> engine("configmaps", recursive).decide(null, create("a"), NOW), 400, "BadRequest");
    }

    @Test
    void leavesOutFieldsOfFeaturesThatAreOff() {
        ResourceKey key = new ResourceKey("leases.coordination.k8s.io", "default", "lock");
        ObjectNode lease = (ObjectNode) Json.read("""
                {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"namespace": "default", "name": "lock"},
                 "spec": {"holderIdentity": "a", "strategy": "OldestEmulationVersion"}}""");

        Decision made = engine(key.resource(), ResourceStrategy.PASSIVE)
                .decide(null, new WriteRequest.Create(key, lease, OPTIONS), NOW);

        assertThat(((Decision.Persist) made).answer().warnings())
                .containsExactly("spec.strategy: left out, because its feature is off by default in Kubernetes 1.37");
        assertThat(committed(made, 1).tree().path("spec").has("strategy"))
                .as("a field of a feature that is off")
                .isFalse();
    }

    @Test
    void aDriverGetsItsDefaultsAndIsReplacedOnlyWithItsVersion() {
        ResourceKey key = ResourceKey.clusterScoped("csidrivers.storage.k8s.io", "disk.example.com");
        ObjectNode driver = (ObjectNode) Json.read("{\"apiVersion\":\"storage.k8s.io/v1\",\"kind\":\"CSIDriver\","
                + "\"metadata\":{\"name\":\"disk.example.com\"},\"spec\":{}}");
        ObjectEngine drivers = engine(key.resource(), ResourceStrategy.PASSIVE);

        StoredObject present = committed(drivers.decide(null, new WriteRequest.Create(key, driver, OPTIONS), NOW), 1);

        assertThat(present.tree().at("/spec/preventPodSchedulingIfMissing")).hasToString("false");
        ObjectNode blind = present.tree();
        Json.child(blind, "metadata").remove("resourceVersion");
        assertThatThrownBy(() -> drivers.decide(present, new WriteRequest.Update(key, "", blind, OPTIONS), NOW))
                .hasMessageContaining("csidrivers.storage.k8s.io \"disk.example.com\" is invalid:"
                        + " metadata.resourceVersion: Invalid value: 0: must be specified for an update");
    }

    @Test
    void refusesToCreateTwice() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 1);

        assertRefused(() -> engine.decide(present, create("b"), NOW), 409, "AlreadyExists");
    }

    @Test
    void refusesResourceVersionOnCreate() {
        WriteRequest.Create create = create("a");
        Json.child(create.object(), "metadata").put("resourceVersion", "3");

        assertRefused(() -> engine.decide(null, create, NOW), 400, "BadRequest");
    }

    @Test
    void refusesUpdateFromAnOldRevision() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        assertRefused(() -> engine.decide(present, update(configMap("b"), "4", ""), NOW), 409, "Conflict");
    }

    /** On its own node, an entity gets the very same request again if its answer is late. */
    @Test
    void anUpdateThatIsSentAgainKeepsItsPrecondition() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);
        WriteRequest late = update(configMap("b"), "5", "");
        present = committed(engine.decide(present, late, NOW), 6);
        StoredObject newest = committed(engine.decide(present, update(configMap("c"), "6", ""), NOW), 7);

        assertRefused(() -> engine.decide(newest, late, NOW), 409, "Conflict");
    }

    @Test
    void refusesAnotherIncarnation() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        assertRefused(() -> engine.decide(present, update(configMap("b"), "", "other"), NOW), 409, "Conflict");
    }

    @Test
    void writesNoRowWhenNothingChanges() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        Decision decision = engine.decide(present, update(present.tree(), "", ""), NOW.plusSeconds(1));

        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Answer.class,
                        answer -> assertThat(answer.answer().outcome()).isEqualTo(Outcome.UNCHANGED));
    }

    @Test
    void keepsWhatOnlyTheClusterSets() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);
        ObjectNode body = configMap("b");
        Json.child(body, "metadata").put("creationTimestamp", "1999-01-01T00:00:00Z");

        StoredObject updated = committed(engine.decide(present, update(body, "", ""), NOW.plusSeconds(9)), 6);

        assertThat(updated.tree().at("/metadata/creationTimestamp").asText()).isEqualTo("2026-01-02T03:04:05Z");
        assertThat(updated.tree().at("/data/k").asText()).isEqualTo("b");
    }

    @Test
    void eventHoldsTheDifference() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        Decision decision = engine.decide(present, patch("{\"data\":{\"k\":null,\"l\":\"m\"}}"), NOW);

        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Persist.class,
                        persist -> assertThat(Objects.requireNonNull(
                                                persist.entry().event().mergePatch())
                                        .path("data"))
                                .isEqualTo(Json.read("{\"k\":null,\"l\":\"m\"}")));
    }

    @Test
    void deletesAtOnceWhatNothingHolds() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        assertThat(typeOf(engine.decide(present, delete(null), NOW))).isEqualTo(ChangeType.DELETED);
    }

    @Test
    void waitsForFinalizersAndGoesWithTheLast() {
        WriteRequest.Create create = create("a");
        Json.child(create.object(), "metadata").putArray("finalizers").add("example.com/wait");
        StoredObject present = committed(engine.decide(null, create, NOW), 5);

        StoredObject terminating = committed(engine.decide(present, delete(null), NOW), 6);
        assertThat(terminating.header().terminating()).isTrue();

        Decision last = engine.decide(terminating, patch("{\"metadata\":{\"finalizers\":null}}"), NOW);
        assertThat(typeOf(last)).isEqualTo(ChangeType.DELETED);
    }

    @Test
    void foregroundDeletionIsAFinalizer() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        StoredObject terminating = committed(engine.decide(present, delete("Foreground"), NOW), 6);

        assertThat(terminating.tree().at("/metadata/finalizers/0").asText()).isEqualTo("foregroundDeletion");
    }

    @Test
    void refusesWhatComesTooLate() {
        WriteRequest late = new WriteRequest.Create(KEY, configMap("a"), options(NOW.minusSeconds(1)));

        assertRefused(() -> engine.decide(null, late, NOW), 504, "Timeout");
    }

    @Test
    void refusesChangesOfWhatIsNotThere() {
        assertRefused(() -> engine.decide(null, patch("{}"), NOW), 404, "NotFound");
        assertRefused(() -> engine.decide(null, delete(null), NOW), 404, "NotFound");
    }

    @Test
    void appliesToTheRevisionAndUidThatTheConfigurationNames() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        assertRefused(() -> engine.decide(present, apply("resourceVersion: '4'"), NOW), 409, "Conflict");
        assertRefused(() -> engine.decide(present, apply("uid: other"), NOW), 409, "Conflict");
        assertRefused(() -> engine.decide(null, apply("uid: other"), NOW), 409, "Conflict");
        assertThat(typeOf(engine.decide(present, apply("resourceVersion: '5'"), NOW)))
                .isEqualTo(ChangeType.UPDATED);
    }

    @Test
    void refusesPatchesThatRenameOrMove() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);

        assertRefused(() -> engine.decide(present, patch("{\"metadata\":{\"name\":\"x\"}}"), NOW), 400, "BadRequest");
        assertRefused(() -> engine.decide(present, patch("{\"metadata\":null}"), NOW), 400, "BadRequest");
        assertRefused(
                () -> engine.decide(present, patch("{\"metadata\":{\"namespace\":\"x\"}}"), NOW), 400, "BadRequest");
    }

    @Test
    void wordsThePreconditionsOfDeletionsAsKubernetesDoes() {
        StoredObject present = committed(engine.decide(null, create("a"), NOW), 5);
        WriteRequest stale = new WriteRequest.Delete(KEY, null, null, null, "4", OPTIONS);

        assertThatThrownBy(() -> engine.decide(present, stale, NOW))
                .hasMessageContaining(
                        "Operation cannot be fulfilled on ConfigMap \"settings\": the ResourceVersion in the"
                                + " precondition (4) does not match the ResourceVersion in record (5). The object might"
                                + " have been modified");
    }

    private static ObjectNode configMap(String value) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", "settings").put("namespace", "default");
        object.putObject("data").put("k", value);
        return object;
    }

    private static WriteRequest.Create create(String value) {
        return new WriteRequest.Create(KEY, configMap(value), OPTIONS);
    }

    private static WriteRequest update(ObjectNode body, String revision, String uid) {
        ObjectNode metadata = Json.child(body, "metadata");
        metadata.put("resourceVersion", revision);
        if (!uid.isEmpty()) {
            metadata.put("uid", uid);
        }
        return new WriteRequest.Update(KEY, "", body, OPTIONS);
    }

    private static WriteRequest patch(String json) {
        return new WriteRequest.Patch(KEY, "", PatchType.MERGE, json.getBytes(StandardCharsets.UTF_8), OPTIONS);
    }

    @Test
    void applyCreatesNothingForThoseWhoMayNot() {
        WriteRequest apply = apply("labels: {a: b}");
        WriteRequest limited = apply.with(OPTIONS.withoutCreation("User \"alice\" cannot create"));
        assertThatThrownBy(() -> engine.decide(null, limited, NOW))
                .hasMessage("configmaps \"settings\" is forbidden: User \"alice\" cannot create");
        StoredObject present = committed(engine.decide(null, apply, NOW), 1);
        assertThat(typeOf(engine.decide(present, apply("labels: {a: c}").with(limited.options()), NOW)))
                .isEqualTo(ChangeType.UPDATED);
    }

    private static WriteRequest apply(String metadata) {
        String config = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings, " + metadata + "}\ndata: {l: m}\n";
        return new WriteRequest.Patch(KEY, "", PatchType.APPLY, config.getBytes(StandardCharsets.UTF_8), OPTIONS);
    }

    private static WriteRequest delete(@Nullable String propagation) {
        return new WriteRequest.Delete(KEY, null, propagation, null, null, OPTIONS);
    }
}
