package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.codec.ProtobufEncoder;
import dev.troupe.apiserver.FakeRuntime;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.audit.AuditSettings.Mode;
import dev.troupe.apiserver.node.SpdyRuntime;
import dev.troupe.apiserver.node.Upgrades;
import dev.troupe.protocol.pod.SnapshotHooks;
import dev.troupe.serviceaccount.SigningKeys;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.ReversingCipher;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The events that requests leave in the audit log. */
final class AuditTest {
    private static final String NAMESPACE = "/api/v1/namespaces/default/";
    private static final String MAP = "{\"metadata\":{\"name\":\"made\",\"managedFields\":[]},\"data\":{\"a\":\"b\"}}";
    private static final String EVERYTHING = "rules: [{level: Metadata}]";

    @TempDir
    private Path directory;

    /** A server with an audit log, and clients without a certificate. */
    private final class Audited implements AutoCloseable {
        final ServerFixture server;
        final HttpClient client;
        private boolean stopped;

        Audited(Mode mode, String policy, InstantSource clock, Path log) throws Exception {
            Path file = directory.resolve("policy.yaml");
            Files.writeString(file, "apiVersion: audit.k8s.io/v1\nkind: Policy\n" + policy);
            String name = mode.name().toLowerCase(Locale.ROOT).replace('_', '-');
            server = new ServerFixture(clock, ServerFixture.withAudit(file, log, "max-size = 1 MiB, mode = " + name));
            client = server.client(null);
        }

        Audited(Mode mode, String policy) throws Exception {
            this(mode, policy, new ManualClock(), log());
        }

        HttpResponse<String> send(String id, String token, HttpRequest.Builder request) throws Exception {
            if (!token.isEmpty()) {
                request.header("Authorization", "Bearer " + token);
            }
            HttpResponse<String> response =
                    client.send(request.header("Audit-ID", id).build(), BodyHandlers.ofString());
            assertThat(response.headers().firstValue("Audit-Id")).hasValue(id);
            return response;
        }

        @Override
        public void close() {
            if (!stopped) {
                stopped = true;
                client.shutdownNow();
                server.close();
            }
        }
    }

    private Path log() {
        return directory.resolve("log/audit.log");
    }

    /** All events with this id; the server must have stopped. */
    private List<JsonNode> events(String id) throws IOException {
        return Files.readAllLines(log()).stream()
                .map(Json::read)
                .filter(event -> event.path("auditID").asText().equals(id))
                .toList();
    }

