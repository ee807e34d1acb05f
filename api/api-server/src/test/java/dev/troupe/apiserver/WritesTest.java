package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.node.Upgrades;
import dev.troupe.authentication.Tokens;
import dev.troupe.customresource.CustomDefinition;
import dev.troupe.customresource.definition.Definitions;
import dev.troupe.testkit.InMemoryCluster;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Creates, updates and applies, through admission and the rules of real entities. Texts use ' for ". */
final class WritesTest {
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String THINGS = "/apis/example.com/v1/namespaces/default/things";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases/";
    private static final String CONTAINERS = "'spec':{'containers':[{'name':'c','image':'i'}]}";
    private static final String MERGE = "application/merge-patch+json";

    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        Kinds kinds = Kinds.ofCluster();
        kinds.setCustom(List.of(definition("Thing", "{'status':{}}"), definition("Note", "{}")));
        InstantSource clock = InstantSource.system();
        server = new ServerFixture(
                clock, settings -> settings, kinds, Tokens.of(Map.of()), new InMemoryCluster(clock, kinds));
    }

    static KindDefinition definition(String kind, String subresources) {
        ObjectNode definition = tree("""
                {'metadata':{'name':'%1$ss.example.com'},'spec':{'group':'example.com','scope':'Namespaced',
                 'names':{'plural':'%1$ss','singular':'%1$s','kind':'%2$s'},
                 'versions':[{'name':'v1','served':true,'storage':true,'subresources':%3$s,
                  'schema':{'openAPIV3Schema':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}}]},
                 'status':{'acceptedNames':{'plural':'%1$ss','singular':'%1$s','kind':'%2$s'}}}""".formatted(kind.toLowerCase(Locale.ROOT), kind, subresources));
        Definitions.addDefaults(definition);
        return CustomDefinition.of(definition, 1);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static ObjectNode tree(String text) {
        return (ObjectNode) Json.read(json(text));
    }

    private static String object(String apiVersion, String kind, String name, String rest) {
        return json(
                "{'apiVersion':'%s','kind':'%s','metadata':{'name':'%s'},%s}".formatted(apiVersion, kind, name, rest));
    }

    private static HttpResponse<String> apply(String path, String manager, String body) throws Exception {
        return server.patch(path + "?fieldManager=" + manager, "application/apply-patch+yaml", json(body));
    }

    private static JsonNode body(HttpResponse<String> response, int code) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        return Json.read(response.body());
    }

    private static void policy(String kind, String name, String resource, String spec) {
        String type = "admissionregistration.k8s.io/v1";
        server.cluster.create(tree(object(type, kind, name, """
                'spec':{%s,'matchConstraints':{'objectSelector':{'matchLabels':{'policy':'%s'}},'resourceRules':[
                 {'apiGroups':[''],'apiVersions':['v1'],'operations':['CREATE'],'resources':['%s']}]}}""".formatted(spec, name, resource))));
        String actions = kind.startsWith("Validating") ? ",'validationActions':['Deny']" : "";
        server.cluster.create(
                tree(object(type, kind + "Binding", name, "'spec':{'policyName':'" + name + "'" + actions + "}")));
    }

    @Test
    void aManagerOwnsOnlyWhatItHasApplied() throws Exception {
        String pod = object("v1", "Pod", "applied", CONTAINERS);
        JsonNode created = body(apply(CORE + "pods/applied", "a", pod), 201);
        assertThat(created.at("/spec/tolerations")).hasSize(2);
        assertThat(created.at("/spec/volumes/0/name").asText()).startsWith("kube-api-access-");
        assertThat(body(apply(CORE + "pods/applied", "a", pod), 200)).isEqualTo(created);
        JsonNode shared = body(apply(CORE + "pods/applied", "b", pod), 200);
        assertThat(shared.path("spec")).isEqualTo(created.path("spec"));
        assertThat(shared.at("/metadata/managedFields").findValues("fieldsV1"))
                .hasSize(2)
                .allSatisfy(
                        fields -> assertThat(fields)
                                .hasToString(
                                        json(
                                                "{'f:spec':{'f:containers':{'k:{\\'name\\':\\'c\\'}':{'.':{},'f:image':{},'f:name':{}}}}}")));
    }

    @Test
    void onlyTheCreatorOfAVeryLargePodOwnsWhatAdmissionAdds() throws Exception {
        for (int length : List.of(400_000, 600_000)) {
            String spec = CONTAINERS.replace("}]", ",'args':['" + "a".repeat(length) + "']}]");
            JsonNode created = body(server.post(CORE + "pods", object("v1", "Pod", "large-" + length, spec)), 201);
            assertThat(created.at("/spec/tolerations")).hasSize(2);
            assertThat(created.at("/metadata/managedFields").toString().contains("f:tolerations"))
                    .isEqualTo(length > 500_000);
        }
    }

    @Test
    void aCustomListHasItsEmptyTokenAndDiscoveryKubernetesOrder() throws Exception {
        assertThat(body(server.get(THINGS), 200).at("/metadata/continue").textValue())
                .isEmpty();
        assertThat(body(server.get(CORE + "configmaps"), 200).path("metadata").has("continue"))
                .isFalse();
        assertThat(Json.texts(body(server.get("/apis/example.com/v1"), 200).at("/resources/0/verbs")))
                .containsExactly("delete", "deletecollection", "get", "list", "patch", "create", "update", "watch");
    }

    @Test
    void anAppliedObjectIsAdmittedAsACreatedOne() throws Exception {
        String pod = object("v1", "Pod", "robot", CONTAINERS.replace("]}", "],'serviceAccountName':'nobody'}"));
        assertThat(body(apply(CORE + "pods/robot", "a", pod), 403)
                        .path("message")
                        .asText())
                .contains("service account default/nobody");
        server.cluster.create(tree("""
                {'apiVersion':'storage.k8s.io/v1','kind':'StorageClass','provisioner':'a/b','metadata':{'name':'usual',
                 'annotations':{'storageclass.kubernetes.io/is-default-class':'true'}}}"""));
        String claim = object(
                "v1",
                "PersistentVolumeClaim",
                "c",
                "'spec':{'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}}");
        assertThat(body(apply(CORE + "persistentvolumeclaims/c", "a", claim), 201)
                        .at("/spec/storageClassName")
                        .asText())
                .isEqualTo("usual");
    }

    @Test
    void policiesSeeAndKeepWhatPluginsAddToAnAppliedPod() throws Exception {
        policy("MutatingAdmissionPolicy", "count", "pods", """
                'reinvocationPolicy':'Never','mutations':[{'patchType':'ApplyConfiguration','applyConfiguration':{'expression':
                 'Object{spec: Object.spec{hostname: object.spec.serviceAccountName}}'}}]""");
        String pod = "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'changed','labels':{'policy':'count'}},"
                + CONTAINERS + "}";
        JsonNode created = body(apply(CORE + "pods/changed", "a", pod), 201);
        assertThat(created.at("/spec/hostname").asText()).isEqualTo("default");
        assertThat(created.at("/spec/volumes")).hasSize(1);
        assertThat(created.at("/metadata/managedFields").toString()).doesNotContain("f:hostname", "f:volumes");
    }

    @Test
    void aCreatorOwnsDefaultsButNotWhatAdmissionAdds() throws Exception {
        JsonNode pod = body(
                server.post(
                        CORE + "pods", object("v1", "Pod", "created", CONTAINERS + ",'status':{'phase':'Running'}")),
                201);
        assertThat(pod.at("/metadata/managedFields").toString())
                .contains("f:image", "f:dnsPolicy")
                .doesNotContain("f:volumes", "f:tolerations", "f:priority", "f:serviceAccount", "f:status");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'apiVersion':'v1','metadata':{'name':'x'}} | invalid object type: /v1, Kind=
            {'kind':'ConfigMap','metadata':{'name':'x'}} | invalid object type: /, Kind=ConfigMap
            {'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'x','y1':1}} | .metadata.y1: field not declared in schema
            """)
    void refusesConfigurationsWithoutTypeOrWithUnknownFields(String config, String message) throws Exception {
        assertThat(body(apply(CORE + "configmaps/x", "a", config), 400)
                        .path("message")
                        .asText())
                .endsWith(message);
    }

    @Test
    void anAppliedNullClaimsItsField() throws Exception {
        String path = CORE + "configmaps/nulls";
        body(apply(path, "a", object("v1", "ConfigMap", "nulls", "'immutable':false,'data':{'k':'v'}")), 201);
        assertThat(body(apply(path, "b", object("v1", "ConfigMap", "nulls", "'data':null")), 200)
                        .has("data"))
                .isTrue();
        String emptied = object("v1", "ConfigMap", "nulls", "'immutable':null");
        assertThat(body(apply(path, "b", emptied), 409).path("message").asText())
                .endsWith(": .immutable");
        assertThat(body(apply(path, "b&force=true", emptied), 200).has("immutable"))
                .isFalse();
    }

    @Test
    void aWriteOfACustomStatusLeavesTheMetadata() throws Exception {
        body(
                server.post(
                        THINGS,
                        json(
                                "{'apiVersion':'example.com/v1','kind':'Thing','metadata':{'name':'t','labels':{'a':'1'}}}")),
                201);
        String change = """
                {'apiVersion':'example.com/v1','kind':'Thing','status':{'n':%d},'metadata':{'name':'t',
                 'labels':{'a':'2'},'annotations':{'b':'2'},'finalizers':['a/b'],
                 'ownerReferences':[{'apiVersion':'v1','kind':'ConfigMap','name':'gone','uid':'1'}]}}""";
        JsonNode patched = body(server.patch(THINGS + "/t/status", MERGE, json(change.formatted(1))), 200);
        JsonNode applied = body(apply(THINGS + "/t/status", "a", change.formatted(1)), 200);
        for (JsonNode thing : List.of(patched, applied)) {
            assertThat(thing.at("/status/n").asInt()).isEqualTo(1);
            assertThat(thing.at("/metadata/labels/a").asText()).isEqualTo("1");
            assertThat(thing.toString()).doesNotContain("annotations", "finalizers", "ownerReferences");
        }
    }

    @Test
    void aStatusWithoutSubresourceCanBeApplied() throws Exception {
        String note = object("example.com/v1", "Note", "n", "'status':{'n':1}");
        assertThat(body(apply(THINGS.replace("things", "notes/n"), "a", note), 201)
                        .has("status"))
                .isTrue();
        assertThat(body(apply(THINGS + "/n", "a", note.replace("Note", "Thing")), 201)
                        .toString())
                .doesNotContain("status");
    }

    @Test
    void finalizersOfCustomObjectsNeedNoDomain() throws Exception {
        String metadata = "'metadata':{'name':'kept','finalizers':['plain']}}";
        HttpResponse<String> created =
                server.post(THINGS, json("{'apiVersion':'example.com/v1','kind':'Thing'," + metadata));
        body(created, 201);
        assertThat(created.headers().allValues("Warning"))
                .singleElement()
                .asString()
                .contains("prefer a domain-qualified finalizer name to");
        HttpResponse<String> changed = server.patch(THINGS + "/kept", MERGE, json("{'spec':{}}"));
        body(changed, 200);
        assertThat(changed.headers().allValues("Warning")).isEmpty();
        body(server.post(CORE + "configmaps", json("{" + metadata)), 422);
    }

    @Test
    void anUpdateCreatesSomeKinds() throws Exception {
        body(server.put(LEASES + "new", json("{'metadata':{'name':'new','resourceVersion':'5'}}")), 201);
        body(server.put(LEASES + "former", json("{'metadata':{'name':'former','uid':'5'}}")), 409);
        body(server.put(CORE + "configmaps/new", json("{'metadata':{'name':'new'}}")), 404);
        body(server.put(LEASES.replace("default", "nowhere") + "new", json("{'metadata':{'name':'new'}}")), 404);
    }

    @Test
    void anUpdateThatCreatesNeedsTheRightToCreate() throws Exception {
        String rbac = "rbac.authorization.k8s.io/v1";
        server.cluster.create(tree(object(
                rbac,
                "ClusterRole",
                "updater",
                "'rules':[{'apiGroups':['*'],'resources':['leases'],'verbs':['update']}]")));
        server.cluster.create(tree(object(
                rbac,
                "ClusterRoleBinding",
                "updater",
                "'roleRef':{'kind':'ClusterRole','name':'updater'},'subjects':[{'kind':'User','name':'ann'}]")));
        HttpResponse<String> refused = server.send(server.request(LEASES + "anns")
                .header("Impersonate-User", "ann")
                .PUT(BodyPublishers.ofString(json("{'metadata':{'name':'anns'}}"))));
        assertThat(body(refused, 403).path("message").asText()).contains("cannot create resource");
    }

    @Test
    void aPolicyRefusesBeforeTheNameIsFoundTaken() throws Exception {
        String map = "{'metadata':{'name':'taken','labels':{'policy':'empty'}}%s}";
        JsonNode present = body(server.post(CORE + "configmaps", json(map.formatted(",'data':{'a':'b'}"))), 201);
        policy(
                "ValidatingAdmissionPolicy",
                "empty",
                "configmaps",
                "'validations':[{'expression':'!has(object.data)','message':'no data'}]");
        assertThat(body(server.post(CORE + "configmaps", present.toString()), 422)
                        .path("message")
                        .asText())
                .endsWith("no data");
        body(server.post(CORE + "configmaps", json(map.formatted(""))), 409);
    }

    @Test
    void onlyARealCreateRefusesAVersion() throws Exception {
        String map = json("{'metadata':{'name':'versioned','resourceVersion':'5'}}");
        body(server.post(CORE + "configmaps?dryRun=All", map), 201);
        body(server.post(CORE + "configmaps", map), 400);
        assertThat(server.cluster.find(new ResourceKey("configmaps", "default", "versioned")))
                .isEmpty();
        body(server.post(CORE + "configmaps", map.replace('5', '0')), 201);
    }

    @Test
    void aRefusalCarriesTheWarnings() throws Exception {
        body(server.post(CORE + "configmaps", json("{'metadata':{'name':'w'}}")), 201);
        String invalid = json("{'metadata':{'name':'w'},'data':{'/':'1'},'extra':1}");
        for (HttpResponse<String> refused : List.of(
                server.post(CORE + "configmaps", invalid),
                server.put(CORE + "configmaps/w", invalid),
                server.patch(CORE + "configmaps/w", MERGE, invalid))) {
            assertThat(refused.statusCode()).isIn(409, 422);
            assertThat(refused.headers().allValues("Warning")).containsExactly("299 - \"unknown field \\\"extra\\\"\"");
        }
    }

    /** As Python's client, which writes all of a body before it reads. */
    @Test
    void aClientThatSendsFarTooMuchGetsItsRefusal() throws Exception {
        byte[] megabyte = new byte[1 << 20];
        try (Socket socket =
                Upgrades.connect(server, "POST", CORE + "configmaps", "Content-Length: " + (30 << 20) + "\r\n")) {
            for (int i = 0; i < 30; i++) {
                socket.getOutputStream().write(megabyte);
            }
            assertThat(FakeRuntime.head(socket.getInputStream())).startsWith("HTTP/1.1 413 ");
        }
    }
}
