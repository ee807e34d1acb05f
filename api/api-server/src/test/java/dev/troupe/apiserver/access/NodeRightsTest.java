package dev.troupe.apiserver.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WorkerFixture;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.join.NodeJoinService;
import dev.troupe.protocol.object.UserInfo;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The permissions of a worker's certificate. */
final class NodeRightsTest {
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String EVENTS = CORE + "events";

    @TempDir
    private static Path directory;

    private static ServerFixture server;
    private static WorkerFixture worker;

    @BeforeAll
    static void start() throws Exception {
        server = new ServerFixture();
        for (String name : new String[] {"w1", "w2"}) {
            server.cluster.create(WorkerFixture.object("Node", "", name));
        }
        server.cluster.create(WorkerFixture.ingressClass("ours", "troupe.dev/ingress"));
        server.cluster.create(WorkerFixture.ingressClass("others", "example.com/other"));
        server.cluster.put(WorkerFixture.ingress("served", "ours", "certificate"));
        server.cluster.put(WorkerFixture.ingress("foreign", "others", "foreign-certificate"));
        for (String name : new String[] {"mine", "others", "nobodys", "certificate", "foreign-certificate"}) {
            server.cluster.create(WorkerFixture.object("Secret", "default", name));
            server.cluster.create(WorkerFixture.object("ConfigMap", "default", name));
            server.cluster.put(WorkerFixture.object("PersistentVolumeClaim", "default", name));
            server.cluster.put(WorkerFixture.volume(name));
        }
        for (String[] driven : new String[][] {{"mine", "w1"}, {"others", "w2"}}) {
            WorkerFixture.createDriven(server.cluster, driven[0], driven[1]);
        }
        server.cluster.create(WorkerFixture.pod("own", "w1", "mine", "mine"));
        server.cluster.create(WorkerFixture.pod("foreign", "w2", "others", "others"));
        worker = new WorkerFixture(server, directory, "w1");
    }

    @AfterAll
    static void stop() {
        worker.close();
        server.close();
    }

    private static void assertForbidden(HttpResponse<String> response, String why) {
        JsonNode status = Json.read(response.body());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(403);
        assertThat(status.path("reason").asText()).isEqualTo("Forbidden");
        assertThat(status.path("message").asText()).contains(why);
    }

    private static void assertDone(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    }

