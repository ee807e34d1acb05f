package dev.troupe.history.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.journal.ObjectEvent;
import dev.troupe.protocol.journal.Reason;
import dev.troupe.protocol.node.ShutdownNotice;
import dev.troupe.protocol.object.RequestOrigin;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.testkit.Builders;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The chains of causes in rows that the test writes, and who may see them. */
final class WhyTest {
    private static final UserInfo ALICE = new UserInfo("alice", List.of());
    private static final UserInfo SETS = UserInfo.controller("replicaset-controller");
    private static final UserInfo DEPLOYMENTS = UserInfo.controller("deployment-controller");
    private static final UserInfo NODE = UserInfo.node(ServerFixture.NODE);

    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    private static ServerFixture server;
    private static HttpClient stranger;

    private List<JournalEntry> rows;
    private final String namespace = "n" + NAMESPACES.incrementAndGet();

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        stranger = server.client(null);
        allow("", "paths", "{'nonResourceURLs':['/troupe/*'],'verbs':['get']}");
    }

    @AfterAll
    static void stop() {
        stranger.shutdownNow();
        server.close();
    }

    @BeforeEach
    void createNamespace() {
        rows = server.history.entries;
        rows.clear();
        StoredObject created = server.cluster.create(
                json("{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'" + namespace + "'}}"));
        JournalEntry entry = new JournalEntry(ChangeType.CREATED, FakeHistory.NO_EVENT, created);
        entry.committedAt(created.revision());
        rows.add(entry);
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    /** @param namespace empty for the whole cluster */
    private static void allow(String namespace, String name, String rule) {
        String head = "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'%s','metadata':{'name':'%s'%s},";
        server.cluster.create(json(head.formatted("ClusterRole", name, "") + "'rules':[" + rule + "]}"));
        server.cluster.create(json((namespace.isEmpty()
                        ? head.formatted("ClusterRoleBinding", name, "")
                        : head.formatted("RoleBinding", name, ",'namespace':'" + namespace + "'"))
                + "'roleRef':{'kind':'ClusterRole','name':'" + name + "'},'subjects':[{'kind':'User','name':'bob'}]}"));
    }

    private void allowGet(String resource) {
        allow(
                namespace,
                namespace + resource.replace('/', '-'),
                "{'apiGroups':['*'],'resources':['" + resource + "'],'verbs':['get']}");
    }

    private long row(ChangeType type, UserInfo user, @Nullable Cause cause, ObjectNode object) {
        JournalEntry entry = new JournalEntry(
                type,
                new ObjectEvent(List.of(), null, user, "update", Instant.EPOCH, cause),
                StoredObject.of(Builders.key(object), object));
        entry.committedAt(rows.getLast().revision() + 1);
        rows.add(entry);
        return entry.revision();
    }

    private ObjectNode workload(String kind, String name, int generation, int replicas, String image) {
        return json(
                ("{'apiVersion':'apps/v1','kind':'%s','metadata':{'namespace':'%s','name':'%s','uid':'u-%s','generation':%d,"
                                + "'ownerReferences':[{'kind':'Deployment','name':'web','controller':true}]},"
                                + "'spec':{'replicas':%d,'template':{'spec':{'containers':[{'name':'c','image':'%s'}]}}}}")
                        .formatted(kind, namespace, name, name, generation, replicas, image));
    }

    private ObjectNode pod(String uid, String status) {
        return json(("{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'%s','name':'p','uid':'%s',"
                        + "'ownerReferences':[{'kind':'ReplicaSet','name':'web-2','controller':true}]},"
                        + "'spec':{'nodeName':'here'},'status':{%s}}")
                .formatted(namespace, uid, status));
    }

    /** Alice changes the image, bob scales meanwhile, and many statuses are written; then the rollout creates a pod. */
    private void rollOut(int statuses) {
        row(ChangeType.CREATED, ALICE, null, workload("Deployment", "web", 1, 2, "one"));
        long changed = row(ChangeType.UPDATED, ALICE, null, workload("Deployment", "web", 2, 2, "two"));
        row(ChangeType.CREATED, DEPLOYMENTS, Reason.TEMPLATE.at(changed), workload("ReplicaSet", "web-2", 1, 1, "two"));
        ObjectNode scaled = workload("Deployment", "web", 3, 3, "two");
        long seen = row(ChangeType.UPDATED, new UserInfo("bob", List.of()), null, scaled);
        for (int i = 0; i < statuses; i++) {
            seen = row(ChangeType.UPDATED, DEPLOYMENTS, null, scaled);
        }
        ObjectNode set = workload("ReplicaSet", "web-2", 2, 2, "two");
        row(ChangeType.UPDATED, DEPLOYMENTS, Reason.TEMPLATE.at(seen), set);
        row(ChangeType.CREATED, SETS, Reason.MORE.at(row(ChangeType.UPDATED, SETS, null, set)), pod("first", ""));
    }

    private String path(String object) {
        return "/troupe/why?namespace=" + namespace + "&object=" + object;
    }

    private JsonNode why(String object) throws Exception {
        return Json.read(server.get(path(object)).body());
    }

    private JsonNode asBob(String object) throws Exception {
        HttpRequest request = server.request(path(object))
                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                .build();
        return Json.read(stranger.send(request, BodyHandlers.ofString()).body());
    }

    /** The steps of an answer, and its end. */
    private static List<String> chain(JsonNode response, String question) {
        JsonNode answer = response.path("answers")
                .valueStream()
                .filter(each -> Json.text(each, "question").equals(question))
                .findFirst()
                .orElseThrow(() -> new AssertionError(response.toPrettyString()));
        return Stream.concat(
                        answer.path("steps").valueStream().map(step -> Json.text(step, "text")),
                        Stream.of(Json.text(answer, "end")))
                .toList();
    }

    @Test
    void findsTheChangeOfAClaimThatJobsHaveUsedOften() throws Exception {
        ObjectNode claim = json("{'apiVersion':'v1','kind':'PersistentVolumeClaim','metadata':{'namespace':'"
                + namespace + "','name':'data','uid':'u'}}");
        row(ChangeType.CREATED, ALICE, null, claim.deepCopy());
        claim.withObject("/spec/resources/requests").put("storage", "2Gi");
        row(ChangeType.UPDATED, ALICE, null, claim.deepCopy());
        for (int i = 0; i < 2_000; i++) {
            Conditions.set(Json.child(claim, "status"), "Unused", i % 2 == 0, Instant.EPOCH);
            row(ChangeType.UPDATED, UserInfo.controller("pvc-protection-controller"), null, claim.deepCopy());
        }

        assertThat(chain(why("pvc/data"), "changed"))
                .containsExactly(
                        "alice changed PersistentVolumeClaim data: spec.resources.requests.storage", "complete");
    }

    @Test
    void findsTheChangeBehindMoreStatusesThanASearchMayRead() throws Exception {
        rollOut(3_000);

        assertThat(chain(why("pod/p"), "created"))
                .containsExactly(
                        "ReplicaSet web-2 created Pod p",
                        "Deployment web scaled ReplicaSet web-2 from 1 to 2 in a rollout",
                        "alice changed the image of Deployment web from one to two",
                        "complete");
        assertThat(chain(why("deploy/web"), "changed"))
                .containsExactly("bob scaled Deployment web from 2 to 3", "complete");
    }

    @Test
    void doesNotTakeTheFirstRemainingRowForTheCause() throws Exception {
        rollOut(0);
        rows.removeIf(
                row -> row.key().name().equals("web") && row.object().metadata().generation() < 3);
        assertThat(chain(why("pod/p"), "created")).hasSize(3).endsWith("compacted");

        rows.removeIf(row -> row.key().name().equals("web-2"));
        assertThat(chain(why("pod/p"), "created")).containsExactly("ReplicaSet web-2 created Pod p", "compacted");
    }

    @Test
    void saysThatEarlierAndLaterVersionsWroteARow() throws Exception {
        row(ChangeType.CREATED, SETS, null, pod("old", ""));
        row(ChangeType.DELETED, SETS, new Cause("of-tomorrow", 1, ""), pod("old", ""));

        assertThat(chain(why("pod/p"), "created")).containsExactly("ReplicaSet web-2 created Pod p", "unrecorded");
        assertThat(chain(why("pod/p"), "deleted")).containsExactly("ReplicaSet web-2 deleted Pod p", "newer");
    }

    @Test
    void tellsObjectsOfOneNameApart() throws Exception {
        rollOut(0);
        long deleted = row(ChangeType.DELETED, ALICE, null, pod("first", ""));
        row(ChangeType.CREATED, SETS, Reason.REPLACES.at(deleted), pod("second", ""));

        JsonNode second = why("pod/p");
        assertThat(chain(second, "created"))
                .containsExactly("ReplicaSet web-2 created Pod p as a replacement", "alice deleted Pod p", "complete");
        assertThat(second.at("/predecessor/revision").asLong()).isEqualTo(deleted);
        assertThat(why("pod/p&at=" + deleted).path("logs").toString()).contains("last words of first");
        assertThat(why("pod/never").path("code").asInt()).isEqualTo(404);
        assertThat(why("pod").path("code").asInt()).isEqualTo(400);
    }

    @Test
    void showsOnlyTheObjectsAndLogsThatTheCallerMayRead() throws Exception {
        rollOut(0);
        row(ChangeType.DELETED, ALICE, null, pod("first", ""));
        assertThat(asBob("pod/p").path("code").asInt()).isEqualTo(403);

        allowGet("pods");
        allowGet("replicasets");
        JsonNode response = asBob("pod/p");
        assertThat(chain(response, "created")).hasSize(3).endsWith("forbidden");
        assertThat(response.toString()).doesNotContain("image", "last words").contains("may not read the logs");

        allowGet("pods/log");
        assertThat(asBob("pod/p").toString()).contains("last words of first");
    }

    @Test
    void explainsRestartsAndEvictions() throws Exception {
        String ended = "'phase':'Running','containerStatuses':[{'name':'c','restartCount':1,'state':{'running':{}},"
                + "'lastState':{'terminated':{'containerID':'%s','exitCode':137,'reason':'%s'}}}]";
        row(ChangeType.CREATED, ALICE, null, pod("u", ""));
        row(
                ChangeType.UPDATED,
                NODE,
                Reason.STOPPED.at(0).noting("c: it failed a probe"),
                pod("u", ended.formatted("a", "Error")));
        row(ChangeType.UPDATED, NODE, null, pod("u", ended.formatted("a", "Error") + ",'podIP':'10.0.0.1'"));
        assertThat(chain(why("pod/p"), "restarted"))
                .containsExactly(
                        "container c exited with code 137", "node here stopped it: it failed a probe", "complete");

        row(ChangeType.UPDATED, NODE, null, pod("u", ended.formatted("b", "OOMKilled")));
        assertThat(chain(why("pod/p"), "restarted"))
                .containsExactly("container c ran out of memory and was killed (OOMKilled)", "complete");

        row(
                ChangeType.UPDATED,
                NODE,
                null,
                pod("u", "'phase':'Failed','reason':'Evicted','message':'Low on memory. '"));
        assertThat(chain(why("pod/p"), "evicted"))
                .containsExactly("node here evicted Pod p: Low on memory.", "complete");
    }

    @Test
    void onlyNodesCanGiveACause() throws Exception {
        server.cluster.put(json(
                ("{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'%s','name':'p'},'spec':{'nodeName':'here'}}")
                        .formatted(namespace)));
        List<Optional<Cause>> causes = new CopyOnWriteArrayList<>();
        server.cluster.refuse(write -> {
            if (write.subresource().equals("status") && write.key().resource().equals("pods")) {
                causes.add(Optional.ofNullable(RequestOrigin.causeOf(write.options())));
            }
            return null;
        });
        HttpRequest.Builder patch = server.request(
                        "/api/v1/namespaces/" + namespace + "/pods/p/status?troupeStopped=c%3A+why")
                .header("Authorization", "Bearer " + ServerFixture.MASTER_TOKEN)
                .header("Content-Type", "application/merge-patch+json")
                .method("PATCH", HttpRequest.BodyPublishers.ofString("{\"status\":{\"message\":\"m\"}}"));

        stranger.send(patch.build(), BodyHandlers.discarding());
        assertThat(causes).containsOnly(Optional.empty());
        causes.clear();
        patch.header("Impersonate-User", NODE.user()).header("Impersonate-Group", UserInfo.NODES);
        stranger.send(patch.build(), BodyHandlers.discarding());
        assertThat(causes).containsOnly(Optional.of(Reason.STOPPED.at(0).noting("c: why")));
    }

    @Test
    void namesTheKeysOfASecretButNoValues() throws Exception {
        String secret =
                "{'apiVersion':'v1','kind':'Secret','metadata':{'namespace':'%s','name':'s','uid':'u'},'data':{'image':'%s'}}";
        row(ChangeType.CREATED, ALICE, null, json(secret.formatted(namespace, "T0xE")));
        row(ChangeType.UPDATED, ALICE, null, json(secret.formatted(namespace, "TkVX")));

        assertThat(chain(why("secret/s"), "changed")).containsExactly("alice changed Secret s: data.image", "complete");
    }

    private void node(ChangeType type, String boot, String ready, String message) {
        row(type, NODE, null, json("""
                {'apiVersion':'v1','kind':'Node','metadata':{'name':'here','uid':'n'},'status':{'nodeInfo':{'bootID':'%s'},
                 'conditions':[{'type':'Ready','status':'%s','message':'%s','lastTransitionTime':'%s'}]}}""".formatted(boot, ready, message, Instant.ofEpochSecond(rows.size()))));
    }

    @Test
    void namesAPowerCutAndAnOutageOfTheNode() throws Exception {
        String powerCut = "the machine of node here came back from a power cut, a reset or a crash: it booted without"
                + " having reported a shutdown";
        String silent = "node here did not answer: its machine, its network or Troupe on it was down";
        String lost = "{'terminated':{'containerID':'a','exitCode':255,'reason':'Unknown'}}";
        node(ChangeType.CREATED, "first", "False", "starting");
        node(ChangeType.UPDATED, "first", "True", "");
        assertThat(why("node/here").path("answers").findValuesAsText("question"))
                .containsExactly("created");
        row(ChangeType.CREATED, ALICE, null, pod("u", ""));
        row(ChangeType.UPDATED, NODE, null, pod("u", "'containerStatuses':[{'name':'c','containerID':'a'}]"));

        node(ChangeType.UPDATED, "first", "Unknown", "");
        assertThat(chain(why("node/here"), "unready")).containsExactly(silent, "complete");

        node(ChangeType.UPDATED, "second", "False", "container runtime is down");
        node(ChangeType.UPDATED, "second", "True", "");
        row(
                ChangeType.UPDATED,
                NODE,
                null,
                pod("u", "'containerStatuses':[{'name':'c','restartCount':1,'lastState':" + lost + "}]"));
        assertThat(chain(why("node/here"), "outage"))
                .containsExactly(silent, "it has been ready again since 1970-01-01T00:00:07Z", "complete");
        assertThat(chain(why("node/here"), "booted")).containsExactly(powerCut, "complete");
        assertThat(chain(why("pod/p"), "restarted"))
                .containsExactly("container c exited with code 255 (Unknown)", powerCut, "complete");
        allowGet("pods");
        assertThat(chain(asBob("pod/p"), "restarted").get(1)).startsWith("the container runtime found it gone");

        row(
                ChangeType.UPDATED,
                NODE,
                null,
                pod("u", "'phase':'Failed','containerStatuses':[{'name':'c','state':" + lost + "}]"));
        assertThat(chain(why("pod/p"), "ended")).endsWith(powerCut, "complete");

        node(ChangeType.UPDATED, "second", "False", ShutdownNotice.MESSAGE);
        node(ChangeType.UPDATED, "second", "Unknown", "");
        node(ChangeType.UPDATED, "third", "True", "");
        assertThat(chain(why("node/here"), "booted")).startsWith("the machine of node here came back from a shutdown");
    }
}
