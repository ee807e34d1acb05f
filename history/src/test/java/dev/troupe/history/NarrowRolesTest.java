package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Builders;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Roles give what their rules say and nothing that seems to follow from it. */
final class NarrowRolesTest {
    private static final String NAMESPACE = "/api/v1/namespaces/default/";
    private static final String REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
    private ServerFixture server;
    private HttpClient stranger;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture();
        stranger = server.client(null);
    }

    @AfterEach
    void stop() {
        stranger.shutdownNow();
        server.close();
    }

    /** Gives bob a ClusterRole with one rule. */
    private void allow(String rule) {
        ObjectNode role =
                Json.object().put("apiVersion", "rbac.authorization.k8s.io/v1").put("kind", "ClusterRole");
        role.putObject("metadata").put("name", "narrow");
        role.putArray("rules").add(Json.read(rule));
        server.cluster.create(role);
        bind("narrow");
    }

    private void bind(String role) {
        ObjectNode binding =
                Json.object().put("apiVersion", "rbac.authorization.k8s.io/v1").put("kind", "ClusterRoleBinding");
        binding.putObject("metadata").put("name", "bob-" + role);
        binding.putObject("roleRef").put("kind", "ClusterRole").put("name", role);
        binding.putArray("subjects").addObject().put("kind", "User").put("name", "bob");
        server.cluster.create(binding);
    }

    private HttpResponse<String> asBob(String path, String... headers) throws Exception {
        var request = server.request(path).header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN);
        return stranger.send(
                (headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> applyAsBob(String path, String body) throws Exception {
        return stranger.send(
                server.request(path + "?fieldManager=test")
                        .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                        .header("Content-Type", "application/apply-patch+yaml")
                        .method("PATCH", BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }

    @Test
    void aRoleForAllPathsDoesNotOpenTheHistory() throws Exception {
        allow("{\"nonResourceURLs\":[\"*\"],\"verbs\":[\"get\"]}");
        assertThat(asBob("/metrics").statusCode()).isEqualTo(200);
        for (String path : List.of(
                "/troupe/verify",
                "/troupe/compaction",
                "/troupe/backup",
                "/troupe/secret-keys",
                "/troupe/nodes/x/feed")) {
            HttpResponse<String> answer = asBob(path);
            assertThat(answer.statusCode()).as(path).isEqualTo(403);
            assertThat(answer.body()).contains("forbidden: User \\\"bob\\\" cannot get path \\\"" + path + "\\\"");
        }
        bind("cluster-admin");
        assertThat(asBob("/troupe/verify").statusCode()).isEqualTo(200);
    }

    @Test
    void thePastShowsOnlyWhatTheCallerMayRead() throws Exception {
        StoredObject map = past("configmaps", "ConfigMap");
        StoredObject secret = past("secrets", "Secret");
        server.history.objects.addAll(List.of(map, secret));
        server.history.states.put(4L, List.of());
        for (StoredObject object : server.history.objects) {
            server.history.entries.add(new JournalEntry(ChangeType.CREATED, FakeHistory.NO_EVENT, object));
        }
        assertThat(asBob("/troupe/replay").statusCode()).isEqualTo(403);
        allow("{\"nonResourceURLs\":[\"/troupe/*\"],\"verbs\":[\"get\"]}");
        for (String path : List.of("replay", "events", "events?object=secret/old", "diff?from=4")) {
            assertThat(asBob("/troupe/" + path).body().lines()).as(path).hasSize(1);
        }
        assertThat(asBob("/troupe/blame?object=cm/old").statusCode()).isEqualTo(403);
        bind("view");
        assertThat(asBob("/troupe/blame?object=secret/old").statusCode()).isEqualTo(403);
        for (String path : List.of("replay", "events", "diff?from=4", "blame?object=cm/old")) {
            assertThat(asBob("/troupe/" + path).body())
                    .as(path)
                    .contains("\"old\"")
                    .doesNotContain("Secret", "secrets");
        }
        bind("cluster-admin");
        assertThat(asBob("/troupe/replay").body()).contains("Secret");
    }

    private static StoredObject past(String resource, String kind) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", kind);
        tree.putObject("metadata").put("name", "old").put("namespace", "default");
        return StoredObject.of(new ResourceKey(resource, "default", "old"), tree)
                .at(5);
    }

    @Test
    void applyCreatesObjectsOnlyForThoseWhoMayCreateThem() throws Exception {
        AtomicReference<WriteRequest> received = new AtomicReference<>();
        server.cluster.refuse(request -> {
            received.set(request);
            return null;
        });
        allow("{\"apiGroups\":[\"\"],\"resources\":[\"configmaps\"],\"verbs\":[\"patch\"]}");
        String map = "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"a\"}}";
        applyAsBob(NAMESPACE + "configmaps/a", map);
        assertThat(Objects.requireNonNull(received.get()).options().noCreation())
                .isEqualTo("User \"bob\" cannot create resource \"configmaps\" in API group \"\" in the namespace"
                        + " \"default\"");
        bind("edit");
        applyAsBob(NAMESPACE + "configmaps/a", map);
        assertThat(received.get().options().noCreation()).isNull();
    }

    @Test
    void streamsNeedTheVerbCreateAlsoOverWebSocket() throws Exception {
        server.cluster.create(Builders.pod("default", "web").onNode(ServerFixture.NODE));
        allow("{\"apiGroups\":[\"\"],\"resources\":[\"pods/exec\",\"pods/attach\",\"pods/portforward\"],"
                + "\"verbs\":[\"get\"]}");
        for (String stream : List.of("exec?command=id&stdout=true", "attach?stdout=true", "portforward?ports=80")) {
            HttpResponse<String> answer = asBob(NAMESPACE + "pods/web/" + stream);
            assertThat(answer.statusCode()).as(stream).isEqualTo(403);
            assertThat(answer.body())
                    .contains("pods \\\"web\\\" is forbidden: User \\\"bob\\\" cannot create resource");
        }
        bind("edit");
        assertThat(asBob(NAMESPACE + "pods/web/exec?command=id&stdout=true").body())
                .contains("Upgrade request required");
    }

    @Test
    void aRuleForANameAllowsToListAndWatchThisObject() throws Exception {
        allow("{\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],\"resourceNames\":[\"own\"],"
                + "\"verbs\":[\"list\",\"watch\"]}");
        String list = NAMESPACE + "secrets?fieldSelector=metadata.name%3D";
        assertThat(asBob(list + "own").statusCode()).isEqualTo(200);
        assertThat(asBob(list + "own&watch=true&timeoutSeconds=1").statusCode()).isEqualTo(200);
        assertThat(asBob(list + "other").body()).contains("secrets \\\"other\\\" is forbidden");
        assertThat(asBob(NAMESPACE + "secrets").statusCode()).isEqualTo(403);
        assertThat(asBob(NAMESPACE + "secrets?fieldSelector=metadata.name%21%3Down")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void nobodyRequestsTheGroupsOfAdministratorsAndControlNodes() throws Exception {
        bind("cluster-admin");
        for (String group : List.of("system:masters", "troupe:control-nodes")) {
            byte[] pem =
                    SigningRequest.create("eve", List.of("devs", group)).pem().getBytes(StandardCharsets.US_ASCII);
            ObjectNode request =
                    Json.object().put("apiVersion", "certificates.k8s.io/v1").put("kind", "CertificateSigningRequest");
            request.putObject("metadata").put("name", "eve");
            request.putObject("spec")
                    .put("request", Base64.getEncoder().encodeToString(pem))
                    .put("signerName", "kubernetes.io/kube-apiserver-client")
                    .putArray("usages")
                    .add("client auth");
            String refusal =
                    "use of kubernetes.io/kube-apiserver-client signer with " + group + " group is not allowed";
            assertThat(server.post(REQUESTS, request.toString()).body()).contains(refusal);
            assertThat(applyAsBob(REQUESTS + "/eve", request.toString()).body()).contains(refusal);
        }
    }
}
