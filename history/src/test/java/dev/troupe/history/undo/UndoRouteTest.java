package dev.troupe.history.undo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.Json;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.UndoAnswer;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whose requests those of an undo are, and what the route refuses. {@code ITUndo} tests undos in a whole node. */
class UndoRouteTest {
    private static final String NOTES = "/api/v1/namespaces/default/configmaps/notes";
    private static final String UNDO = "{object: cm/notes, namespace: default, 'yes': true}";

    /** How often the token of carol is still accepted. */
    private final AtomicInteger logins = new AtomicInteger(Integer.MAX_VALUE);

    private ServerFixture server;
    private Path auditLog;

    @BeforeEach
    void deleteAConfigMap(@TempDir Path directory) throws Exception {
        Path policy = Files.writeString(
                directory.resolve("policy"), "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
        auditLog = directory.resolve("log");
        server = new ServerFixture(
                InstantSource.system(),
                ServerFixture.withAudit(policy, auditLog, ""),
                Kinds.builtIn(),
                token -> Optional.of(new UserInfo("carol", List.of(UserInfo.MASTERS)))
                        .filter(_ -> token.equals("carol") && logins.getAndDecrement() > 0));
        WrittenHistory history = new WrittenHistory(server.history);
        history.delete(
                "alice",
                history.write(
                        "alice",
                        "configmaps",
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: notes, namespace: default}, data: {a: b}}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> undo(String options, String... headers) throws Exception {
        HttpRequest.Builder request = server.request("/troupe/undo")
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer carol")
                .POST(HttpRequest.BodyPublishers.ofString(
                        WrittenHistory.yaml(options).toString()));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        try (HttpClient client = server.client(null)) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private void allowBob(String name, String rule) {
        String head = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: " + name + "}, kind: ";
        server.cluster.create(WrittenHistory.yaml(head + "ClusterRole, rules: [" + rule + "]}"));
        server.cluster.create(WrittenHistory.yaml(head + "ClusterRoleBinding, roleRef: {kind: ClusterRole, name: "
                + name + "}, subjects: [{kind: User, name: bob}]}"));
    }

    @Test
    void writesAsTheImpersonatedUserAndTheAuditLogNamesBoth() throws Exception {
        String[] asBob = {"Impersonate-User", "bob", "User-Agent", "laptop", "X-Forwarded-For", "192.0.2.7"};
        assertThat(undo(UNDO, asBob).body()).contains("Forbidden", "/troupe/versions");

        allowBob("past", "{nonResourceURLs: [/troupe/versions, /troupe/extent], verbs: [get]}");
        allowBob("read", "{apiGroups: [''], resources: [configmaps], verbs: [get, list]}");
        assertThat(undo(UNDO, asBob).body()).contains("\"refused\"", "cannot create resource");
        assertThat(server.get(NOTES).statusCode()).isEqualTo(404);

        allowBob("write", "{apiGroups: [''], resources: [configmaps], verbs: [create, patch]}");
        assertThat(undo(UNDO, asBob).body()).contains("\"done\"");
        assertThat(server.json(NOTES).at("/data/a").asText()).isEqualTo("b");
        await().untilAsserted(() -> assertThat(Files.readAllLines(auditLog))
                .filteredOn(line ->
                        line.contains("/configmaps?fieldManager") && !line.contains("dryRun") && line.endsWith("}"))
                .map(Json::read)
                .map(event -> Stream.of(
                                "/responseStatus/code",
                                "/user/username",
                                "/impersonatedUser/username",
                                "/userAgent",
                                "/sourceIPs/0")
                        .map(field -> event.at(field).asText())
                        .toList())
                .contains(List.of("201", "carol", "bob", "laptop", "192.0.2.7")));
    }

    @Test
    void theWritesOfTheGuardAreInTheSameLog() {
        ResourceKey key = new ResourceKey("configmaps", "default", "notes");
        WriteOptions options = WriteOptions.internal(new UserInfo("dave", List.of()), "troupe-undo", Instant.now());
        server.server
                .audit()
                .write(
                        new WriteRequest.Patch(
                                key, "", WriteRequest.PatchType.MERGE, Json.write(Json.object()), options),
                        Kinds.builtIn().get("configmaps"),
                        server.cluster);

        await().untilAsserted(() -> assertThat(Files.readAllLines(auditLog))
                .anySatisfy(line ->
                        assertThat(line).contains("ResponseComplete", NOTES, "\"patch\"", "dave", "\"code\":404")));
    }

    @Test
    void endsWhenItsCredentialsEnd() throws Exception {
        undo("{object: cm/notes, namespace: default}");
        logins.set(Integer.MAX_VALUE - logins.get()); // enough for the plan

        assertThat(Json.text(Json.read(undo(UNDO).body()), "interrupted")).contains("cannot confirm your credentials");
        assertThat(server.get(NOTES).statusCode()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                  | say what to undo
            {since: "4", namespaces: default}   | has no option namespaces
            {since: "4", user: [alice]}         | user has the wrong type
            {since: "4", exclude: jobs}         | exclude has the wrong type
            {since: soon}                       | is not a revision
            {since: "10:12", zone: Mars/Base}   | Mars/Base
            {object: cm/absent}                 | there is no history of cm/absent
            """)
    void refusesOptionsThatItCannotMean(String options, String message) throws Exception {
        HttpResponse<String> answer = undo(options);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains(message);
    }

    @Test
    void refusesBodiesThatAreNoJson() throws Exception {
        assertThat(undo(UNDO, "Content-Type", "text/plain").statusCode()).isEqualTo(415);
        for (String body : List.of("", "{", "[]")) {
            assertThat(server.post("/troupe/undo", body).statusCode()).as(body).isEqualTo(400);
        }
    }

    @Test
    void refusesVersionsThatWouldFillTheHeap() throws Exception {
        WrittenHistory history = new WrittenHistory(server.history);
        history.write(
                "alice",
                "configmaps",
                "{metadata: {name: notes, namespace: default}, many: [" + "{},".repeat(10_000) + "{}]}");
        server.history.entries.addAll(Collections.nCopies(500, server.history.entries.getFirst()));

        HttpResponse<String> answer = undo(UNDO);
        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("the limit for one request", "choose a later moment");
    }

    @Test
    void onlyAClientThatFollowsStopsTheUndoByLeaving() throws IOException {
        OutputStream gone = OutputStream.nullOutputStream();
        gone.close();
        UndoProgress ofPage = new UndoProgress(gone, false);
        ofPage.beginWriting(HistoryJson.read(Json.object(), UndoAnswer.class));
        ofPage.requireClient();

        assertThatThrownBy(new UndoProgress(gone, true)::requireClient).isInstanceOf(IOException.class);
    }

    @Test
    void timesOfDayAreInTheZoneOfTheClient() throws Exception {
        assertThat(server.json("/troupe/at?at=2020-07-01+18:00&zone=Europe/Berlin")
                        .path("time")
                        .asText())
                .isEqualTo("2020-07-01T16:00:00Z");
        assertThat(server.json("/troupe/at?at=now&zone=UTC").path("present").asBoolean())
                .isTrue();
    }

    @Test
    void anEarlierHeadDoesNotConfirmAGuessOfAReplacedSecret() throws Exception {
        WrittenHistory history = new WrittenHistory(server.history);
        String secret = "{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: default}, data: {key: %s}}";
        for (String value : List.of("b2xk", "bmV3", "b2xk")) {
            history.write("alice", "secrets", secret.formatted(value));
        }
        ResourceKey key = server.cluster
                .put(WrittenHistory.yaml(secret.formatted("b2xk")))
                .key();
        server.cluster.edit(key, present -> Json.child(present, "metadata").put("uid", "uid-4")); // as in the history
        allowBob(
                "read",
                "{nonResourceURLs: [/troupe/versions], verbs: [get]}, {apiGroups: [''], resources: [secrets], verbs: [get, list]}");

        for (String selection : List.of("object=secret/db", "since=4")) {
            String path = "/troupe/versions?" + selection;
            assertThat(server.send(server.request(path).header("Impersonate-User", "bob"))
                            .body())
                    .containsOnlyOnce("b2xk");
            assertThat(server.send(server.request(path + "&head=4").header("Impersonate-User", "bob"))
                            .body())
                    .contains("withheld")
                    .doesNotContain("b2xk");
        }
    }
}
