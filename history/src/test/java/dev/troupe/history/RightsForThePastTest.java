package dev.troupe.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.apiserver.FakeHistory;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.StoredObject;
import java.net.http.HttpClient;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The past shows no more than the present rights of a user would. */
final class RightsForThePastTest {
    private static final String SHOP = "/api/v1/namespaces/shop/";
    private static final ResourceKey NAMESPACE = ResourceKey.clusterScoped("namespaces", "shop");

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private ServerFixture server;
    private HttpClient stranger;

    @BeforeEach
    void start() throws Exception {
        server = new ServerFixture(now::get, settings -> settings);
        stranger = server.client(null);
        allow("", "paths", "{'nonResourceURLs':['/troupe/*'],'verbs':['get']}");
        createNamespace();
    }

    @AfterEach
    void stop() {
        stranger.shutdownNow();
        server.close();
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    /** @param namespace empty for the whole cluster */
    private void allow(String namespace, String name, String rule) {
        String head = "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'%s','metadata':{'name':'%s'%s},";
        server.cluster.create(json(head.formatted("ClusterRole", name, "") + "'rules':[" + rule + "]}"));
        server.cluster.create(json((namespace.isEmpty()
                        ? head.formatted("ClusterRoleBinding", name, "")
                        : head.formatted("RoleBinding", name, ",'namespace':'" + namespace + "'"))
                + "'roleRef':{'kind':'ClusterRole','name':'" + name
                + "'},'subjects':[{'kind':'User','name':'bob'}]}"));
    }

    private void allow(String namespace, String verb) {
        allow(namespace, verb, "{'apiGroups':[''],'resources':['configmaps','secrets'],'verbs':['" + verb + "']}");
    }

    /** Adds a change to the history, with the state after it. */
    private StoredObject record(StoredObject object) {
        JournalEntry entry = new JournalEntry(ChangeType.UPDATED, FakeHistory.NO_EVENT, object);
        entry.committedAt(object.revision());
        server.history.entries.add(entry);
        server.history.states.put(
                object.revision(),
                Stream.of("configmaps", "secrets")
                        .flatMap(resource -> server.cluster.committed(resource).stream())
                        .toList());
        return object;
    }

    private void createNamespace() {
        record(server.cluster.create(json("{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'shop'}}")));
    }

    private StoredObject create(String kind, String name, String value) {
        return record(server.cluster.create(json(
                "{'apiVersion':'v1','kind':'%s','metadata':{'namespace':'shop','name':'%s','annotations':{'copy':'%s'}},'data':{'k':'%s'}}"
                        .formatted(kind, name, value, value))));
    }

    private StoredObject rotate(StoredObject secret, String value) {
        return record(server.cluster.edit(secret.key(), tree -> {
            tree.putObject("data").put("k", value);
            tree.withObjectProperty("metadata").remove("annotations");
        }));
    }

    private String asBob(String path) throws Exception {
        return stranger.send(
                        server.request(path)
                                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                                .build(),
                        BodyHandlers.ofString())
                .body();
    }

    private static String exact(String resource, long revision) {
        return SHOP + resource + "?resourceVersionMatch=Exact&resourceVersion=" + revision;
    }

    private static String watch(String resource, long revision) {
        return SHOP + resource + "?watch=true&timeoutSeconds=1&resourceVersion=" + revision;
    }

    private static String nextPage(String resource, long revision) {
        ObjectNode token =
                json("{'v':1,'rv':%d,'since':99999999999,'namespace':'shop','name':'a'}".formatted(revision));
        return SHOP + resource + "?continue=" + Base64.getUrlEncoder().encodeToString(Json.write(token));
    }

    private static List<String> histories(long from, long to) {
        return List.of("/troupe/replay?at=" + to, "/troupe/events?to=" + to, "/troupe/diff?from=" + from + "&to=" + to);
    }

    @Test
    void getShowsOnlyAnObjectThatIsNamed() throws Exception {
        long at = create("ConfigMap", "unknown-name", "1").revision();
        allow("shop", "get");
        for (String path : histories(3, at)) {
            assertThat(asBob(path).lines()).as(path).singleElement().asString().contains("head");
        }
        assertThat(asBob("/troupe/events?namespace=shop&object=cm/unknown-name"))
                .contains("unknown-name");

        allow("shop", "list");
        for (String path : histories(3, at)) {
            assertThat(asBob(path)).as(path).contains("unknown-name");
        }
    }

    @Test
    void onlyAdministratorsSeeReplacedValuesOfSecrets() throws Exception {
        allow("", "list");
        StoredObject old = create("Secret", "key", "T0xE");
        long rotated = rotate(old, "TkVX").revision();

        assertThat(asBob("/troupe/replay?at=" + old.revision()))
                .contains("\"key\"")
                .doesNotContain("T0xE");
        assertThat(asBob("/troupe/replay?at=" + rotated)).contains("TkVX");
        assertThat(asBob("/troupe/diff?from=" + old.revision() + "&to=" + rotated))
                .contains("metadata.annotations")
                .doesNotContain("T0xE");
        assertThat(asBob(exact("secrets", old.revision()))).contains("Expired");
        assertThat(asBob(exact("secrets", rotated))).contains("TkVX");

        allow("", "all", "{'apiGroups':['*'],'resources':['*'],'verbs':['*']},{'nonResourceURLs':['*'],'verbs':['*']}");
        assertThat(asBob("/troupe/replay?at=" + old.revision())).contains("T0xE");
        assertThat(asBob(exact("secrets", old.revision()))).contains("T0xE");
    }

    @Test
    void watchesAndPagesOfSecretsContinueForFiveMinutes() throws Exception {
        allow("shop", "list");
        allow("shop", "watch");
        StoredObject old = create("Secret", "key", "T0xE");
        long rotated = rotate(old, "TkVX").revision();
        assertThat(asBob(nextPage("secrets", old.revision()))).contains("SecretList");
        // On a busy machine a watch can be over before its first event.
        await().untilAsserted(() ->
                assertThat(asBob(watch("secrets", old.revision()))).contains("MODIFIED"));

        now.updateAndGet(time -> time.plus(Duration.ofMinutes(6)));
        assertThat(asBob(nextPage("secrets", old.revision()))).contains("Expired");
        assertThat(await().until(() -> asBob(watch("secrets", old.revision() - 1)), body -> !body.isEmpty()))
                .contains("Expired")
                .doesNotContain("T0xE");
        assertThat(asBob(nextPage("secrets", rotated))).contains("TkVX");
    }

    @Test
    void rightsInANamespaceBeginWithItsCreation() throws Exception {
        StoredObject theirs = create("ConfigMap", "theirs", "1");
        record(server.cluster.remove(theirs.key()));
        record(server.cluster.remove(NAMESPACE));
        server.cluster.erase(NAMESPACE);
        createNamespace();
        long ours = create("ConfigMap", "ours", "2").revision();
        record(server.cluster.edit(NAMESPACE, tree -> tree.putObject("status").put("phase", "Active")));
        for (String verb : List.of("get", "list", "watch")) {
            allow("shop", verb);
        }
        long then = theirs.revision();
        List<String> paths = List.of(
                "/troupe/replay?at=" + then,
                "/troupe/events",
                "/troupe/events?namespace=shop&object=cm/theirs",
                "/troupe/diff?from=" + then + "&to=" + ours,
                exact("configmaps", then),
                nextPage("configmaps", then),
                watch("configmaps", then - 1));
        for (String path : paths) {
            assertThat(asBob(path)).as(path).doesNotContain("theirs", "Forbidden");
        }
        for (String path : histories(then, ours)) {
            assertThat(asBob(path)).as(path).contains("ours");
        }
        assertThat(asBob(exact("configmaps", ours))).contains("ours");

        allow("", "everywhere", "{'apiGroups':[''],'resources':['configmaps'],'verbs':['list','watch']}");
        for (String path : paths) {
            await().untilAsserted(() -> assertThat(asBob(path)).as(path).contains("theirs"));
        }
    }
}
