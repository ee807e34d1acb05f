package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.admission.policy.PolicyStatusController;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteRequest.PatchType;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Admission policies with the rules of real entities. */
final class AdmissionPoliciesTest {
    private static final ResourceKey MAP = new ResourceKey("configmaps", "default", "c");
    private static final String SCOPE = ",'matchConstraints':{'resourceRules':[{'operations':['CREATE','UPDATE'],"
            + "'apiGroups':[''],'apiVersions':['v1'],'resources':['configmaps']}]}";

    private final InstantSource clock = InstantSource.system();
    private final InMemoryCluster cluster = new InMemoryCluster(clock);
    private final AdmissionChain client = TestChain.before(cluster, clock);

    @BeforeEach
    void createNamespace() {
        cluster.create(object("v1", "Namespace", "default", ""));
    }

    private static ObjectNode object(String apiVersion, String kind, String name, String more) {
        return (ObjectNode) Json.read(("{'apiVersion':'" + apiVersion + "','kind':'" + kind + "','metadata':{'name':'"
                        + name + "'}" + more + "}")
                .replace('\'', '"')
                .replace('`', '\''));
    }

    private static ObjectNode registration(String kind, String name, String spec) {
        return object("admissionregistration.k8s.io/v1", kind, name, ",'spec':{" + spec + "}");
    }

    private StoredObject write(WriteRequest request) {
        return client.write(request)
                .thenApply(WriteResponse::object)
                .toCompletableFuture()
                .join();
    }

    private WriteOptions options() {
        return WriteOptions.internal("test", clock.instant());
    }

    private StoredObject create(ObjectNode object) {
        return write(new WriteRequest.Create(Builders.key(object), object, options()));
    }

    private CompletableFuture<WriteResponse> patch(PatchType type, String body) {
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return client.write(new WriteRequest.Patch(MAP, "", type, json, options()))
                .toCompletableFuture();
    }

    @Test
    void expressionsMustCompile() {
        ObjectNode policy =
                registration("ValidatingAdmissionPolicy", "p", "'validations':[{'expression':'object.x +'}]" + SCOPE);
        assertThatThrownBy(() -> create(policy))
                .isInstanceOf(CompletionException.class)
                .satisfies(failure -> {
                    ApiException refusal = (ApiException) Failures.cause(failure);
                    assertThat(refusal.code()).isEqualTo(422);
                    assertThat(refusal.text())
                            .startsWith("ValidatingAdmissionPolicy.admissionregistration.k8s.io \"p\" is invalid:"
                                    + " spec.validations[0].expression: Invalid value: \"object.x +\": compilation failed:"
                                    + " ERROR: <input>:1:11: ");
                });
    }

    @Test
    void generationsCountChangesOfThePolicy() {
        String valid = "'validations':[{'expression':'true'}]" + SCOPE;
        StoredObject made = create(registration("ValidatingAdmissionPolicy", "p", valid));
        assertThat(made.tree().at("/metadata/generation").asInt()).isEqualTo(1);
        assertThat(made.tree().at("/spec/failurePolicy").asText()).isEqualTo("Fail");
        ObjectNode next = made.tree();
        Json.child(next, "spec").put("failurePolicy", "Ignore");
        assertThat(write(new WriteRequest.Update(made.key(), "", next, options()))
                        .tree()
                        .at("/metadata/generation")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void theStatusShowsMistakesWithTypes() {
        ActorSystem<?> controller = ActorSystem.create(
                PolicyStatusController.create(
                        new Controller.Context(cluster, cluster, new RecordedEvents(), clock), Kinds.builtIn()),
                "test",
                ConfigFactory.parseString("pekko.actor.provider = local")
                        .withFallback(ConfigFactory.defaultReference()));
        try {
            String onDeployments = SCOPE.replace("''", "'apps'").replace("configmaps", "deployments");
            create(registration(
                    "ValidatingAdmissionPolicy",
                    "right",
                    "'validations':[{'expression':'object.spec.replicas > 1 && object.metadata.namespace != ``'}]"
                            + onDeployments));
            create(registration(
                    "ValidatingAdmissionPolicy",
                    "wrong",
                    "'validations':[{'expression':'object.spec.replicas > `1`',"
                            + "'messageExpression':'`has ` + object.spec.replicas'}]" + onDeployments));
            JsonNode right = checked("right");
            assertThat(right.path("typeChecking").toString()).isEqualTo("{}");
            assertThat(right.path("observedGeneration").asInt()).isEqualTo(1);
            JsonNode warnings = checked("wrong").at("/typeChecking/expressionWarnings");
            assertThat(warnings.findValuesAsText("fieldRef"))
                    .containsExactly("spec.validations[0].expression", "spec.validations[0].messageExpression");
            assertThat(warnings.path(0).path("warning").asText())
                    .startsWith("apps/v1, Kind=Deployment: ERROR: <input>:1:22: found no matching overload for '_>_'"
                            + " applied to '(int, string)'");
            assertThat(warnings.path(1).path("warning").asText())
                    .contains("found no matching overload for '_+_' applied to '(string, int)'");
        } finally {
            controller.terminate();
        }
    }

    private JsonNode checked(String policy) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.VALIDATING_POLICIES, policy);
        return await().until(
                        () -> cluster.existing(key).tree().path("status"), status -> status.has("observedGeneration"));
    }

    /** Each patch is valid alone, so only a decision about the latest version keeps the limit. */
    @Test
    void concurrentWritesCannotBreakAPolicyTogether() {
        create(registration(
                "ValidatingAdmissionPolicy", "p", "'validations':[{'expression':'object.data.size() <= 4'}]" + SCOPE));
        create(registration("ValidatingAdmissionPolicyBinding", "b", "'policyName':'p','validationActions':['Deny']"));
        ObjectNode map = object("v1", "ConfigMap", "c", ",'data':{'first':'1'}");
        Json.child(map, "metadata").put("namespace", "default");
        create(map);
        List<CompletableFuture<Boolean>> writes = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            writes.add(
                    patch(PatchType.MERGE, "{'data':{'k" + i + "':'1'}}").handle((done, refused) -> refused == null));
        }
        long accepted = writes.stream().filter(CompletableFuture::join).count();
        assertThat(cluster.existing(MAP).tree().path("data").size()).isEqualTo(4);
        assertThat(accepted).isEqualTo(3);
    }

    @Test
    void whatAPolicyAddsHasNoOwnerAndStays() {
        create(registration(
                "MutatingAdmissionPolicy",
                "m",
                "'reinvocationPolicy':'Never','mutations':[{'patchType':'ApplyConfiguration','applyConfiguration':"
                        + "{'expression':'Object{metadata: Object.metadata{labels: {`by`: `policy`}}}'}}]" + SCOPE));
        create(registration("MutatingAdmissionPolicyBinding", "b", "'policyName':'m'"));
        String applied = "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'c','namespace':'default'},"
                + "'data':{'%s':'1'}}";
        for (String field : new String[] {"a", "b"}) {
            JsonNode object = patch(PatchType.APPLY, applied.formatted(field))
                    .join()
                    .object()
                    .tree();
            assertThat(object.at("/metadata/labels").toString()).isEqualTo("{\"by\":\"policy\"}");
            assertThat(object.path("data").toString()).isEqualTo("{\"" + field + "\":\"1\"}");
            assertThat(object.at("/metadata/managedFields")).hasSize(1);
            assertThat(object.at("/metadata/managedFields/0/fieldsV1").toString())
                    .isEqualTo("{\"f:data\":{\"f:" + field + "\":{}}}");
        }
    }
}
