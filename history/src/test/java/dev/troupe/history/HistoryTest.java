package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.protocol.history.RevisionRange;
import dev.troupe.protocol.history.VerificationError;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.DomainEvent;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The cluster's history over HTTP. */
class HistoryTest {
    private static final Instant AT = Instant.parse("2026-11-25T15:00:00Z");
    private static ServerFixture server;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void forget() {
        server.history.objects.clear();
        server.history.states.clear();
        server.history.entries.clear();
        server.history.asked.clear();
    }

    private static StoredObject object(String resource, String kind, String name) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", kind);
        tree.putObject("metadata").put("name", name).put("namespace", "default");
        return StoredObject.of(new ResourceKey(resource, "default", name), tree).at(5);
    }

    private static void happened(StoredObject object, DomainEvent fact, String patch) {
        ObjectEvent event =
                new ObjectEvent(List.of(fact), Json.read(patch), new UserInfo("ann", List.of("staff")), "patch", AT);
        JournalEntry entry = new JournalEntry(ChangeType.UPDATED, event, object);
        entry.committedAt(5);
        server.history.entries.add(entry);
    }

    private static List<JsonNode> lines(HttpResponse<String> response) {
        return response.body().lines().map(Json::read).toList();
    }

    @Test
    void theStateIsAStreamOfObjectsAfterALineThatSaysWhichState() throws Exception {
        for (int i = 0; i < 2000; i++) {
            server.history.objects.add(object("configmaps", "ConfigMap", "map-" + i));
        }
        HttpResponse<String> response = server.get("/troupe/replay?at=9");
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/x-ndjson");
        List<JsonNode> lines = lines(response);
        assertThat(lines.getFirst()).isEqualTo(Json.read("{\"head\":10,\"compacted\":3,\"revision\":9}"));
        assertThat(lines).hasSize(2001);
        assertThat(lines.getLast().at("/metadata/name").asText()).isEqualTo("map-1999");
        assertThat(lines.getLast().at("/metadata/resourceVersion").asText()).isEqualTo("5");
    }

    @Test
    void whatIsCompactedIsRefusedAsAStatus() throws Exception {
        HttpResponse<String> response = server.get("/troupe/replay?at=2");
        assertThat(response.statusCode()).isEqualTo(410);
        assertThat(Json.read(response.body()).path("reason").asText()).isEqualTo("Expired");
    }

    @Test
    void aMomentThatCannotBeReadIsRefused() throws Exception {
        HttpResponse<String> response = server.get("/troupe/replay?at=yesterday");
        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains("\\\"yesterday\\\" is not a revision (1234), a time");
    }

    @Test
    void aStorySaysWhoDidWhat() throws Exception {
        happened(
                object("pods", "Pod", "web"),
                new DomainEvent.PodBound("node-1"),
                "{\"spec\":{\"nodeName\":\"node-1\"}}");
        JsonNode line =
                lines(server.get("/troupe/events?from=4&to=8&object=pod/web")).getLast();
        assertThat(line).isEqualTo(Json.read("""
                {"revision":5,"at":"2026-11-25T15:00:00Z","user":"ann","groups":["staff"],"verb":"patch",
                 "type":"UPDATED","resource":"pods","namespace":"default","name":"web","uid":"",
                 "facts":["bound to node-1"],"patch":{"spec":{"nodeName":"node-1"}},"origin":"person"}"""));
        assertThat(server.history.asked)
                .containsExactly(new RevisionRange(3, 8, new ResourceKey("pods", "default", "web")));
    }

    @Test
    void objectsAreNamedAsForKubectl() throws Exception {
        for (String name : List.of("deploy/a", "deployments/a", "Deployment/a", "deployments.apps/a")) {
            server.history.asked.clear();
            server.get("/troupe/events?namespace=prod&object=" + name);
            assertThat(server.history.asked)
                    .as(name)
                    .containsExactly(new RevisionRange(
                            RevisionRange.FROM_THE_BEGINNING, 10, new ResourceKey("deployments.apps", "prod", "a")));
        }
        server.history.asked.clear();
        server.get("/troupe/events?namespace=prod&object=no/a");
        assertThat(server.history.asked.getFirst().object()).isEqualTo(new ResourceKey("nodes", "", "a"));
        assertThat(server.get("/troupe/events?object=gadget/a").statusCode()).isEqualTo(400);
        assertThat(server.get("/troupe/events?object=web").statusCode()).isEqualTo(400);
    }

    @Test
    void whatASecretHoldsIsNotTold() throws Exception {
        happened(object("secrets", "Secret", "key"), new DomainEvent.Updated(""), """
                {"data":{"password":"aHVudGVyMg==","old":null},"stringData":{"x":"hunter2"},
                 "metadata":{"labels":{"a":"b"},
                  "annotations":{"kubectl.kubernetes.io/last-applied-configuration":"hunter2"}}}""");
        String body = server.get("/troupe/events").body();
        assertThat(body).doesNotContain("aHVudGVyMg").doesNotContain("hunter2");
        assertThat(lines(server.get("/troupe/events")).getLast().path("patch").path("data"))
                .isEqualTo(Json.read("{\"password\":\"(changed)\",\"old\":null}"));
    }

    private static StoredObject map(String namespace, String name, String value, long revision) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        tree.putObject("metadata").put("name", name).put("namespace", namespace);
        tree.putObject("data").put("k", value);
        return StoredObject.of(new ResourceKey("configmaps", namespace, name), tree)
                .at(revision);
    }

    @Test
    void twoStatesAreCompared() throws Exception {
        StoredObject event = object("events", "Event", "e");
        server.history.states.put(
                4L, List.of(map("a", "kept", "1", 1), map("a", "gone", "1", 2), map("a", "set", "1", 3)));
        server.history.states.put(
                8L,
                List.of(
                        event,
                        map("a", "kept", "1", 1),
                        map("a", "set", "2", 6),
                        map("b", "new", "1", 7),
                        map("a", "new", "1", 8)));

        assertThat(lines(server.get("/troupe/diff?from=4&to=8&namespace=a")))
                .containsExactly(
                        Json.read("{\"head\":10,\"compacted\":3,\"from\":4,\"to\":8}"),
                        Json.read("""
                        {"change":"removed","resource":"configmaps","namespace":"a","name":"gone","before":2,
                         "origin":"unknown","people":[]}"""),
                        Json.read("""
                        {"change":"added","resource":"configmaps","namespace":"a","name":"new","after":8,
                         "origin":"unknown","people":[]}"""),
                        Json.read("""
                        {"change":"changed","resource":"configmaps","namespace":"a","name":"set","before":3,"after":6,
                         "fields":[{"path":"data.k","before":"1","after":"2"}],"origin":"unknown","people":[]}"""));
        assertThat(lines(server.get("/troupe/diff?from=4&to=8"))).hasSize(5);
        assertThat(lines(server.get("/troupe/diff?from=4&to=8&kind=deploy,events")))
                .extracting(line -> line.path("name").asText())
                .containsExactly("", "e");
        assertThat(server.get("/troupe/diff").statusCode()).isEqualTo(400);
        assertThat(server.get("/troupe/diff?from=4&kind=gadget").body()).contains("unknown kind \\\"gadget\\\"");
        assertThat(server.get("/troupe/diff?from=2").statusCode()).isEqualTo(410);
    }

    @Test
    void aDifferenceDoesNotTellASecret() throws Exception {
        server.history.states.put(4L, List.of(secret("aHVudGVyMg==", 3)));
        server.history.states.put(8L, List.of(secret("c2Vjb25k", 5)));
        JsonNode line = lines(server.get("/troupe/diff?from=4&to=8")).getLast();
        assertThat(line.path("fields"))
                .isEqualTo(Json.read("[{\"path\":\"data.k\",\"before\":\"(hidden)\",\"after\":\"(hidden)\"}]"));
    }

    private static StoredObject secret(String value, long revision) {
        ObjectNode tree = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        tree.putObject("metadata").put("name", "key").put("namespace", "default");
        tree.putObject("data").put("k", value);
        return StoredObject.of(new ResourceKey("secrets", "default", "key"), tree)
                .at(revision);
    }

    @Test
    void aNamespaceHasAHistory() throws Exception {
        happened(object("pods", "Pod", "web"), new DomainEvent.Created(), "{}");
        happened(map("other", "a", "1", 5), new DomainEvent.Created(), "{}");
        assertThat(lines(server.get("/troupe/events?namespace=other")))
                .extracting(line -> line.path("name").asText())
                .containsExactly("", "a");
        assertThat(lines(server.get("/troupe/events"))).hasSize(3);
    }

    private static List<String> told(String path, String field) throws Exception {
        return lines(server.get(path)).stream()
                .skip(1)
                .map(line -> line.at(field).asText())
                .toList();
    }

    @Test
    void statesAndChangesAreSelected() throws Exception {
        WrittenHistory past = new WrittenHistory(server.history);
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: a, labels: {app: %s}}, spec: {%s}}";
        past.write("ann", "pods", pod.formatted("p", "web", ""));
        past.write("ann", "pods", pod.formatted("q", "db", "nodeName: n1"));
        past.write(UserInfo.SCHEDULER.user(), "pods", pod.formatted("p", "web", "nodeName: n2"));
        past.write("system:serviceaccount:kube-system:ci", "pods", pod.formatted("p", "old", "nodeName: n2"));
        past.write("system:node:n2", "pods", pod.formatted("p", "old", "nodeName: n2, hostname: h"));

        assertThat(told("/troupe/replay?at=6&labelSelector=app%3Dweb", "/metadata/name"))
                .containsExactly("p");
        assertThat(told("/troupe/replay?kind=po&fieldSelector=spec.nodeName%3Dn1", "/metadata/name"))
                .containsExactly("q");
        assertThat(told("/troupe/events?labelSelector=app%3Dweb", "/revision")).containsExactly("4", "6", "7");
        assertThat(told("/troupe/events?fieldSelector=metadata.name%3Dp", "/origin"))
                .containsExactly("person", "controller", "person", "node");
        assertThat(told("/troupe/events?people=true", "/revision")).containsExactly("4", "5", "7");
        assertThat(server.get("/troupe/events?fieldSelector=spec.nodeName%3Dn1").body())
                .contains("other fields need a kind");
        assertThat(server.get("/troupe/replay?labelSelector=a%20b").statusCode())
                .isEqualTo(400);
    }

    @Test
    void aDifferenceSaysWhatPeopleChanged() throws Exception {
        WrittenHistory past = new WrittenHistory(server.history);
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, namespace: a}, data: {k: %s, l: %s}}";
        past.existed("configmaps", map.formatted("both", "a", "a"));
        past.existed("configmaps", map.formatted("collected", "a", "a"));
        past.existed("configmaps", map.formatted("deleted", "a", "a"));
        past.write("ann", "configmaps", map.formatted("both", "b", "a"));
        past.write(WrittenHistory.CONTROLLER, "configmaps", map.formatted("both", "b", "b"));
        past.delete(WrittenHistory.CONTROLLER, past.write("ann", "configmaps", map.formatted("collected", "b", "a")));
        past.delete("bob", new ResourceKey("configmaps", "a", "deleted"));
        past.write(WrittenHistory.CONTROLLER, "configmaps", map.formatted("made", "a", "a"));

        assertThat(told("/troupe/diff?from=3", "/origin"))
                .containsExactly("person", "controller", "person", "controller");
        assertThat(told("/troupe/diff?from=10&to=3", "/people/0")).containsExactly("ann", "", "bob", "");
        assertThat(told("/troupe/diff?from=3&people=true", "/name")).containsExactly("both", "deleted");
        assertThat(lines(server.get("/troupe/diff?from=3&people=true")).get(1).findValuesAsText("path"))
                .containsExactly("data.k");
    }

    @Test
    void blameShowsAnObjectAtAMoment() throws Exception {
        WrittenHistory past = new WrittenHistory(server.history);
        String widget = "{apiVersion: example.com/v1, kind: Widget, metadata: {name: w}, size: %d}";
        past.write("ann", "widgets.example.com", widget.formatted(1));
        past.write("bob", "widgets.example.com", widget.formatted(2));

        assertThat(lines(server.get("/troupe/blame?object=widgets.example.com/w"))
                        .getLast())
                .isEqualTo(Json.read("""
                        {"revision":5,"at":"1970-01-01T00:00:05Z","user":"bob","origin":"person","path":"size",
                         "text":"size: 2","before":1,"value":2}"""));
        assertThat(told("/troupe/blame?object=widgets.example.com/w&at=4", "/user"))
                .containsOnly("ann");
        assertThat(server.get("/troupe/blame?object=widgets.example.com/w&at=3").statusCode())
                .isEqualTo(404);
        assertThat(server.get("/troupe/blame").statusCode()).isEqualTo(400);
    }

    @Test
    void onlyMastersMayAsk() throws Exception {
        HttpResponse<String> response = server.client(null)
                .send(
                        server.request("/troupe/replay")
                                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(403);
    }

    @Test
    void aVerificationTellsEveryDifferenceAndThenWhatItLookedAt() throws Exception {
        server.history.differences.add(new VerificationError("pods/default/web", 5, "it is wrong"));
        List<JsonNode> lines = lines(server.get("/troupe/verify"));
        server.history.differences.clear();
        assertThat(lines)
                .containsExactly(
                        Json.read("{\"object\":\"pods/default/web\",\"revision\":5,\"what\":\"it is wrong\"}"),
                        Json.read(
                                "{\"verified\":10,\"live\":9,\"rows\":8,\"objects\":7,\"members\":0,\"differences\":1}"));
    }

    @Test
    void compactionIsSeenAndRun() throws Exception {
        assertThat(lines(server.get("/troupe/compaction"))).containsExactly(Json.read("""
                {"head":10,"compacted":3,"swept":2,"rows":8,"bytes":4096,"retentionSeconds":604800,
                 "compactedAt":"2026-11-25T15:00:00Z"}"""));
        assertThat(lines(server.post("/troupe/compaction?before=1h", "")))
                .containsExactly(Json.read("{\"compacted\":7,\"deleted\":4}"));
        assertThat(server.post("/troupe/compaction", "").statusCode()).isEqualTo(400);
    }

    @Test
    void theKeysOfSecretsAreReadAndReplaced() throws Exception {
        assertThat(lines(server.get("/troupe/secret-keys")))
                .containsExactly(Json.read("{\"id\":\"k1\",\"key\":\"AQI=\"}"));
        assertThat(lines(server.post("/troupe/secret-keys", ""))).containsExactly(Json.read("{\"rows\":5}"));
    }

    @Test
    void aBackupThatCannotBeCompletedBreaksOff() throws Exception {
        assertThat(server.get("/troupe/backup").headers().firstValue("Content-Type"))
                .hasValue("application/gzip");
        server.history.brokenBackup = true;
        assertThatThrownBy(() -> server.get("/troupe/backup")).isInstanceOf(IOException.class);
        server.history.brokenBackup = false;
    }

    @Test
    void otherPathsAreUnknown() throws Exception {
        assertThat(server.get("/troupe/nothing").statusCode()).isEqualTo(404);
        assertThat(server.post("/troupe/replay", "").statusCode()).isEqualTo(404);
    }

    @Test
    void objectsHaveAHistoryAfterTheDefinitionOfTheirKind() throws Exception {
        assertThat(server.get("/troupe/events?object=widgets.example.com/a&namespace=team")
                        .statusCode())
                .isEqualTo(200);
        assertThat(server.history.asked)
                .extracting(RevisionRange::object)
                .containsExactly(
                        new ResourceKey("widgets.example.com", "team", "a"),
                        ResourceKey.clusterScoped("widgets.example.com", "a"));
    }
}
