package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.codec.ObjectDecoder;
import dev.troupe.api.codec.ProtobufEncoder;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.apiserver.ServerFixture;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;

/** The operations that Kubernetes' conformance tests try on each kind of the group certificates.k8s.io. */
record CertificateKind(ServerFixture server, String collection) {
    static final String GROUP = "/apis/certificates.k8s.io";
    static final String MERGE = "application/merge-patch+json";

    static JsonNode accepted(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return Json.read(response.body());
    }

    static String refused(int code, HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        return Json.text(Json.read(response.body()), "message");
    }

    void checkDiscovery(String... resources) throws Exception {
        assertThat(server.json("/apis").findValuesAsText("name")).contains("certificates.k8s.io");
        assertThat(server.json(GROUP).findValuesAsText("version")).contains("v1");
        assertThat(server.json(GROUP + "/v1").findValuesAsText("name")).contains(resources);
    }

    /** Creates, reads, lists, changes and deletes the object, and watches that. */
    void checkOperations(ObjectNode object) throws Exception {
        String name = ObjectMetaView.of(object).name();
        String path = collection + '/' + name;
        String start = server.json(collection).at("/metadata/resourceVersion").asText();
        ObjectNode created = (ObjectNode) accepted(server.post(collection, object.toString()));
        assertThat(server.json(path)).isEqualTo(created);
        assertThat(inProtobuf(path, Json.text(object, "kind"))).isEqualTo(created);
        assertThat(server.json(collection).findValuesAsText("name")).containsExactly(name);

        Json.child(created, "metadata").putObject("labels").put("put", "1");
        accepted(server.put(path, created.toString()));
        accepted(server.patch(path, MERGE, "{\"metadata\": {\"labels\": {\"merge\": \"1\"}}}"));
        accepted(server.patch(
                path,
                "application/strategic-merge-patch+json",
                "{\"metadata\": {\"labels\": {\"strategic\": \"1\"}}}"));
        accepted(server.patch(
                path,
                "application/json-patch+json",
                "[{\"op\": \"add\", \"path\": \"/metadata/labels/json\", \"value\": \"1\"}]"));
        ObjectNode applied = object.deepCopy().without("spec");
        Json.child(applied, "metadata").putObject("labels").put("apply", "1");
        JsonNode last =
                accepted(server.patch(path + "?fieldManager=test", "application/apply-patch+yaml", applied.toString()));
        assertThat(ObjectMetaView.of(last).labels()).containsOnlyKeys("put", "merge", "strategic", "json", "apply");

        accepted(server.delete(path));
        accepted(server.post(collection, object.toString()));
        accepted(server.delete(collection));
        refused(404, server.get(path));
        HttpRequest watch = server.request(collection + "?watch=true&resourceVersion=" + start)
                .build();
        try (Stream<String> lines =
                server.http.send(watch, HttpResponse.BodyHandlers.ofLines()).body()) {
            assertThat(lines.limit(7).map(line -> Json.text(Json.read(line), "type")))
                    .containsExactly("ADDED", "MODIFIED", "MODIFIED", "MODIFIED", "MODIFIED", "MODIFIED", "DELETED");
        }
    }

    JsonNode inProtobuf(String path, String kind) throws Exception {
        HttpRequest request = server.request(path)
                .header("Accept", ProtobufEncoder.MEDIA_TYPE)
                .build();
        byte[] body = server.http
                .send(request, HttpResponse.BodyHandlers.ofByteArray())
                .body();
        return new ObjectDecoder()
                .decode(body, ProtobufEncoder.MEDIA_TYPE, "io.k8s.api.certificates.v1." + kind, FieldValidation.STRICT)
                .object();
    }

    /** The cells of the objects that match a field selector. */
    List<List<String>> rows(String selector) throws Exception {
        HttpRequest.Builder request = server.request(collection + "?fieldSelector=" + selector)
                .header("Accept", "application/json;as=Table;v=v1;g=meta.k8s.io");
        return accepted(server.send(request))
                .path("rows")
                .valueStream()
                .map(row -> Json.texts(row.path("cells")))
                .toList();
    }

    /** Gives a user one more rule in the group. */
    void grant(String user, String verb, String resource, String... names) throws Exception {
        String rbac = "/apis/rbac.authorization.k8s.io/v1/";
        String role = "role-" + server.cluster.head();
        accepted(server.post(rbac + "clusterroles", """
                {"metadata": {"name": "%s"},
                 "rules": [{"apiGroups": ["certificates.k8s.io"], "verbs": ["%s"], "resources": ["%s"], "resourceNames": %s}]}
                """.formatted(
                        role, verb, resource, Json.mapper().writeValueAsString(names))));
        accepted(server.post(rbac + "clusterrolebindings", """
                {"metadata": {"name": "%s"}, "subjects": [{"kind": "User", "name": "%s"}],
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%s"}}
                """.formatted(role, user, role)));
    }

    HttpResponse<String> sendAs(String user, String method, String path, String body) throws Exception {
        return server.send(server.request(path)
                .header("Impersonate-User", user)
                .header("Content-Type", method.equals("PATCH") ? MERGE : "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body)));
    }
}
