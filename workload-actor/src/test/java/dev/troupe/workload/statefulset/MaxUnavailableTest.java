package dev.troupe.workload.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Updates of five pods from the image {@code a} to others. */
class MaxUnavailableTest {
    private final ControllerHarness cluster =
            new ControllerHarness("statefulsets.apps", new StatefulSetController(StopAfter.NEVER));
    private final ResourceKey db = new ResourceKey("statefulsets.apps", "default", "db");

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void start(String policy, String rollingUpdate) {
        cluster.create("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: default}
                spec:
                  replicas: 5
                  podManagementPolicy: %s
                  updateStrategy: {rollingUpdate: {%s}}
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: a}]}}
                """.formatted(policy, rollingUpdate));
        cluster.settle(db);
        ready(true, 0, 1, 2, 3, 4);
    }

    @ParameterizedTest
    @CsvSource({
        "'', aaaa-",
        "maxUnavailable: 59%, aaa--",
        "maxUnavailable: 1%, aaaa-",
        "'maxUnavailable: 9, partition: 2', aa---"
    })
    void stopsAsManyPodsAsItMay(String rollingUpdate, String expected) {
        start("OrderedReady", rollingUpdate);
        use("b");
        assertThat(pods()).isEqualTo(expected);
    }

    @Test
    void anOrderedSetStartsThemInOrderAndWaitsForAll() {
        start("OrderedReady", "maxUnavailable: 2");
        use("b");
        stopped(3, 4);
        assertThat(pods()).isEqualTo("aaab");
        ready(true, 3);
        assertThat(pods()).isEqualTo("aaabb");
        ready(true, 4);
        assertThat(pods()).isEqualTo("a--bb");
    }

    @Test
    void anOrderedSetRecoversFromAnUpdateThatIsTakenBack() {
        start("OrderedReady", "maxUnavailable: 2");
        use("b");
        stopped(3, 4);
        use("a");
        ready(true, 3, 4);
        assertThat(pods()).isEqualTo("aaaaa");
    }

    @Test
    void aParallelSetGoesOnWithEachPodThatIsAvailable() {
        start("Parallel", "maxUnavailable: 2");
        cluster.patch(db, "{\"spec\":{\"minReadySeconds\":10}}");
        pass(10);
        use("b");
        stopped(3, 4);
        ready(true, 4);
        assertThat(pods()).isEqualTo("aaabb");
        pass(10);
        assertThat(pods()).isEqualTo("aa-bb");
    }

    @Test
    void aParallelSetReplacesUnavailablePodsFirstAndAtOnce() {
        start("Parallel", "maxUnavailable: 2");
        ready(false, 0, 1, 2);
        use("b");
        assertThat(pods()).isEqualTo("---aa");
    }

    @Test
    void aTemplateThatFailsDoesNotSpreadInAParallelSet() {
        start("Parallel", "maxUnavailable: 2");
        use("b");
        stopped(3, 4);
        ready(false, 0);
        assertThat(pods()).isEqualTo("aaabb");
        use("c");
        assertThat(pods()).isEqualTo("-aacc");
    }

    @Test
    void aSetThatIsStoredWithoutTheFieldStaysAndBehavesAsItWas() {
        start("Parallel", "");
        assertThat(rollingUpdate()).hasToString("{\"partition\":0,\"maxUnavailable\":1}");
        cluster.cluster.edit(
                db, set -> set.withObject("/spec/updateStrategy/rollingUpdate").remove("maxUnavailable"));
        long generation = cluster.cluster.existing(db).metadata().generation();
        cluster.patch(db, "{\"metadata\":{\"labels\":{\"team\":\"shop\"}}}");
        assertThat(cluster.cluster.existing(db).metadata().generation()).isEqualTo(generation);
        ready(false, 0);
        assertThat(pods()).isEqualTo("aaaaa");
        use("b");
        assertThat(pods()).isEqualTo("aaaa-");
        assertThat(rollingUpdate()).hasToString("{\"partition\":0}");
    }

    private JsonNode rollingUpdate() {
        return cluster.cluster.existing(db).tree().at("/spec/updateStrategy/rollingUpdate");
    }

    private void ready(boolean ready, int... ordinals) {
        for (int ordinal : ordinals) {
            cluster.bind(cluster.pod("db-" + ordinal), "n1");
            cluster.ready(cluster.pod("db-" + ordinal), ready);
            cluster.settle(db);
        }
    }

    private void stopped(int... ordinals) {
        for (int ordinal : ordinals) {
            cluster.stopped(cluster.pod("db-" + ordinal));
        }
        cluster.settle(db);
    }

    private void pass(int seconds) {
        cluster.clock.advance(Duration.ofSeconds(seconds));
        cluster.settle(db);
    }

    private void use(String image) {
        cluster.patch(db, """
                {"spec": {"template": {"spec": {"containers": [{"name": "main", "image": "%s"}]}}}}""".formatted(image));
        cluster.settle(db);
    }

    /** The image of each pod, or a dash for one that is stopping. */
    private String pods() {
        return cluster.pods().stream()
                .map(pod -> pod.header().terminating()
                        ? "-"
                        : pod.tree().at("/spec/containers/0/image").asText())
                .collect(Collectors.joining());
    }
}
