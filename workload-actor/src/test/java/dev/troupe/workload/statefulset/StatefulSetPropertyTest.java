package dev.troupe.workload.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.StopAfter;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.ControllerHarness;
import dev.troupe.workload.plan.PodSummary;
import dev.troupe.workload.statefulset.plan.StatefulPod;
import dev.troupe.workload.statefulset.plan.StatefulSetFacts;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever users, nodes and restarts of the controller do, a StatefulSet keeps its order, and comes to rest. */
@Tag("thorough")
class StatefulSetPropertyTest {
    private static final int STEPS = 80;

    private final ControllerHarness cluster =
            new ControllerHarness("statefulsets.apps", new StatefulSetController(StopAfter.NEVER));
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private Thread test = Thread.currentThread();
    private final ResourceKey db = new ResourceKey("statefulsets.apps", "default", "db");

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "1, OrderedReady,",
        "2, OrderedReady,",
        "3, OrderedReady, 1",
        "4, OrderedReady, 1",
        "42, OrderedReady,",
        "8, OrderedReady, 2",
        "5, Parallel,",
        "6, Parallel,",
        "7, Parallel,",
        "6, Parallel, 1",
        "7, Parallel, 2",
        "9, Parallel, 2"
    })
    void keepsItsOrderAndComesToRest(long seed, String management, @Nullable Integer maxUnavailable) {
        test = Thread.currentThread();
        SplittableRandom random = new SplittableRandom(seed);
        cluster.create("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: default}
                spec:
                  podManagementPolicy: %s
                  replicas: 3
                  selector: {matchLabels: {app: db}}
                  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: main, image: "0"}]}}
                """.formatted(management));
        cluster.cluster.edit(db, set -> {
            ObjectNode rolling = set.withObject("/spec/updateStrategy/rollingUpdate");
            if (maxUnavailable == null) {
                rolling.remove("maxUnavailable");
            } else {
                rolling.put("maxUnavailable", maxUnavailable);
            }
        });
        cluster.cluster.subscribe(FeedFilter.of("pods"), 0, this::check);
        for (int step = 1; step <= STEPS; step++) {
            happen(step, random);
            cluster.settle(db);
            assertThat(violations).as("seed %d, step %d", seed, step).isEmpty();
        }
        cluster.patch(db, "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":0}}}}");
        for (int round = 0; round < 60; round++) {
            cluster.pods().forEach(this::advance);
            cluster.clock.advance(Duration.ofMinutes(1));
            cluster.settle(db);
        }
        StatefulSetFacts set = StatefulSetFacts.of(cluster.cluster.existing(db));
        assertThat(cluster.pods())
                .as("seed %d", seed)
                .allMatch(pod ->
                        PodSummary.of(pod).ready() && image(pod, "").equals(image(set.object(), "/spec/template")))
                .extracting(pod -> pod.key().name())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(set.start(), set.start() + set.replicas())
                        .mapToObj(set::podName)
                        .toList());
        assertThat(set.currentRevision())
                .isEqualTo(set.status().path("updateRevision").asText());
        assertThat(violations).as("seed %d", seed).isEmpty();
    }

    private void happen(int step, SplittableRandom random) {
        List<StoredObject> pods = cluster.pods();
        StoredObject pod = pods.isEmpty() ? null : pods.get(random.nextInt(pods.size()));
        switch (random.nextInt(12)) {
            case 0 ->
                cluster.patch(
                        db,
                        "{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"name\":\"main\",\"image\":\"" + step
                                + "\"}]}}}}");
            case 1 -> cluster.restart();
            case 2 -> cluster.patch(db, "{\"spec\":{\"replicas\":" + random.nextInt(6) + "}}");
            case 3 ->
                cluster.patch(
                        db,
                        "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":" + random.nextInt(4)
                                + "}}}}");
            case 4 -> cluster.patch(db, "{\"spec\":{\"ordinals\":{\"start\":" + random.nextInt(3) + "}}}");
            case 5 -> cluster.clock.advance(Duration.ofSeconds(random.nextInt(5)));
            case 6 -> {
                if (pod != null) {
                    cluster.delete(pod.key());
                }
            }
            case 7 -> {
                if (pod != null && !PodSummary.of(pod).nodeName().isEmpty()) {
                    cluster.finish(pod, random.nextBoolean() ? "Failed" : "Succeeded");
                }
            }
            default -> pods.stream().filter(each -> random.nextInt(3) > 0).forEach(this::advance);
        }
    }

    /** Does what scheduler and node agent do next for a pod. */
    private void advance(StoredObject object) {
        PodSummary pod = PodSummary.of(object);
        if (pod.terminating()) {
            cluster.stopped(object);
        } else if (pod.nodeName().isEmpty()) {
            cluster.bind(object, "n1");
        } else if (!pod.finished()) {
            cluster.ready(object, true);
        }
    }

    /** Runs on the thread that has changed a pod, before any other change. */
    private void check(Change change) {
        if (Thread.currentThread() == test) {
            return;
        }
        StatefulSetFacts set = StatefulSetFacts.of(cluster.cluster.existing(db));
        StatefulPod changed = StatefulPod.of(change.object(), "db");
        switch (change.type()) {
            case ADDED -> {
                if (!set.parallel()) {
                    require(lowerAreAvailable(set, changed.ordinal()), "started too early", changed);
                }
            }
            case MODIFIED -> {
                StoredObject before = change.previous();
                if (before == null
                        || before.header().terminating()
                        || !changed.pod().terminating()) {
                    return;
                }
                boolean surplus = !set.includes(changed.ordinal());
                if (surplus && !set.parallel()) {
                    require(
                            none(each -> each.ordinal() > changed.ordinal() && !set.includes(each.ordinal())),
                            "stopped before a higher one",
                            changed);
                }
                boolean stuck = !set.parallel() && !changed.pod().ready();
                if (stuck && !surplus && !changed.pod().finished()) {
                    require(
                            lowerAreAvailable(set, changed.ordinal()),
                            "given up before a lower one was available",
                            changed);
                } else if (!surplus && !changed.pod().finished()) {
                    checkUpdate(set, changed);
                }
            }
            case DELETED ->
                require(
                        changed.pod().finished() || changed.pod().nodeName().isEmpty(),
                        "removed while it may still run",
                        changed);
        }
    }

    private void checkUpdate(StatefulSetFacts set, StatefulPod changed) {
        Integer limit = set.maxUnavailable();
        if (limit == null) {
            require(
                    none(each ->
                            set.includes(each.ordinal()) && each.ordinal() > changed.ordinal() && !isAvailable(each)),
                    "updated before a higher one was available",
                    changed);
        } else if (changed.pod().ready()) {
            long available = cluster.pods().stream()
                    .map(pod -> StatefulPod.of(pod, "db"))
                    .filter(each -> set.includes(each.ordinal()) && isAvailable(each))
                    .count();
            require(set.replicas() - available <= limit, "updated beyond maxUnavailable", changed);
        }
    }

    private void require(boolean condition, String problem, StatefulPod pod) {
        if (!condition) {
            violations.add(pod.pod().key() + " was " + problem);
        }
    }

    private boolean none(Predicate<StatefulPod> predicate) {
        return cluster.pods().stream().map(pod -> StatefulPod.of(pod, "db")).noneMatch(predicate);
    }

    private boolean lowerAreAvailable(StatefulSetFacts set, int ordinal) {
        return cluster.pods().stream()
                        .map(pod -> StatefulPod.of(pod, "db"))
                        .filter(each -> each.ordinal() >= set.start() && each.ordinal() < ordinal)
                        .filter(StatefulSetPropertyTest::isAvailable)
                        .count()
                == ordinal - set.start();
    }

    private static boolean isAvailable(StatefulPod pod) {
        return pod.pod().ready() && !pod.pod().terminating();
    }

    private static String image(StoredObject object, String template) {
        return object.tree().at(template + "/spec/containers/0/image").asText();
    }
}
