package dev.troupe.workload.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.workload.ControllerHarness;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which outdated pods an ordered set replaces although they are not ready. */
class StuckPodsTest {
    private final ControllerHarness cluster =
            new ControllerHarness("statefulsets.apps", new StatefulSetController(StopAfter.NEVER));
    private final ResourceKey db = new ResourceKey("statefulsets.apps", "default", "db");

    @BeforeEach
    void start() {
        // Without a partition, as charts write it: then a pod that is missing may get the old revision.
        cluster.create("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: default}
                spec:
                  replicas: 2
                  updateStrategy: {type: RollingUpdate}
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: first}]}}
                """);
        cluster.settle(db);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void anUpdateThatIsTakenBackLosesItsPodAndNoOther() {
        run("db-0", "db-1");
        use("typo");
        stopped("db-1");
        fail("db-1", "ImagePullBackOff");
        assertThat(pods()).containsExactly("first", "typo");
        use("first");
        assertThat(pods()).containsExactly("first", "terminating");
        stopped("db-1");
        assertThat(pods()).containsExactly("first", "first");
    }

    @Test
    void podsThatCrashGetTheNewTemplateOneAfterTheOther() {
        run("db-0", "db-1");
        fail("db-0", "CrashLoopBackOff");
        fail("db-1", "CrashLoopBackOff");
        use("mended");
        assertThat(pods()).containsExactly("terminating", "first");
        stopped("db-0");
        assertThat(pods()).containsExactly("mended", "first");
        run("db-0");
        assertThat(pods()).containsExactly("mended", "terminating");
    }

    @Test
    void aPodThatHasBeenReadyIsAwaited() {
        run("db-0", "db-1");
        cluster.ready(cluster.pod("db-0"), false);
        use("second");
        pass(Duration.ofHours(1));
        assertThat(pods()).containsExactly("first", "first");
    }

    @Test
    void aPodThatHasBeenReadyIsAwaitedAlsoIfItsUpdateIsOvertaken() {
        run("db-0", "db-1");
        use("second");
        stopped("db-1");
        cluster.ready(cluster.pod("db-0"), false);
        run("db-1");
        cluster.ready(cluster.pod("db-1"), false);
        cluster.ready(cluster.pod("db-0"), true);
        use("typo");
        assertThat(pods()).containsExactly("first", "second");
    }

    @Test
    void aPodThatStartsHasFiveMinutes() {
        use("second");
        pass(Duration.ofMinutes(4));
        assertThat(pods()).containsExactly("first");
        pass(Duration.ofMinutes(1));
        assertThat(pods()).containsExactly("second");
    }

    @Test
    void aTemplateThatFailsDoesNotSpread() {
        run("db-0", "db-1");
        use("typo");
        stopped("db-1");
        fail("db-0", "CrashLoopBackOff");
        assertThat(pods()).containsExactly("first", "typo");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"type\":\"OnDelete\"}", "{\"rollingUpdate\":{\"partition\":1}}"})
    void aPodThatTheUpdateLeavesOutStays(String strategy) {
        cluster.patch(db, "{\"spec\":{\"updateStrategy\":" + strategy + "}}");
        fail("db-0", "CrashLoopBackOff");
        use("second");
        assertThat(pods()).containsExactly("first");
    }

    private void run(String... names) {
        for (String name : names) {
            cluster.bind(cluster.pod(name), "n1");
            cluster.ready(cluster.pod(name), true);
            cluster.settle(db);
        }
    }

    private void fail(String name, String reason) {
        cluster.bind(cluster.pod(name), "n1");
        cluster.ready(cluster.pod(name), false);
        cluster.cluster.edit(
                cluster.pod(name).key(),
                pod -> pod.withArray("/status/containerStatuses")
                        .addObject()
                        .put("name", "main")
                        .withObject("/state/waiting")
                        .put("reason", reason));
        cluster.settle(db);
    }

    private void stopped(String name) {
        cluster.stopped(cluster.pod(name));
        cluster.settle(db);
    }

    private void pass(Duration time) {
        cluster.clock.advance(time);
        cluster.settle(db);
    }

    private void use(String image) {
        cluster.patch(
                db,
                "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\",\"image\":\"" + image
                        + "\"}]}}}}");
        cluster.settle(db);
    }

    /** The image of each pod. */
    private List<String> pods() {
        return cluster.pods().stream()
                .map(pod -> pod.header().terminating()
                        ? "terminating"
                        : pod.tree().at("/spec/containers/0/image").asText())
                .toList();
    }
}
