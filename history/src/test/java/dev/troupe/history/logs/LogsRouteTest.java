package dev.troupe.history.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.Builders;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the routes ask of a node, and for whom. */
final class LogsRouteTest {
    private static final String POD =
            "{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'past','name':'p','uid':'u'},"
                    + "'spec':{'nodeName':'here','containers':[{'name':'c'}]},"
                    + "'status':{'containerStatuses':[{'name':'c','restartCount':3,%s}]}}";
    private static final String CRASHED = "'lastState':{'terminated':{'exitCode':1}}";

    private static ServerFixture server;
    private static HttpClient stranger;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        stranger = server.client(null);
        server.cluster.put(Builders.node(ServerFixture.NODE));
        server.nodes.found = () -> LogMergeTest.answer(LogMergeTest.line(1, "one"));
        allow("", "history", "{'nonResourceURLs':['/troupe/*'],'verbs':['get']}");
    }

    @AfterAll
    static void stop() {
        stranger.shutdownNow();
        server.close();
    }

    private static ObjectNode json(String text) {
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    private static void allow(String namespace, String name, String rule) {
        String head = "{'apiVersion':'rbac.authorization.k8s.io/v1','kind':'%s','metadata':{'name':'%s'%s},";
        server.cluster.create(json(head.formatted("ClusterRole", name, "") + "'rules':[" + rule + "]}"));
        server.cluster.create(json((namespace.isEmpty()
                        ? head.formatted("ClusterRoleBinding", name, "")
                        : head.formatted("RoleBinding", name, ",'namespace':'" + namespace + "'"))
                + "'roleRef':{'kind':'ClusterRole','name':'" + name + "'},'subjects':[{'kind':'User','name':'bob'}]}"));
    }

    private static int asBob(String method, String path) throws Exception {
        HttpRequest request = server.request(path)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                .build();
        return stranger.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
    }

    private static LogSearch asked() {
        return Objects.requireNonNull(server.nodes.lastSearch);
    }

    @Test
    void needsTheRightsOfPodLogsAndLimitsThemToThePresentNamespace() throws Exception {
        String uid =
                server.cluster.create(ServerFixture.namespace("shop")).header().uid();
        String logs = "/troupe/logs?namespace=shop&object=";
        assertThat(asBob("GET", logs + "pod/p")).isEqualTo(403);

        allow("shop", "one", "{'apiGroups':[''],'resources':['pods/log'],'resourceNames':['p'],'verbs':['get']}");
        assertThat(asBob("GET", logs + "pod/p")).isEqualTo(200);
        assertThat(asked().scope()).isEqualTo(new LogSearch.Scope("shop", uid, "pods/p", ""));
        for (String more : List.of("pod/q", "deploy/p", "")) {
            assertThat(asBob("GET", logs + more)).as(more).isEqualTo(403);
        }

        allow("shop", "all", "{'apiGroups':[''],'resources':['pods/log'],'verbs':['get']}");
        assertThat(asBob("GET", logs + "deploy/p")).isEqualTo(200);
        assertThat(asBob("GET", "/troupe/logs?namespace=default")).isEqualTo(403);
        assertThat(asBob("DELETE", logs)).isEqualTo(403);

        allow("shop", "erase", "{'apiGroups':[''],'resources':['pods/log'],'verbs':['delete']}");
        assertThat(asBob("DELETE", logs)).isEqualTo(200);
        assertThat(server.nodes.lastErased).isEqualTo(new LogSearch.Scope("shop", uid, "", ""));

        assertThat(server.get(logs + "deploy/p").body()).isEqualTo(LogMergeTest.line(1, "one"));
        assertThat(asked().scope()).isEqualTo(new LogSearch.Scope("shop", "", "deployments.apps/p", ""));
    }

    @Test
    void limitsTheSearchesOfAUserUntilTheirClientsAreGone() throws Exception {
        List<InputStream> followers = new ArrayList<>();
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(1)).until(() -> {
            HttpResponse<InputStream> response = server.http.send(
                    server.request("/troupe/logs?follow=true").build(), HttpResponse.BodyHandlers.ofInputStream());
            followers.add(response.body());
            return response.statusCode() == 429;
        });
        assertThat(followers).hasSizeGreaterThan(16);

        for (InputStream follower : followers) {
            follower.close();
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> server.get("/troupe/logs").statusCode() == 200);
    }

    @Test
    void refusesInvalidParameters() throws Exception {
        for (String query : List.of(
                "object=cm/a",
                "object=web",
                "tail=10001",
                "tail=x",
                "since=soon",
                "since=1h&until=2h",
                "regex=true&grep=(",
                "grep=" + "x".repeat(1025))) {
            assertThat(server.get("/troupe/logs?" + query).statusCode())
                    .as(query)
                    .isEqualTo(400);
        }
        assertThat(server.delete("/troupe/logs?since=1h").statusCode()).isEqualTo(400);
    }

    @Test
    void readsThePastInstanceUpToTheMoment() throws Exception {
        ObjectNode pod = json(POD.formatted("'state':{'running':{}}," + CRASHED));
        server.history.states.put(
                5L, List.of(StoredObject.of(Builders.key(pod), pod).at(4)));
        String log = "/troupe/at/5@2026-11-25T15:00:00Z/api/v1/namespaces/past/pods/p/log";

        assertThat(server.get(log + "?previous=true&timestamps=true&tailLines=7&follow=true")
                        .body())
                .isEqualTo("1970-01-01T00:00:01.000000000Z one\n");
        long moment = LogSearch.nanos(Instant.parse("2026-11-25T15:00:00Z"));
        assertThat(asked())
                .isEqualTo(new LogSearch(
                        new LogSearch.Scope("past", "", "pods/p", "u"), "c", 2, 0, moment, "", false, 7, false));
        assertThat(server.get(log + "?limitBytes=2").body()).isEqualTo("on");
        assertThat(server.get(log + "?container=x").statusCode()).isEqualTo(400);
        assertThat(server.get(log.replace("/p/", "/q/")).statusCode()).isEqualTo(404);
        assertThat(asBob("GET", log)).isEqualTo(403);
    }

    @Test
    void takesTheLastRunOfAContainerThatWaits() {
        assertThat(PastLog.attempt(pod("'state':{'waiting':{}}," + CRASHED), "c", true))
                .isEqualTo(3);
        assertThatThrownBy(() -> PastLog.attempt(pod("'state':{'waiting':{}}"), "c", false))
                .hasMessageContaining("is waiting to start");
        assertThatThrownBy(() -> PastLog.attempt(pod("'state':{'running':{}}"), "c", true))
                .hasMessageContaining("previous terminated container");
    }

    private static Pod pod(String status) {
        ObjectNode pod = json(POD.formatted(status));
        return StoredObject.of(Builders.key(pod), pod).as(Pod.class);
    }
}
