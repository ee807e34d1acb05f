package dev.troupe.history.policy;

import static dev.troupe.apiserver.WrittenHistory.CONTROLLER;
import static dev.troupe.apiserver.WrittenHistory.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Policies and Pod Security levels on past writes. Bob may list ConfigMaps and Secrets, and nothing else. */
class PolicyTrialTest {
    private static final String MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: a}, data: {k: '%s'}}";
    private static final String NAMESPACE = "{apiVersion: v1, kind: Namespace, metadata: {name: a, labels: {%s}}}";
    private static final String POD_SPEC = "{hostNetwork: %s, containers: [{name: c, image: i}]}";

    /** While it is not 0, each look of a trial at the clock takes so many seconds. */
    private static volatile long tickSeconds;

    private static final AtomicLong ELAPSED = new AtomicLong();
    private static ServerFixture server;
    private static HttpClient withoutCertificate;
    private WrittenHistory past;

    @BeforeAll
    static void start() throws Exception {
        InstantSource clock = () -> Instant.now().plusSeconds(ELAPSED.addAndGet(isInTrial() ? tickSeconds : 0));
        server = new ServerFixture(clock, settings -> settings);
        withoutCertificate = server.client(null);
        server.cluster.create(yaml("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: trial}, rules: [
                  {nonResourceURLs: [/troupe/policy-trial], verbs: [post]},
                  {apiGroups: [""], resources: [configmaps, secrets], verbs: [list]}]}"""));
        server.cluster.create(yaml("""
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: trial},
                 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: trial},
                 subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: bob}]}"""));
    }

    private static boolean isInTrial() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().equals(PolicyTrialRoute.class.getName())));
    }

    @AfterAll
    static void stop() {
        withoutCertificate.shutdownNow();
        server.close();
    }

    @BeforeEach
    void forget() {
        past = new WrittenHistory(server.history);
        past.existed(Resources.NAMESPACES, NAMESPACE.formatted("stage: test"));
    }

    private static String policy(String resources, String validation, String more) {
        return """
                {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: p},
                 spec: {matchConstraints: {resourceRules: [
                   {apiGroups: ["*"], apiVersions: ["*"], operations: ["*"], resources: [%s]}]},
                  validations: [{%s}], %s}}""".formatted(resources, validation, more);
    }

    private static String binding(String spec) {
        return "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding,"
                + " metadata: {name: b}, spec: {policyName: p, " + spec + "}}";
    }

    private static HttpResponse<String> send(String token, String query, String... objects) throws Exception {
        ObjectNode list = Json.object();
        list.putArray("items")
                .addAll(Arrays.stream(objects).map(WrittenHistory::yaml).toList());
        return withoutCertificate.send(
                server.request("/troupe/policy-trial?" + query)
                        .header("Authorization", "Bearer " + token)
                        .POST(BodyPublishers.ofString(list.toString()))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> asRoot(String query, String... objects) throws Exception {
        return send(ServerFixture.MASTER_TOKEN, query, objects);
    }

    private static HttpResponse<String> asBob(String... objects) throws Exception {
        return send(ServerFixture.BOB_TOKEN, "", objects);
    }

    private static List<String> findings(HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body()
                .lines()
                .map(Json::read)
                .filter(line -> line.has("verdict"))
                .map(line ->
                        Json.text(line, "verdict") + ' ' + line.path("revision") + ' ' + Json.text(line, "message"))
                .toList();
    }

    private static JsonNode end(HttpResponse<String> answer) {
        return Json.read(answer.body().lines().toList().getLast());
    }

    @Test
    void aPolicySeesTheWriteItsUserTheOldObjectAndTheNamespaceAsTheyWere() throws Exception {
        past.existed(Resources.CONFIG_MAPS, MAP.formatted("m", 1));
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("m", 2));
        past.write("ann", Resources.NAMESPACES, NAMESPACE.formatted("stage: live"));
        past.delete("cem", past.write(CONTROLLER, Resources.CONFIG_MAPS, MAP.formatted("n", 3)));
        String policy = policy("configmaps", """
                expression: "false", messageExpression: "[request.operation, request.userInfo.username.split(':')[0],
                  oldObject == null ? '-' : string(oldObject.data.k), object == null ? '-' : string(object.data.k),
                  string(namespaceObject.metadata.labels.stage)].join(' ')"\
                """, "");

        assertThat(findings(asRoot("", policy)))
                .containsExactly(
                        "refused 4 UPDATE ann 1 2 test",
                        "refused 6 CREATE system - 3 live",
                        "refused 7 DELETE cem 3 - live");
        assertThat(findings(asRoot("since=5&until=6", policy))).hasSize(1);
        assertThat(findings(asRoot("people=true", policy))).hasSize(2);
        assertThat(findings(asRoot("namespace=other", policy))).isEmpty();
        assertThat(asRoot("since=1", policy).body()).contains("has no binding", "earlier writes have been compacted");
        assertThat(end(asBob(policy)).at("/writes/untried").asInt()).isEqualTo(3);
    }

    @Test
    void subresourcesAreRequestsOfTheirOwn() throws Exception {
        String deployment =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: a}, spec: {replicas: %d}}";
        past.write("ann", Resources.DEPLOYMENTS, deployment.formatted(1));
        past.write("ann", Resources.DEPLOYMENTS, "scale", deployment.formatted(9));
        past.write(CONTROLLER, Resources.DEPLOYMENTS, "status", deployment.formatted(9));
        String rule = "expression: 'object.spec.replicas < 5', messageExpression: 'string(object.kind)'";

        assertThat(findings(asRoot("", policy("deployments", rule, "")))).isEmpty();
        assertThat(findings(asRoot("", policy("deployments/scale", rule, "")))).containsExactly("refused 5 Scale");
        assertThat(end(asBob(policy("deployments/scale", rule, ""))).path("writes"))
                .allMatch(count -> count.asInt() == 0);
    }

    @Test
    void bindingsAndParametersComeFromTheFileOrTheCluster() throws Exception {
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("m", 1));
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("m", 2));
        String policy = policy(
                "configmaps",
                "expression: 'object.data.k == params.data.k', message: other",
                "paramKind: {apiVersion: v1, kind: ConfigMap}");
        String reference = "paramRef: {name: limit, namespace: a, parameterNotFoundAction: Deny}, validationActions: ";

        assertThat(asRoot("", policy).body()).contains("takes parameters");
        assertThat(findings(asRoot("", policy, MAP.formatted("limit", 1)))).containsExactly("refused 5 other");
        server.cluster.create(yaml(MAP.formatted("limit", 2)));
        assertThat(findings(asRoot("", policy, binding(reference + "[Warn]")))).containsExactly("warned 4 other");
        ResourceKey installed =
                server.cluster.create(yaml(binding(reference + "[Audit]"))).key();
        try {
            assertThat(findings(asRoot("", policy, MAP.formatted("limit", 1)))).containsExactly("audited 5 other");
        } finally {
            server.cluster.remove(installed);
        }
    }

    @Test
    void aPolicyTellsNobodyTheContentOfASecret() throws Exception {
        past.write(
                "ann",
                Resources.SECRETS,
                "{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: a}, data: {k: aHVudGVy}}");
        String reading =
                policy("secrets", "expression: '!has(object.data.k)', messageExpression: 'string(object.data.k)'", "");
        String counting = policy("secrets", "expression: \"!(('da' + 'ta') in object)\", message: filled", "");

        assertThat(findings(asRoot("", reading))).singleElement().asString().startsWith("refused 4 (hidden");
        assertThat(findings(asRoot("", counting))).containsExactly("refused 4 filled");
        assertThat(findings(asBob(reading))).isEmpty();
        assertThat(asBob(reading).body()).contains("only administrators");
        assertThat(end(asBob(counting)).at("/writes/allowed").asInt()).isEqualTo(1);
    }

    @Test
    void aPolicyReadsNothingThatTheCallerMayNot() throws Exception {
        past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("m", 1));
        String withPod = policy("configmaps", "expression: 'false'", "paramKind: {apiVersion: v1, kind: Pod}");
        String bound = binding("paramRef: {name: x, parameterNotFoundAction: Allow}, validationActions: [Deny]");
        String asking = policy("configmaps", "expression: \"authorizer.path('/').check('get').allowed()\"", "");

        assertThat(end(asBob(withPod, bound)).path("stopped").asText()).contains("cannot read the parameters: pods");
        assertThat(asBob(bound).statusCode()).isEqualTo(403);
        assertThat(asBob(asking).statusCode()).isEqualTo(403);
        assertThat(findings(asRoot("", asking))).hasSize(1);
    }

    @Test
    void aLevelRefusesPodsAndWarnsOfTheirWorkloads() throws Exception {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: a, labels: {%s}}, spec: %s}";
        past.write(
                "ann",
                Resources.DEPLOYMENTS,
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, namespace: a},"
                        + " spec: {template: {spec: " + POD_SPEC.formatted(true) + "}}}");
        past.write(CONTROLLER, Resources.PODS, pod.formatted("host", "", POD_SPEC.formatted(true)));
        past.write("ann", Resources.PODS, pod.formatted("host", "a: b", POD_SPEC.formatted(true)));
        past.write("ann", Resources.PODS, pod.formatted("plain", "", POD_SPEC.formatted(false)));
        String violation = "PodSecurity \"baseline:latest\": host namespaces (hostNetwork=true)";

        assertThat(findings(asRoot("podSecurity=baseline")))
                .containsExactly("warned 4 would violate " + violation, "refused 5 violates " + violation);
        assertThat(end(asRoot("", NAMESPACE.formatted("pod-security.kubernetes.io/enforce: restricted")))
                        .at("/writes/refused")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void aTrialThatTakesTooLongSaysHowFarItCame() throws Exception {
        for (int i = 0; i < 7; i++) {
            past.write("ann", Resources.CONFIG_MAPS, MAP.formatted("m", i));
        }
        tickSeconds = 6;
        try {
            JsonNode end = end(asRoot("", policy("configmaps", "expression: 'false'", "")));
            assertThat(end.path("stopped").asText()).isEqualTo("a trial may take 60 s");
            assertThat(end.at("/writes/refused").asLong())
                    .isEqualTo(end.path("reached").asLong() - 3);
        } finally {
            tickSeconds = 0;
        }
    }

    @Test
    void badInputIsRefusedAsAtItsCreation() throws Exception {
        assertThat(asRoot("", policy("pods", "expression: 'object.'", "")).statusCode())
                .isEqualTo(422);
        assertThat(asRoot("", policy("pods", "expresion: 'true'", "")).body()).contains("unknown field");
        assertThat(asRoot("", binding("validationActions: [Deny]")).statusCode())
                .isEqualTo(404);
        assertThat(asRoot("", MAP.formatted("m", 1)).body()).contains("nothing to try");
        assertThat(asRoot("podSecurity=strict").body()).contains("must be one of privileged, baseline, restricted");
        assertThat(asRoot("", Collections.nCopies(101, MAP.formatted("m", 1)).toArray(String[]::new))
                        .statusCode())
                .isEqualTo(413);
        for (String body : List.of("", "{", "[]", "{\"items\":[1,null,{\"kind\":\"Namespace\"}]}")) {
            assertThat(server.post("/troupe/policy-trial", body).statusCode())
                    .as(body)
                    .isEqualTo(400);
        }
    }
}
