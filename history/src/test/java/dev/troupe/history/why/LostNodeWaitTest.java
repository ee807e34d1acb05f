package dev.troupe.history.why;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apiserver.ServerFixture;
import dev.troupe.apiserver.WrittenHistory;
import dev.troupe.testkit.Builders;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class LostNodeWaitTest {
    private static final String FENCE = "to replace it now, turn the machine off and fence it:"
            + " kubectl taint node a node.kubernetes.io/out-of-service=nodeshutdown:NoExecute";

    @AutoClose
    private final ServerFixture server = new ServerFixture();

    private final Incident shop = new Incident(server, "shop", Instant.EPOCH);

    LostNodeWaitTest() throws Exception {}

    @BeforeEach
    void loseTheNodeOfAReplica() {
        taintNode("NoExecute");
        strategy("type: Recreate");
        shop.write("alice", null, shop.object("apps/v1", "ReplicaSet", "web-one", ownedBy("Deployment", "web"), ""));
        pod("");
    }

    private void taintNode(String effect) {
        ObjectNode node = Builders.node("a").tree();
        node.withArray("/spec/taints")
                .addObject()
                .put("key", "node.kubernetes.io/unreachable")
                .put("effect", effect);
        server.cluster.put(node);
    }

    private static String ownedBy(String kind, String name) {
        return ", ownerReferences: [{kind: %s, name: %2$s, uid: u-%2$s, controller: true}]".formatted(kind, name);
    }

    private void strategy(String strategy) {
        String spec = "spec: {replicas: 1, strategy: {" + strategy + "}}";
        shop.write("alice", null, shop.object("apps/v1", "Deployment", "web", "", spec));
    }

    private void pod(String metadata) {
        String fields = "spec: {nodeName: a, containers: [{name: c, image: app}]},"
                + " status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}";
        shop.write(
                "alice", null, shop.object("v1", "Pod", "web-a", ownedBy("ReplicaSet", "web-one") + metadata, fields));
    }

    private List<String> waits(String object, String... headers) throws Exception {
        HttpRequest.Builder request = server.request("/troupe/why?namespace=shop&object=" + object);
        if (headers.length > 0) {
            request.headers(headers);
        }
        String body = server.send(request).body();
        assertThat(body).contains("answers");
        return Json.read(body)
                .path("answers")
                .valueStream()
                .filter(answer -> Json.text(answer, "question").equals("waiting"))
                .flatMap(answer -> answer.findValuesAsText("text").stream())
                .toList();
    }

    @Test
    void thePodAndItsDeploymentSayWhatItWaitsForAndHowToBeFaster() throws Exception {
        assertThat(waits("pod/web-a"))
                .startsWith(
                        "it gets no early replacement, because Deployment web has the strategy Recreate",
                        "it waits until the node returns or is fenced, or until its eviction, by default after 300 seconds",
                        FENCE)
                .last()
                .asString()
                .contains("troupe.dev/stop-after");
        assertThat(waits("deploy/web")).isEqualTo(waits("pod/web-a"));
    }

    @Test
    void nothingIsPromisedWhileTheNodeIsSparedFromEvictions() throws Exception {
        taintNode("NoSchedule");
        for (String stopAfter : List.of("", "troupe.dev/stop-after: never", "troupe.dev/stop-after: 30s")) {
            pod(", annotations: {" + stopAfter + '}');
            assertThat(waits("pod/web-a"))
                    .as(stopAfter)
                    .contains(FENCE)
                    .anyMatch(line -> line.contains("FailoverSuspended"))
                    .noneMatch(line -> line.contains("300 seconds") || line.contains("fast failover"))
                    .noneMatch(line -> line.startsWith("it is replaced"));
        }
    }

    @Test
    void otherPodsDoNotWait() throws Exception {
        strategy("rollingUpdate: {maxSurge: 1}");
        assertThat(waits("pod/web-a")).isEmpty();
        strategy("type: Recreate");
        server.cluster.put(Builders.node("a"));
        assertThat(waits("pod/web-a")).isEmpty();
    }

    @Test
    void aRolloutWaitsForTheDeletedPod() throws Exception {
        pod(", deletionTimestamp: '1970-01-01T00:00:30Z'");
        assertThat(waits("deploy/web"))
                .anyMatch(line -> line.startsWith("its deletion"))
                .contains(FENCE);
    }

    @Test
    void anExclusivePodWaitsUntilItHasCertainlyStopped() throws Exception {
        pod(", annotations: {troupe.dev/stop-after: never}");
        assertThat(waits("pod/web-a"))
                .startsWith("it must never run twice, so it waits until the node returns or is fenced", FENCE);
        pod(", annotations: {troupe.dev/exclusive: 'true'}");
        assertThat(waits("pod/web-a").getFirst())
                .startsWith("it is replaced when the node has certainly stopped it, 0s");
    }

    @Test
    void aReaderOfPodsLearnsNothingAboutTheDeployment() throws Exception {
        String head = "{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: pods}, kind: ";
        server.cluster.create(
                WrittenHistory.yaml(head + "ClusterRole, rules: [{nonResourceURLs: ['/troupe/*'], verbs: [get]},"
                        + " {apiGroups: [''], resources: [pods], verbs: [get]}]}"));
        server.cluster.create(
                WrittenHistory.yaml(
                        head
                                + "ClusterRoleBinding, roleRef: {kind: ClusterRole, name: pods}, subjects: [{kind: User, name: bob}]}"));
        assertThat(waits("pod/web-a", "Impersonate-User", "bob"))
                .startsWith("it gets no early replacement, because it may not run beside its replacement");
    }
}
