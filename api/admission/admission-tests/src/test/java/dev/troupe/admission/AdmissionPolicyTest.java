package dev.troupe.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Validating and mutating policies: what they refuse, report and change. */
final class AdmissionPolicyTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
    private static final String MERGE = "application/merge-patch+json";
    private static final String ON_MAPS = "\"matchConstraints\":{\"resourceRules\":[{\"operations\":[\"*\"],"
            + "\"apiGroups\":[\"\"],\"apiVersions\":[\"v1\"],\"resources\":[\"configmaps\"]}]}";
    private ServerFixture server;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void create(String kind, String name, String spec) {
        server.cluster.put(
                (ObjectNode) Json.read("{\"apiVersion\":\"admissionregistration.k8s.io/v1\",\"kind\":\"" + kind
                        + "\",\"metadata\":{\"name\":\"" + name + "\"},\"spec\":{"
                        + spec.replace('\'', '"').replace('`', '\'') + "}}"));
    }

    private void validate(String rules, String binding) {
        create("ValidatingAdmissionPolicy", "p", rules + "," + ON_MAPS);
        create("ValidatingAdmissionPolicyBinding", "b", "'policyName':'p'," + binding);
    }

    private void mutate(String mutation, String more) {
        create("MutatingAdmissionPolicy", "m", "'mutations':[" + mutation + "]," + ON_MAPS + more);
        create("MutatingAdmissionPolicyBinding", "b", "'policyName':'m'");
    }

    private static String map(String name, String data) {
        return "{\"metadata\":{\"name\":\"" + name + "\"},\"data\":{" + data + "}}";
    }

    private static JsonNode assertRefused(HttpResponse<String> response, int code, String message) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        JsonNode status = Json.read(response.body());
        assertThat(status.path("message").asText()).isEqualTo(message);
        return status;
    }

    @Test
    void aPolicyRefusesWhatViolatesIt() throws Exception {
        validate(
                "'variables':[{'name':'size','expression':'object.data.size()'}],'validations':["
                        + "{'expression':'variables.size < 2','messageExpression':'`too many: ` + string(variables.size)'},"
                        + "{'expression':'!(`x` in object.data)','message':'no x','reason':'Forbidden'}]",
                "'validationActions':['Deny']");
        String denied =
                "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ";
        JsonNode status =
                assertRefused(server.post(MAPS, map("a", "\"y\":\"1\",\"z\":\"2\"")), 422, denied + "too many: 2");
        assertThat(status.path("reason").asText()).isEqualTo("Invalid");
        assertThat(status.at("/details/causes/0/message").asText())
                .isEqualTo("ValidatingAdmissionPolicy 'p' with binding 'b' denied request: too many: 2");
        assertThat(assertRefused(server.post(MAPS, map("a", "\"x\":\"1\"")), 403, denied + "no x")
                        .path("reason")
                        .asText())
                .isEqualTo("Forbidden");
        assertThat(server.post(MAPS, map("a", "\"y\":\"1\"")).statusCode()).isEqualTo(201);
        assertRefused(server.patch(MAPS + "/a", MERGE, "{\"data\":{\"z\":\"1\"}}"), 422, denied + "too many: 2");
        server.cluster.remove(
                ResourceKey.clusterScoped("validatingadmissionpolicybindings.admissionregistration.k8s.io", "b"));
        assertThat(server.patch(MAPS + "/a", MERGE, "{\"data\":{\"z\":\"1\"}}").statusCode())
                .isEqualTo(200);
    }

    @Test
    void aPolicyOnlyWarns() throws Exception {
        validate("'validations':[{'expression':'false'}]", "'validationActions':['Warn','Audit']");
        HttpResponse<String> made = server.post(MAPS, map("a", ""));
        assertThat(made.statusCode()).isEqualTo(201);
        assertThat(made.headers().firstValue("Warning"))
                .contains("299 - \"Validation failed for ValidatingAdmissionPolicy 'p' with binding 'b': failed"
                        + " expression: false\"");
    }

    @Test
    void theFailurePolicyDecidesAboutErrors() throws Exception {
        String broken = "'validations':[{'expression':'object.data.a == `1`'}]";
        validate(broken, "'validationActions':['Deny']");
        assertRefused(
                server.post(MAPS, map("a", "")),
                422,
                "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request:"
                        + " expression 'object.data.a == '1'' resulted in error: no such key: data");
        server.cluster.edit(
                ResourceKey.clusterScoped("validatingadmissionpolicies.admissionregistration.k8s.io", "p"),
                policy -> Json.child(policy, "spec").put("failurePolicy", "Ignore"));
        assertThat(server.post(MAPS, map("a", "")).statusCode()).isEqualTo(201);
    }

    @Test
    void parametersComeFromOtherObjects() throws Exception {
        validate(
                "'paramKind':{'apiVersion':'v1','kind':'ConfigMap'},'matchConditions':[{'name':'n',"
                        + "'expression':'request.name != `limit`'}],"
                        + "'validations':[{'expression':'object.data.size() <= int(params.data.most)'}]",
                "'validationActions':['Audit'],'paramRef':{'name':'limit','parameterNotFoundAction':'Deny'}");
        String denied =
                "configmaps \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: ";
        assertRefused(
                server.post(MAPS, map("a", "")),
                422,
                denied + "failed to configure binding: no params found for policy binding with `Deny`"
                        + " parameterNotFoundAction");
        server.cluster.create((ObjectNode) Json.read("{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":"
                + "{\"namespace\":\"default\",\"name\":\"limit\"},\"data\":{\"most\":\"1\"}}"));
        server.cluster.edit(
                ResourceKey.clusterScoped("validatingadmissionpolicybindings.admissionregistration.k8s.io", "b"),
                binding -> Json.child(binding, "spec")
                        .putArray("validationActions")
                        .add("Deny"));
        assertThat(server.post(MAPS, map("a", "\"x\":\"1\"")).statusCode()).isEqualTo(201);
        assertRefused(
                server.patch(MAPS + "/a", MERGE, "{\"data\":{\"y\":\"1\"}}"),
                422,
                denied + "failed expression: object.data.size() <= int(params.data.most)");
    }

    @Test
    void parametersThatCannotBeReadAreNotAbsent() throws Exception {
        validate(
                "'paramKind':{'apiVersion':'v1','kind':'ConfigMap'},'validations':[{'expression':'false'}]",
                "'validationActions':['Deny'],'paramRef':{'name':'limit','parameterNotFoundAction':'Allow'}");
        server.cluster.damage(ResourceKey.parse("configmaps/default/other"));
        assertThat(server.post(MAPS, map("a", "")).statusCode()).isEqualTo(201);

        server.cluster.damage(ResourceKey.parse("configmaps/default/limit"));

        HttpResponse<String> refused = server.post(MAPS, map("b", ""));
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(refused.body()).contains("configmaps/limit in the namespace default is stored, but cannot be read");
    }

    @Test
    void aPolicyAppliesFields() throws Exception {
        create(
                "MutatingAdmissionPolicy",
                "m",
                "'mutations':[{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':'Object{spec:"
                        + " Object.spec{template: Object.spec.template{spec: Object.spec.template.spec{containers: ["
                        + "Object.spec.template.spec.containers{name: `c`, imagePullPolicy: `Never`}]}}}}'}}],"
                        + "'matchConstraints':{'resourceRules':[{'operations':['CREATE'],'apiGroups':['apps'],"
                        + "'apiVersions':['v1'],'resources':['deployments']}]}");
        create("MutatingAdmissionPolicyBinding", "b", "'policyName':'m'");
        HttpResponse<String> made = server.post(
                DEPLOYMENTS,
                "{\"metadata\":{\"name\":\"d\"},\"spec\":{\"selector\":{\"matchLabels\":{\"a\":\"b\"}},\"template\":{"
                        + "\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":["
                        + "{\"name\":\"a\",\"image\":\"i\"},{\"name\":\"c\",\"image\":\"i\"}]}}}}");
        JsonNode containers = Json.read(made.body()).at("/spec/template/spec/containers");
        assertThat(containers.findValuesAsText("name")).containsExactlyInAnyOrder("a", "c");
        containers.forEach(
                container -> assertThat(container.path("imagePullPolicy").asText())
                        .isEqualTo(container.path("name").asText().equals("c") ? "Never" : "Always"));
        assertThat(containers.findValuesAsText("image")).containsExactly("i", "i");
    }

    @Test
    void aPolicyPatchesWhatAWebhookOrClientWrites() throws Exception {
        mutate(
                "{'patchType':'JSONPatch','jsonPatch':{'expression':'[JSONPatch{op: `test`, path: `/data/on`, value:"
                        + " `yes`}, JSONPatch{op: `add`, path: `/data/by`, value: request.userInfo.username}]'}}",
                "");
        assertThat(Json.read(server.post(MAPS, map("a", "\"on\":\"yes\"")).body())
                        .path("data")
                        .toString())
                .isEqualTo("{\"on\":\"yes\",\"by\":\"kubernetes-admin\"}");
        assertThat(Json.read(server.post(MAPS, map("b", "\"on\":\"no\"")).body())
                        .path("data")
                        .toString())
                .isEqualTo("{\"on\":\"no\"}");
        assertThat(Json.read(server.patch(MAPS + "/b", MERGE, "{\"data\":{\"on\":\"yes\"}}")
                                .body())
                        .path("data")
                        .toString())
                .isEqualTo("{\"on\":\"yes\",\"by\":\"kubernetes-admin\"}");
    }

    @Test
    void aPolicyCannotApplyWhatTheTypeDoesNotHave() throws Exception {
        mutate(
                "{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':'Object{data: {`a`: `1`}, nope: 1}'}}",
                "");
        String denied = "policy 'm' with binding 'b' denied request: error applying patch: failed to convert patch"
                + " object to typed object: .nope: field not declared in schema";
        assertRefused(server.post(MAPS, map("a", "")), 403, denied);
        server.cluster.edit(
                ResourceKey.clusterScoped("mutatingadmissionpolicies.admissionregistration.k8s.io", "m"),
                policy -> Json.child(policy, "spec").put("failurePolicy", "Ignore"));
        assertThat(server.post(MAPS, map("a", "")).statusCode()).isEqualTo(201);
    }

    /** HorizontalPodAutoscalers are stored as v2. */
    @Test
    void aPolicySeesTheVersionThatItAsksFor() throws Exception {
        create(
                "ValidatingAdmissionPolicy",
                "p",
                "'validations':[{'expression':'object.spec.targetCPUUtilizationPercentage < 50',"
                        + "'messageExpression':'request.kind.version + ` ` + request.requestKind.version'}],"
                        + "'matchConstraints':{'resourceRules':[{'operations':['*'],'apiGroups':['autoscaling'],"
                        + "'apiVersions':['v1'],'resources':['horizontalpodautoscalers']}]}");
        create("ValidatingAdmissionPolicyBinding", "b", "'policyName':'p','validationActions':['Deny']");
        String autoscaler = "{\"metadata\":{\"name\":\"a\"},\"spec\":{\"maxReplicas\":3,\"scaleTargetRef\":{\"kind\":"
                + "\"Deployment\",\"apiVersion\":\"apps/v1\",\"name\":\"d\"},\"metrics\":[{\"type\":\"Resource\",\"resource\":{\"name\":\"cpu\","
                + "\"target\":{\"type\":\"Utilization\",\"averageUtilization\":%d}}}]}}";
        String path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers";
        assertRefused(
                server.post(path, autoscaler.formatted(60)),
                422,
                "horizontalpodautoscalers.autoscaling \"a\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b'"
                        + " denied request: v1 v2");
        assertThat(server.post(path, autoscaler.formatted(40)).statusCode()).isEqualTo(201);
    }
}