    @ParameterizedTest
    @CsvSource({
        CORE + "secrets/mine",
        CORE + "secrets/certificate",
        "/apis/networking.k8s.io/v1/ingresses",
        "/apis/networking.k8s.io/v1/ingressclasses",
        CORE + "configmaps/mine",
        CORE + "persistentvolumeclaims/mine",
        "/api/v1/persistentvolumes/mine",
        CORE + "secrets/mine-disk-key",
        "/apis/storage.k8s.io/v1/csidrivers",
        "/apis/storage.k8s.io/v1/csinodes/w1",
        "/apis/storage.k8s.io/v1/volumeattachments/w1",
        CORE + "secrets?fieldSelector=metadata.name%3Dmine",
        CORE + "pods/own",
        "/api/v1/pods?fieldSelector=spec.nodeName%3Dw1",
        "/api/v1/nodes/w1",
        "/api/v1/nodes?fieldSelector=metadata.name%3Dw1",
        "/api",
        "/apis/apps/v1",
        "/version",
        "/apis/networking.k8s.io/v1/networkpolicies",
        "/troupe/nodes/w1/head",
    })
    void readsWhatItsPodsNeed(String path) throws Exception {
        assertDone(worker.get(path));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                CORE + "secrets/others | no relationship found between node 'w1' and this object",
                CORE + "secrets/foreign-certificate | no relationship found between node 'w1' and this object",
                CORE + "secrets/nobodys | no relationship found between node 'w1' and this object",
                CORE + "configmaps/others | no relationship found between node 'w1' and this object",
                CORE + "persistentvolumeclaims/others | no relationship found between node 'w1' and this object",
                "/api/v1/persistentvolumes/others | no relationship found between node 'w1' and this object",
                CORE + "secrets/others-disk-key | no relationship found between node 'w1' and this object",
                "/apis/storage.k8s.io/v1/csinodes/w2 | can only access CSINode with the same name",
                "/apis/storage.k8s.io/v1/volumeattachments/w2 | no relationship found between node 'w1' and this object",
                "/api/v1/persistentvolumes | can only get individual resources of this type",
                CORE + "secrets | No Object name found",
                "/api/v1/secrets?fieldSelector=metadata.name%3Dmine | can only read namespaced object of this type",
                CORE + "pods/foreign | no relationship found between node 'w1' and this object",
                CORE + "pods | can only list/watch pods with spec.nodeName field selector",
                "/api/v1/pods?fieldSelector=spec.nodeName%3Dw2 | can only list/watch pods with spec.nodeName",
                "/api/v1/pods?fieldSelector=spec.nodeName!%3Dw1 | can only list/watch pods with spec.nodeName",
                "/api/v1/pods?watch=1 | can only list/watch pods with spec.nodeName field selector",
                "/api/v1/nodes/w2 | node 'w1' cannot read 'w2', only its own Node object",
                "/api/v1/nodes | node 'w1' cannot read all nodes, only its own Node object",
                "/apis/apps/v1/deployments | cannot list resource \"deployments\" in API group \"apps\"",
                "/api/v1/namespaces | cannot list resource \"namespaces\"",
                CORE + "pods/own/log | cannot get resource \"pods/log\"",
                CORE + "pods/own/exec | cannot get resource \"pods/exec\"",
                "/apis/coordination.k8s.io/v1/namespaces/default/leases/w1 | can only access leases in the",
                "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/w2 | with the same name",
                "/troupe/nodes/w2/feed | cannot get path",
                "/troupe/nodes/w2/head | cannot get path",
                "/troupe/history | cannot get path",
            })
    void readsNothingElse(String path, String why) throws Exception {
        assertForbidden(worker.get(path), why);
    }

    /** A comma inside a value must not end the selector term. */
    @Test
    void isNotFooledByEscapedSelectors() throws Exception {
        assertForbidden(
                worker.get("/api/v1/pods?fieldSelector=metadata.name!%3Da%5C,spec.nodeName%3Dw1"),
                "can only list/watch pods with spec.nodeName field selector");
    }

    @Test
    void saysExactlyWhatKubernetesSays() throws Exception {
        assertThat(Json.read(worker.get(CORE + "secrets/others").body())
                        .path("message")
                        .asText())
                .isEqualTo("secrets \"others\" is forbidden: User \"system:node:w1\" cannot get resource \"secrets\" in"
                        + " API group \"\" in the namespace \"default\": no relationship found between node 'w1' and"
                        + " this object");
    }

    @Test
    void writesTheStatusOfItsOwnPodsOnly() throws Exception {
        String phase = "{\"status\":{\"phase\":\"Running\"}}";
        assertDone(worker.merge(CORE + "pods/own/status", phase));
        assertForbidden(
                worker.merge(CORE + "pods/foreign/status", phase),
                "node \"w1\" can only update pod status for pods with spec.nodeName set to itself");
        assertForbidden(worker.merge(CORE + "pods/own", phase), "cannot patch resource \"pods\"");
        assertForbidden(
                worker.merge(CORE + "pods/own/status", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"),
                "may change no fields but");
        assertForbidden(
                worker.send(
                        "PATCH",
                        CORE + "pods/own/status",
                        "application/json-patch+json",
                        "[{\"op\":\"remove\",\"path\":\"/status\"}]"),
                "may send merge patches and strategic merge patches only");
    }

    private static ObjectNode node(String name, String subnet, String address) {
        ObjectNode node = WorkerFixture.object("Node", "", name);
        node.putObject("spec").put("podCIDR", subnet);
        node.putObject("status")
                .putArray("addresses")
                .addObject()
                .put("type", "InternalIP")
                .put("address", address);
        return node;
    }

    private static HttpResponse<String> address(WorkerFixture of, String pod, String status) throws Exception {
        return of.merge(CORE + "pods/" + pod + "/status", "{\"status\":{" + status + "}}");
    }

    @Test
    void namesAddressesOfItsOwnPodsOnly() throws Exception {
        server.cluster.create(node("w3", "10.17.3.0/24", "192.0.2.3"));
        server.cluster.create(node("w4", "10.17.4.0/24", "192.0.2.4"));
        ObjectNode ofHost = WorkerFixture.pod("of-host", "w3", "mine", "mine");
        Json.child(ofHost, "spec").put("hostNetwork", true);
        server.cluster.create(ofHost);
        server.cluster.create(WorkerFixture.pod("addressed", "w3", "mine", "mine"));
        try (WorkerFixture w3 = new WorkerFixture(server, directory, "w3")) {
            assertDone(address(
                    w3,
                    "addressed",
                    "\"podIP\":\"10.17.3.7\",\"podIPs\":[{\"ip\":\"10.17.3.7\"}],\"hostIP\":\"192.0.2.3\""));
            assertDone(address(w3, "of-host", "\"podIP\":\"192.0.2.3\""));
            assertForbidden(address(w3, "addressed", "\"podIP\":\"10.17.4.7\""), "may not report 10.17.4.7");
            assertForbidden(
                    address(w3, "addressed", "\"podIPs\":[{\"ip\":\"10.17.3.7\"},{\"ip\":\"10.17.4.7\"}]"),
                    "may not report 10.17.4.7");
            assertForbidden(address(w3, "addressed", "\"podIP\":\"192.0.2.3\""), "may not report 192.0.2.3");
            assertForbidden(address(w3, "addressed", "\"hostIP\":\"192.0.2.4\""), "may not report 192.0.2.4");
            assertForbidden(address(w3, "of-host", "\"podIP\":\"10.17.3.7\""), "may not report 10.17.3.7");
            assertForbidden(
                    w3.merge(
                            "/api/v1/nodes/w3/status",
                            "{\"status\":{\"addresses\":[{\"type\":\"InternalIP\",\"address\":\"192.0.2.4\"}]}}"),
                    "may not report 192.0.2.4, which is not its own, but node \"w4\"'s");
        }
    }

    @Test
    void makesItselfANodeInItsPartOfThePodNetwork() throws Exception {
        server.admission = new NodeJoinService() {
            @Override
            public NodeCredentials admit(JoinRequest request, UserInfo caller) {
                throw new AssertionError("nobody joins");
            }

            @Override
            public boolean mayHavePods(String node, IpNetwork addresses) {
                return node.equals("w5") && addresses.toString().equals("10.17.5.0/24");
            }
        };
        try (WorkerFixture w5 = new WorkerFixture(server, directory, "w5")) {
            String others = node("w5", "10.17.4.0/24", "192.0.2.5").toString();
            assertForbidden(
                    w5.send("POST", "/api/v1/nodes", "application/json", others), "may not report 10.17.4.0/24");
            String own = node("w5", "10.17.5.0/24", "192.0.2.5").toString();
            assertDone(w5.send("POST", "/api/v1/nodes", "application/json", own));
        } finally {
            server.admission = NodeJoinService.closed("nobody may join this test");
        }
    }

    @Test
    void leavesMetadataAsItIsWhenItReplacesAStatus() throws Exception {
        for (String path : new String[] {CORE + "pods/own", "/api/v1/nodes/w1"}) {
            ObjectNode object = (ObjectNode) server.json(path);
            object.withObject("/status").put("phase", "Running");
            assertDone(worker.send("PUT", path + "/status", "application/json", object.toString()));
            for (String field : new String[] {"labels", "annotations"}) {
                ObjectNode changed = (ObjectNode) server.json(path);
                Json.child(Json.child(changed, "metadata"), field).put("a", "b");
                assertForbidden(
                        worker.send("PUT", path + "/status", "application/json", changed.toString()),
                        "may not change metadata." + field + " through the status");
            }
        }
    }

    /** Between the check of the pod and the write, another pod of the same name may have been created. */
    @Test
    void writesToThePodThatWasLookedAtOnly() throws Exception {
        server.cluster.create(WorkerFixture.pod("replaced", "w1", "mine", "mine"));
        server.cluster.holdFeed();
        try {
            assertThat(server.delete(CORE + "pods/replaced?gracePeriodSeconds=0")
                            .statusCode())
                    .isEqualTo(200);
            server.cluster.create(WorkerFixture.pod("replaced", "w2", "mine", "mine"));
            assertThat(worker.send("DELETE", CORE + "pods/replaced", "application/json", "")
                            .statusCode())
                    .isEqualTo(409);
            assertThat(worker.merge(CORE + "pods/replaced/status", "{\"status\":{\"phase\":\"Failed\"}}")
                            .statusCode())
                    .isEqualTo(409);
        } finally {
            server.cluster.releaseFeed();
        }
    }

    @Test
    void deletesItsOwnPodsOnly() throws Exception {
        server.cluster.create(WorkerFixture.pod("ending", "w1", "mine", "mine"));
        assertForbidden(
                worker.send("DELETE", CORE + "pods/foreign", "application/json", ""),
                "node \"w1\" can only delete pods with spec.nodeName set to itself");
        assertForbidden(
                worker.send("DELETE", CORE + "pods", "application/json", ""), "cannot deletecollection resource");
        assertDone(worker.send("DELETE", CORE + "pods/ending?gracePeriodSeconds=0", "application/json", ""));
        assertForbidden(
                worker.send(
                        "POST",
                        CORE + "pods",
                        "application/json",
                        WorkerFixture.pod("new", "w1", "others", "others").toString()),
                "can only create mirror pods");
    }

    @Test
    void keepsItsOwnNodeButNotWhatPodsChooseItBy() throws Exception {
        assertDone(worker.merge("/api/v1/nodes/w1/status", "{\"status\":{\"phase\":\"Running\"}}"));
        assertDone(worker.merge("/api/v1/nodes/w1", "{\"metadata\":{\"labels\":{\"example.com/disk\":\"ssd\"}}}"));
        assertForbidden(
                worker.merge("/api/v1/nodes/w2/status", "{\"status\":{\"phase\":\"Running\"}}"),
                "node \"w1\" is not allowed to modify node \"w2\"");
        assertForbidden(
                worker.merge(
                        "/api/v1/nodes/w1",
                        "{\"metadata\":{\"labels\":{\"node-role.kubernetes.io/control-plane\":\"\"}}}"),
                "is not allowed to modify labels: node-role.kubernetes.io/control-plane");
        assertForbidden(
                worker.merge("/api/v1/nodes/w1", "{\"spec\":{\"taints\":null}}"), "is not allowed to modify taints");
        assertForbidden(
                worker.send(
                        "PATCH",
                        "/api/v1/nodes/w1",
                        "application/strategic-merge-patch+json",
                        "{\"metadata\":{\"labels\":{\"$patch\":\"replace\"}}}"),
                "is not allowed to modify labels: $patch");
        assertForbidden(worker.send("DELETE", "/api/v1/nodes/w1", "application/json", ""), "cannot delete resource");
    }

    /** The entity reads half of a surrogate pair as U+FFFD, and drops the unknown field. */
    @Test
    void aPatchThatOnlyGoWouldReadIsCheckedToo() throws Exception {
        assertForbidden(
                worker.merge(
                        "/api/v1/nodes/w1",
                        "{\"\\ud800\":1,\"metadata\":{\"labels\":{\"node-role.kubernetes.io/control-plane\":\"\"}}}"),
                "is not allowed to modify labels: node-role.kubernetes.io/control-plane");
    }

    private static HttpResponse<String> event(String name, String kind, String about) throws Exception {
        var event = WorkerFixture.object("Event", "default", name);
        event.putObject("involvedObject")
                .put("kind", kind)
                .put("namespace", "default")
                .put("name", about);
        return worker.send("POST", EVENTS, "application/json", event.toString());
    }

    @Test
    void recordsEventsAboutItselfAndItsPodsOnly() throws Exception {
        String why = "node \"w1\" can only record events about itself and its own pods";
        assertDone(event("e1", "Pod", "own"));
        assertDone(event("e2", "Node", "w1"));
        assertForbidden(event("e3", "Pod", "foreign"), why);
        assertForbidden(event("e4", "Node", "w2"), why);
        assertForbidden(event("e5", "Secret", "mine"), why);
        assertDone(event("e7", "PersistentVolumeClaim", "mine"));
        assertForbidden(event("e8", "PersistentVolumeClaim", "others"), why);
        assertDone(worker.merge(EVENTS + "/e1", "{\"count\":2}"));
        assertForbidden(worker.merge(EVENTS + "/e1", "{\"involvedObject\":{\"name\":\"foreign\"}}"), why);
        var others = WorkerFixture.object("Event", "default", "e6");
        others.putObject("involvedObject")
                .put("kind", "Pod")
                .put("namespace", "default")
                .put("name", "foreign");
        server.cluster.create(others);
        assertForbidden(worker.merge(EVENTS + "/e6", "{\"count\":2}"), why);
    }

    @ParameterizedTest
    @CsvSource({"mine, true, ''", "others, false, no relationship found between node 'w1' and this object"})
    void isToldWhatItMayDo(String secret, boolean allowed, String reason) throws Exception {
        HttpResponse<String> review = worker.send(
                "POST",
                "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                "application/json",
                "{\"spec\":{\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"secrets\",\"namespace\":\"default\","
                        + "\"name\":\"" + secret + "\"}}}");
        JsonNode status = Json.read(review.body()).path("status");
        assertThat(status.path("allowed").asBoolean()).as(review.body()).isEqualTo(allowed);
        assertThat(status.path("reason").asText()).isEqualTo(reason);
    }

    @Test
    void usersWhoAreNoNodesGainNothing() throws Exception {
        var client = server.client(null);
        try {
            var bob = server.request(CORE + "secrets/mine")
                    .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                    .build();
            assertThat(client.send(bob, HttpResponse.BodyHandlers.ofString()).statusCode())
                    .isEqualTo(403);
            var gateway = server.request("/troupe/nodes/w1/head")
                    .header("Authorization", "Bearer " + ServerFixture.BOB_TOKEN)
                    .build();
            assertThat(client.send(gateway, HttpResponse.BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(403);
        } finally {
            client.shutdownNow();
        }
    }
}
