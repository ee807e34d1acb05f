package dev.troupe.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.feed.Change;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.workload.cronjob.CronJobController;
import dev.troupe.workload.job.plan.JobFacts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever Jobs, users and restarts of the controller do, each time starts one Job at most, and the policy holds. */
@Tag("thorough")
class CronJobPropertyTest {
    private static final int STEPS = 100;

    private final ControllerHarness cluster = new ControllerHarness("cronjobs.batch", new CronJobController());
    private final Queue<String> violations = new ConcurrentLinkedQueue<>();
    private final Set<String> started = new HashSet<>();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"1, Allow", "2, Forbid", "3, Forbid", "4, Replace", "5, Replace"})
    void startsEachJobOnce(long seed, String policy) {
        SplittableRandom random = new SplittableRandom(seed);
        ResourceKey tick = cluster.create("""
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: tick, namespace: default}
                spec:
                  schedule: "* * * * *"
                  concurrencyPolicy: %s
                  successfulJobsHistoryLimit: 2
                  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: i}]}}}}
                """.formatted(policy));
        cluster.cluster.subscribe(FeedFilter.of("jobs.batch"), 0, change -> check(change, policy));
        for (int step = 1; step <= STEPS; step++) {
            happen(tick, random);
            cluster.rest();
            assertThat(violations).as("seed %d, step %d", seed, step).isEmpty();
        }
        cluster.patch(tick, "{\"spec\":{\"suspend\":false}}");
        cluster.rest();
        int before = started.size();
        for (int minute = 0; minute < 5; minute++) {
            jobs().forEach(this::complete);
            cluster.rest();
            cluster.clock.advance(Duration.ofMinutes(1));
        }
        assertThat(started).as("seed %d", seed).hasSizeBetween(before + 4, before + 6);
        jobs().forEach(this::complete);
        cluster.rest();
        assertThat(jobs()).as("seed %d", seed).hasSize(2);
        assertThat(cluster.status(tick).has("active")).isFalse();
        assertThat(violations).as("seed %d", seed).isEmpty();
    }

    private void happen(ResourceKey tick, SplittableRandom random) {
        List<StoredObject> jobs = jobs();
        StoredObject job = jobs.isEmpty() ? null : jobs.get(random.nextInt(jobs.size()));
        switch (random.nextInt(8)) {
            case 0 -> cluster.restart();
            case 1 -> cluster.patch(tick, "{\"spec\":{\"suspend\":" + (random.nextInt(4) == 0) + "}}");
            case 2 -> {
                if (job != null) {
                    cluster.cluster.write(new WriteRequest.Delete(
                            job.key(),
                            0L,
                            "Background",
                            null,
                            null,
                            WriteOptions.internal("test", cluster.clock.instant())));
                }
            }
            case 3, 4 -> {
                if (job != null) {
                    complete(job);
                }
            }
            default -> cluster.clock.advance(Duration.ofSeconds(random.nextInt(100)));
        }
    }

    private void complete(StoredObject job) {
        cluster.cluster.edit(job.key(), tree -> {
            var status = Json.child(tree, "status")
                    .put("completionTime", cluster.clock.instant().toString());
            status.putArray("conditions").addObject().put("type", "Complete").put("status", "True");
        });
    }

    private void check(Change change, String policy) {
        if (change.type() != Change.Type.ADDED) {
            return;
        }
        String name = change.object().key().name();
        if (!started.add(name)) {
            violations.add(name + " was started twice");
        }
        long running =
                jobs().stream().filter(job -> !JobFacts.of(job).finished()).count();
        if (!policy.equals("Allow") && running > 1) {
            violations.add(running + " Jobs at the same time");
        }
    }

    /** Without those that are being deleted: nobody here removes their finalizers. */
    private List<StoredObject> jobs() {
        return cluster.cluster.committed("jobs.batch").stream()
                .filter(job -> !job.header().terminating())
                .toList();
    }
}
