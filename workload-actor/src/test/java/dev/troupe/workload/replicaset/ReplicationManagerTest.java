package dev.troupe.workload.replicaset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicationManagerTest {
    private static final String WEB = """
            apiVersion: v1
            kind: ReplicationController
            metadata: {name: web, namespace: default}
            spec:
              replicas: 2
              template: {metadata: {labels: {app: web}}, spec: {containers: [{name: main, image: i}]}}
            """;

    private final ControllerHarness cluster = new ControllerHarness("replicationcontrollers", new ReplicationManager());

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void adoptsMatchingPodsAndCreatesTheMissingOnes() {
        ResourceKey orphan = cluster.create("{apiVersion: v1, kind: Pod, metadata: {name: orphan, namespace: default,"
                + " labels: {app: web}}, spec: {containers: [{name: main, image: i}]}}");
        ResourceKey web = cluster.create(WEB);
        await().untilAsserted(() -> assertThat(cluster.pods())
                .hasSize(2)
                .allSatisfy(pod -> assertThat(pod.header().owners())
                        .singleElement()
                        .satisfies(owner -> {
                            assertThat(owner.apiVersion()).isEqualTo("v1");
                            assertThat(owner.kind()).isEqualTo("ReplicationController");
                        })));
        assertThat(cluster.pods()).extracting(StoredObject::key).contains(orphan);
        cluster.patch(web, "{\"spec\":{\"replicas\":0}}");
        await().untilAsserted(() -> assertThat(cluster.pods()).isEmpty());
    }

    /** As when every node refuses them. */
    @Test
    void replacesPodsThatFailAtOnceMoreAndMoreSlowly() {
        cluster.create(WEB.replace("replicas: 2", "replicas: 1"));
        failAll();
        assertThat(cluster.pods()).as("replaced at once").hasSize(2);
        for (int seconds = 1, count = 2; seconds <= 4; seconds *= 2, count++) {
            failAll();
            cluster.clock.advance(Duration.ofSeconds(seconds - 1));
            assertThat(cluster.pods()).hasSize(count);
            cluster.clock.advance(Duration.ofSeconds(1));
            assertThat(cluster.pods()).as("after %d s", seconds).hasSize(count + 1);
        }
    }

    private void failAll() {
        cluster.rest();
        cluster.pods().forEach(pod -> cluster.finish(pod, "Failed"));
        cluster.rest();
    }

    @Test
    void saysWhyItHasTooFewPods() {
        cluster.cluster.refuse(request -> request instanceof WriteRequest.Create create
                        && create.key().resource().equals("pods")
                ? ApiException.forbidden(create.key(), "exceeded quota")
                : null);
        ResourceKey web = cluster.create(WEB);
        await().untilAsserted(() -> {
            assertThat(cluster.status(web).at("/conditions/0/type").asText()).isEqualTo("ReplicaFailure");
            assertThat(cluster.status(web).at("/conditions/0/reason").asText()).isEqualTo("FailedCreate");
        });
    }
}