    /** Stage, status and authorization of each event. */
    private List<String> stages(String id) throws IOException {
        return events(id).stream()
                .map(event -> event.path("stage").asText()
                        + ' '
                        + event.at("/responseStatus/code").asText("-")
                        + ' '
                        + event.path("annotations")
                                .path("authorization.k8s.io/decision")
                                .asText("-"))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void everyKindOfRequestIsLogged(Mode mode) throws Exception {
        try (Audited audited = new Audited(mode, EVERYTHING)) {
            audited.server.cluster.create(Builders.pod("default", "web").onNode(ServerFixture.NODE));
            requests(audited);
            commands(audited.server);
        }
        assertThat(stages("get")).containsExactly("RequestReceived - -", "ResponseComplete 200 allow");
        assertThat(stages("create")).containsExactly("RequestReceived - -", "ResponseComplete 201 allow");
        assertThat(stages("forbidden")).containsExactly("RequestReceived - -", "ResponseComplete 403 forbid");
        assertThat(stages("unknown-user")).containsExactly("ResponseStarted 401 -");
        assertThat(stages("no-such-kind")).containsExactly("RequestReceived - -", "ResponseComplete 404 allow");
        assertThat(stages("not-allowed")).containsExactly("RequestReceived - -", "ResponseComplete 405 allow");
        assertThat(stages("too-large")).containsExactly("RequestReceived - -", "ResponseComplete 413 allow");
        assertThat(stages("version")).containsExactly("RequestReceived - -", "ResponseComplete 200 allow");
        assertThat(stages("no-upgrade"))
                .containsExactly("RequestReceived - -", "ResponseStarted 400 allow", "ResponseComplete 400 allow");
        for (String watch : List.of("watch", "watch-http2")) {
            assertThat(stages(watch))
                    .as(watch)
                    .containsExactly("RequestReceived - -", "ResponseStarted 200 allow", "ResponseComplete 200 allow");
        }
        for (String exec : List.of("spdy", "websocket")) {
            assertThat(stages(exec))
                    .as(exec)
                    .containsExactly("RequestReceived - -", "ResponseStarted 101 allow", "ResponseComplete 101 allow");
        }
        assertThat(Files.readString(log())).doesNotContain("Bearer");
        assertThat(Files.getPosixFilePermissions(log())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    private static void requests(Audited audited) throws Exception {
        ServerFixture server = audited.server;
        String master = ServerFixture.MASTER_TOKEN;
        audited.send("get", master, server.request(NAMESPACE + "pods/web"));
        audited.send("create", master, server.request(NAMESPACE + "configmaps").POST(text(MAP)));
        audited.send("forbidden", ServerFixture.BOB_TOKEN, server.request(NAMESPACE + "secrets/keys"));
        audited.send("unknown-user", "wrong", server.request(NAMESPACE + "pods"));
        audited.send("no-such-kind", master, server.request("/api/v1/unicorns"));
        audited.send(
                "not-allowed", master, server.request(NAMESPACE + "pods/web").POST(text("")));
        audited.send(
                "too-large",
                master,
                server.request(NAMESPACE + "configmaps")
                        .POST(BodyPublishers.ofByteArray(new byte[3 * 1024 * 1024 + 1])));
        audited.send("no-upgrade", master, server.request(NAMESPACE + "pods/web/exec?command=ls&stdout=true"));
        audited.send("version", "", server.request("/version"));
        String watch = NAMESPACE + "pods?watch=true&timeoutSeconds=1";
        audited.send("watch", master, server.request(watch));
        audited.send("watch-http2", master, server.request(watch).version(HttpClient.Version.HTTP_2));
    }

    /** Runs a command over both protocols. The second one still runs when the server stops. */
    private static void commands(ServerFixture server) throws Exception {
        String path = NAMESPACE + "pods/web/exec?command=sh&stdin=true";
        try (SpdyRuntime runtime = new SpdyRuntime()) {
            server.nodes.stream = runtime.uri("/exec/token");
            try (Socket socket = Upgrades.connect(server, "POST", path, Upgrades.SPDY + "Audit-ID: spdy\r\n")) {
                assertThat(FakeRuntime.head(socket.getInputStream())).startsWith("HTTP/1.1 101 ");
            }
            Socket open = Upgrades.connect(server, "GET", path, Upgrades.WEBSOCKET + "Audit-ID: websocket\r\n");
            assertThat(FakeRuntime.head(open.getInputStream())).startsWith("HTTP/1.1 101 ");
        }
    }

    private static HttpRequest.BodyPublisher text(String body) {
        return BodyPublishers.ofString(body);
    }

    @Test
    void aRunOfASnapshotHookIsLoggedAsAnExecOfItsNode() throws Exception {
        ResourceKey pod = ResourceKey.parse("pods/default/db");
        ObjectNode event =
                new SnapshotHooks.Run("worker", pod, "u", "42", "postgres", SnapshotHooks.BEFORE).event(Instant.now());
        String id;
        try (Audited audited =
                new Audited(Mode.BLOCKING, "rules: [{level: Metadata, resources: [{resources: [pods/exec]}]}]")) {
            id = audited.server.cluster.create(event).header().uid();
            await().until(() -> Files.readString(log()).contains(id));
        }
        assertThat(events(id))
                .singleElement()
                .satisfies(entry -> assertThat(Stream.of(
                                        "/user/username",
                                        "/verb",
                                        "/objectRef/subresource",
                                        "/requestURI",
                                        "/userAgent")
                                .map(field -> entry.at(field).asText()))
                        .containsExactly(
                                "system:node:worker",
                                "create",
                                "exec",
                                NAMESPACE + "pods/db/exec?container=postgres&resourceVersion=42",
                                SnapshotHooks.BEFORE));
    }

    @Test
    void anEventHasTheFieldsOfKubernetes() throws Exception {
        HttpResponse<String> made;
        try (Audited audited = new Audited(Mode.BLOCKING, """
                omitStages: [RequestReceived]
                omitManagedFields: true
                rules: [{level: RequestResponse}]
                """)) {
            made = audited.send(
                    "made",
                    ServerFixture.MASTER_TOKEN,
                    audited.server
                            .request(NAMESPACE + "configmaps?fieldManager=me&access_token=secret")
                            .header("User-Agent", "test/1")
                            .header("X-Forwarded-For", "192.0.2.7, nonsense")
                            .header("Impersonate-User", "ann")
                            .header("Impersonate-Group", "system:masters")
                            .POST(text(MAP)));
        }
        assertThat(made.statusCode()).as(made.body()).isEqualTo(201);
        JsonNode expected = Json.read("""
            {"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"RequestResponse","auditID":"made",
            "stage":"ResponseComplete",
            "requestURI":"/api/v1/namespaces/default/configmaps?fieldManager=me&access_token=REMOVED","verb":"create",
            "user":{"username":"root","groups":["system:masters","system:authenticated"]},
            "impersonatedUser":{"username":"ann","groups":["system:masters","system:authenticated"]},
            "sourceIPs":["192.0.2.7","127.0.0.1"],"userAgent":"test/1",
            "objectRef":{"resource":"configmaps","namespace":"default","name":"made","apiVersion":"v1"},
            "responseStatus":{"metadata":{},"code":201},
            "requestObject":{"metadata":{"name":"made"},"data":{"a":"b"}},
            "requestReceivedTimestamp":"2026-01-01T00:00:00.000000Z","stageTimestamp":"2026-01-01T00:00:00.000000Z",
            "annotations":{"authorization.k8s.io/decision":"allow","authorization.k8s.io/reason":""}}
            """);
        List<JsonNode> events = events("made");
        assertThat(events).hasSize(1);
        JsonNode response = ((ObjectNode) events.getFirst()).remove("responseObject");
        assertThat(events.getFirst()).isEqualTo(expected);
        assertThat(response.at("/data/a").asText()).isEqualTo("b");
        assertThat(response.path("metadata").has("managedFields")).isFalse();
    }

    @Test
    void rolesAndRefusalsAreExplained() throws Exception {
        try (Audited audited = new Audited(Mode.BLOCKING, EVERYTHING)) {
            audited.server.cluster.create((ObjectNode) Json.read("""
                {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding",
                "metadata":{"name":"readers","namespace":"default"},"roleRef":{"kind":"ClusterRole","name":"view"},
                "subjects":[{"kind":"User","name":"bob"}]}
                """));
            audited.send("allowed", ServerFixture.BOB_TOKEN, audited.server.request(NAMESPACE + "pods"));
            audited.send("refused", ServerFixture.BOB_TOKEN, audited.server.request("/api/v1/nodes/n"));
        }
        assertThat(events("allowed")
                        .getLast()
                        .at("/annotations/authorization.k8s.io~1reason")
                        .asText())
                .isEqualTo("RBAC: allowed by RoleBinding \"readers/default\" of ClusterRole \"view\" to User \"bob\"");
        assertThat(events("refused").getLast().path("responseStatus")).isEqualTo(Json.read("""
            {"metadata":{},"status":"Failure","message":"nodes \\"n\\" is forbidden: User \\"bob\\" cannot get resource \
            \\"nodes\\" in API group \\"\\" at the cluster scope","reason":"Forbidden",
            "details":{"name":"n","kind":"nodes"},"code":403}
            """));
    }

    @Test
    void violationsOfPodSecurityAreInTheLog() throws Exception {
        try (Audited audited = new Audited(Mode.BLOCKING, EVERYTHING)) {
            audited.server.cluster.create((ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"Namespace",
                "metadata":{"name":"shop","labels":{"pod-security.kubernetes.io/audit":"baseline"}}}
                """));
            String pod = """
                {"metadata":{"name":"host"},"spec":{"hostNetwork":true,"containers":[{"name":"main","image":"a"}]}}
                """;
            HttpResponse<String> created = audited.send(
                    "host",
                    ServerFixture.MASTER_TOKEN,
                    audited.server.request("/api/v1/namespaces/shop/pods").POST(text(pod)));
            assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        }
        assertThat(events("host")
                        .getLast()
                        .at("/annotations/pod-security.kubernetes.io~1audit-violations")
                        .asText())
                .isEqualTo("would violate PodSecurity \"baseline:latest\": host namespaces (hostNetwork=true)");
    }

    @Test
    void bodiesInOtherFormatsAreLoggedAsJson() throws Exception {
        try (Audited audited = new Audited(Mode.BLOCKING, "rules: [{level: Request, verbs: [create, patch]}]")) {
            ServerFixture server = audited.server;
            byte[] map = Json.write(
                    ((ObjectNode) Json.read(MAP)).put("apiVersion", "v1").put("kind", "ConfigMap"));
            audited.send(
                    "protobuf",
                    ServerFixture.MASTER_TOKEN,
                    server.request(NAMESPACE + "configmaps")
                            .header("Content-Type", ProtobufEncoder.MEDIA_TYPE)
                            .POST(BodyPublishers.ofByteArray(new ProtobufEncoder().encode(map))));
            audited.send(
                    "yaml",
                    ServerFixture.MASTER_TOKEN,
                    server.request(NAMESPACE + "configmaps/made?fieldManager=me")
                            .header("Content-Type", "application/apply-patch+yaml")
                            .method("PATCH", text("data: {a: c}")));
        }
        JsonNode made = events("protobuf").getLast();
        assertThat(made.at("/responseStatus/code").asInt()).isEqualTo(201);
        assertThat(made.at("/requestObject/data/a").asText()).isEqualTo("b");
        assertThat(made.at("/objectRef/name").asText()).isEqualTo("made");
        assertThat(events("yaml").getLast().path("requestObject")).isEqualTo(Json.read("{\"data\":{\"a\":\"c\"}}"));
    }

    @Test
    void anUnexpectedErrorIsAPanic() throws Exception {
        try (Audited audited = new Audited(Mode.BATCH, EVERYTHING)) {
            audited.server.cluster.refuse(request -> {
                throw new IllegalStateException("a bug");
            });
            audited.send(
                    "a",
                    ServerFixture.MASTER_TOKEN,
                    audited.server.request(NAMESPACE + "configmaps").POST(text(MAP)));
        }
        assertThat(stages("a")).containsExactly("RequestReceived - -", "Panic 500 allow");
    }

    @Test
    void tokensAreNeverLogged() throws Exception {
        String token;
        try (Audited audited =
                new Audited(Mode.BLOCKING, "rules: [{level: RequestResponse}]", InstantSource.system(), log())) {
            ServerFixture server = audited.server;
            server.cluster.create(SigningKeys.first(Instant.EPOCH, ReversingCipher.INSTANCE));
            server.cluster.create((ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"app","namespace":"default"}}
                """));
            HttpResponse<String> issued = server.post(NAMESPACE + "serviceaccounts/app/token", "{}");
            token = Json.read(issued.body()).at("/status/token").asText();
            assertThat(token).isNotEmpty();
            String review = "{\"spec\":{\"token\":\"" + token + "\"}}";
            server.post("/apis/authentication.k8s.io/v1/tokenreviews", review);
            audited.send("used", token, server.request("/version?TOKEN=" + token));
        }
        assertThat(Files.readString(log()))
                .contains("\"requestObject\":{\"spec\":{}}", "\"expirationTimestamp\"")
                .doesNotContain(token);
    }

    /** /dev/full is a disk without space. */
    @ParameterizedTest
    @CsvSource({"BATCH, 201", "BLOCKING, 201", "BLOCKING_STRICT, 500"})
    void onlyStrictModeRefusesRequestsIfTheDiskIsFull(Mode mode, int status) throws Exception {
        try (Audited audited = new Audited(mode, EVERYTHING, new ManualClock(), Path.of("/dev/full"))) {
            HttpResponse<String> response = audited.send(
                    "a",
                    ServerFixture.MASTER_TOKEN,
                    audited.server.request(NAMESPACE + "configmaps").POST(text(MAP)));
            assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        }
    }

    @Test
    void aBadPolicyPreventsTheStart() {
        assertThatThrownBy(() -> new Audited(Mode.BLOCKING, "rules: [{level: Everything}]"))
                .hasMessage("the audit policy " + directory.resolve("policy.yaml")
                        + " is invalid: rules[0].level: \"Everything\" is unknown; allowed are None, Metadata, Request,"
                        + " RequestResponse");
        assertThat(log()).doesNotExist();
    }
}
