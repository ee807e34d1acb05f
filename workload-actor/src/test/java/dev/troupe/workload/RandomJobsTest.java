package dev.troupe.workload;

import static dev.troupe.workload.JobWorld.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ApiException;
import dev.troupe.api.Conditions;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.controller.Controller.SelfChanged;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.workload.job.JobController;
import dev.troupe.workload.job.OrphanedJobPods;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Whatever happens to the pods, the feed and the controller: a Job comes to its end, never has two active pods with the
 * same index, and counts each pod once.
 */
@Tag("thorough")
class RandomJobsTest {
    private static final int STEPS = 150;
    private final JobWorld world = new JobWorld();
    /** Pods that ended, by the phase that they reached while the controller still had to count them. */
    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final Set<String> duplicates = ConcurrentHashMap.newKeySet();
    private volatile @Nullable ActorRef<SelfChanged> controller;

    @AfterEach
    void stop() {
        world.close();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, false", "4, true", "5, true", "6, true"})
    void comesToItsEndWhateverHappens(long seed, boolean indexed) {
        SplittableRandom random = new SplittableRandom(seed);
        String mode = indexed ? ", completionMode: Indexed" : "";
        ResourceKey key = world.cluster
                .create(job("many", "completions: 12, parallelism: 4, backoffLimit: 100000" + mode))
                .key();
        world.cluster.subscribe(FeedFilter.of("pods"), 0, change -> assertNoDuplicate(change.object(), indexed, seed));
        world.cluster.subscribe(FeedFilter.of("jobs.batch"), 0, change -> tell(change.object()));
        world.testKit().spawn(OrphanedJobPods.create(world.context));
        restart(key);
        for (int step = 0; step < STEPS; step++) {
            step(random, key);
        }
        world.cluster.releaseFeed();
        world.cluster.edit(
                key, job -> Json.child(job, "spec").put("suspend", false).put("parallelism", 4));
        await().untilAsserted(() -> {
            world.clock.advance(Duration.ofMinutes(1));
            world.active().forEach(pod -> end(pod, 0));
            terminating().forEach(pod -> unlessGone(() -> world.cluster.remove(pod.key())));
            assertThat(Conditions.isTrue(world.cluster.existing(key).tree(), "Complete"))
                    .as("seed %d: %s", seed, world.cluster.show(key))
                    .isTrue();
        });
        assertThat(duplicates).isEmpty();
        assertThat(world.status(key).path("succeeded").asInt()).isEqualTo(12);
        assertThat(world.status(key).path("succeeded").asInt())
                .as("seed %d", seed)
                .isLessThanOrEqualTo(succeeded.size());
        assertThat(world.status(key).path("failed").asInt()).as("seed %d", seed).isLessThanOrEqualTo(failed.size());
        assertThat(world.pods())
                .allMatch(pod -> pod.tree().at("/metadata/finalizers").isEmpty());
    }

    private void step(SplittableRandom random, ResourceKey key) {
        List<StoredObject> active = world.active();
        StoredObject any = active.isEmpty() ? null : active.get(random.nextInt(active.size()));
        switch (random.nextInt(10)) {
            case 0 -> world.cluster.holdFeed();
            case 1, 2 -> world.cluster.releaseFeed();
            case 3 -> restart(key);
            case 4 -> world.cluster.edit(key, job -> Json.child(job, "spec").put("parallelism", random.nextInt(6)));
            case 5 -> world.cluster.edit(key, job -> Json.child(job, "spec").put("suspend", random.nextInt(4) == 0));
            case 6 -> world.clock.advance(Duration.ofSeconds(random.nextInt(300)));
            case 7 -> {
                if (any != null) {
                    end(any, random.nextInt(2));
                }
            }
            case 8 -> {
                if (any != null) {
                    unlessGone(() -> world.run(any));
                }
            }
            default -> {
                if (any != null) {
                    failed.add(any.header().uid());
                    unlessGone(() -> world.cluster.delete(any.key()));
                }
                terminating().forEach(pod -> unlessGone(() -> world.cluster.remove(pod.key())));
            }
        }
    }

    private List<StoredObject> terminating() {
        return world.pods().stream().filter(pod -> pod.header().terminating()).toList();
    }

    private void end(StoredObject pod, int exitCode) {
        (exitCode == 0 ? succeeded : failed).add(pod.header().uid());
        unlessGone(() -> world.end(pod, exitCode));
    }

    /** The controller may have deleted the pod in the meantime. */
    private static void unlessGone(Runnable change) {
        try {
            change.run();
        } catch (RuntimeException e) {
            Throwable cause = e instanceof ApiException || e.getCause() == null ? e : e.getCause();
            if (!(cause instanceof ApiException refusal && refusal.code() == 404)) {
                throw e;
            }
        }
    }

    /** Stops the controller wherever it is, and starts another one, as after the loss of a node. */
    private void restart(ResourceKey key) {
        ActorRef<SelfChanged> old = controller;
        if (old != null) {
            world.testKit().stop(old);
        }
        controller = world.testKit().spawn(new JobController().start(key, world.context));
        tell(world.cluster.existing(key));
    }

    private void tell(StoredObject job) {
        ActorRef<SelfChanged> current = controller;
        if (current != null) {
            current.tell(new SelfChanged(job));
        }
    }

    private void assertNoDuplicate(StoredObject changed, boolean indexed, long seed) {
        Set<String> indexes = new HashSet<>();
        for (StoredObject pod : indexed ? world.active() : List.<StoredObject>of()) {
            String index = pod.header().labels().getOrDefault("batch.kubernetes.io/job-completion-index", "");
            if (!indexes.add(index)) {
                duplicates.add("seed " + seed + ": index " + index + " after " + changed);
            }
        }
    }
}
