package dev.troupe.workload.autoscaling.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.testkit.ManualClock;
import dev.troupe.workload.autoscaling.plan.AutoscalerPlan.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random loads and edits: the replicas stay between minimum and maximum, change no faster than the policies allow, and
 * come to rest when the load does.
 */
@Tag("thorough")
class RandomLoadTest {
    private static final Duration ROUND = Duration.ofSeconds(15);
    private static final int RANDOM_ROUNDS = 150;

    /** More than the longest window, for the last change and then for the proof that it was the last. */
    private static final int QUIET_ROUNDS = 300;

    private static final int QUIET_AT_LAST = 50;

    static Stream<Long> seeds() {
        return new Random(20_260_101).longs(150).boxed();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void followsTheLoadWithinItsRules(long seed) {
        new World(new Random(seed)).run();
    }

    private static final class World {
        private final Random random;
        private final TreeMap<Instant, Integer> replicas = new TreeMap<>();
        private AutoscalerSpec spec;
        private ScalingHistory history = ScalingHistory.EMPTY;
        private JsonNode status = MissingNode.getInstance();
        private Instant now = ManualClock.START;
        private long loadMillis;

        World(Random random) {
            this.random = random;
            this.spec = randomSpec();
            replicas.put(Instant.MIN, spec.min());
        }

        void run() {
            for (int i = 0; i < RANDOM_ROUNDS; i++) {
                if (random.nextInt(5) == 0) {
                    loadMillis = random.nextInt(6000);
                }
                if (random.nextInt(40) == 0) {
                    spec = randomSpec();
                }
                round();
            }
            int last = 0;
            for (int i = 0; i < QUIET_ROUNDS; i++) {
                last = round() ? i : last;
            }
            assertThat(last).as("the last change in quiet rounds").isLessThan(QUIET_ROUNDS - QUIET_AT_LAST);
        }

        /** Returns whether the number of replicas has changed. */
        private boolean round() {
            now = now.plus(ROUND);
            int current = replicas.lastEntry().getValue();
            AutoscalerPlan plan = AutoscalerPlan.decide(
                    spec, status, Load.of(current, Math.ceilDiv(loadMillis, current), 200, now), history, now);
            Change change = plan.change();
            if (change != null) {
                assertThat(change.from()).isEqualTo(current);
                assertThat(change.to()).isBetween(spec.min(), spec.max()).isNotEqualTo(current);
                if (!change.why().startsWith("Current number")) {
                    checkRate(change);
                }
                replicas.put(now, change.to());
                plan = plan.done(change, now);
            }
            status = plan.status();
            history = plan.history();
            return change != null;
        }

        private void checkRate(Change change) {
            boolean up = change.to() > change.from();
            ScalingRules rules = up ? spec.up() : spec.down();
            if (!spec.hasBehavior()) {
                assertThat(change.to()).isLessThanOrEqualTo(Math.max(2 * change.from(), 4));
                return;
            }
            List<Boolean> allowed = new ArrayList<>();
            for (ScalingRules.Policy policy : rules.policies()) {
                int start = replicas.floorEntry(now.minus(policy.period())).getValue();
                double maxChange = policy.percent() ? start * policy.value() / 100.0 : policy.value();
                allowed.add(up ? change.to() < start + maxChange + 1 : change.to() > start - maxChange - 1);
            }
            assertThat(rules.select()).isNotEqualTo("Disabled");
            assertThat(allowed).as("%s by %s from %s", change, rules, replicas).contains(true);
            if (rules.select().equals("Min")) {
                assertThat(allowed)
                        .as("%s by %s from %s", change, rules, replicas)
                        .doesNotContain(false);
            }
        }

        private AutoscalerSpec randomSpec() {
            int min = 1 + random.nextInt(3);
            String bounds = "minReplicas: " + min + ", maxReplicas: " + (min + random.nextInt(20));
            String metrics = random.nextBoolean()
                    ? ""
                    : ", metrics: [{type: Resource, resource: {name: cpu, target: {averageValue: 150m}}}]";
            String behavior = random.nextInt(4) == 0
                    ? ""
                    : ", behavior: {scaleUp: " + randomRules() + ", scaleDown: " + randomRules() + "}";
            return Load.spec("{" + bounds + metrics + behavior + "}");
        }

        private String randomRules() {
            List<String> policies = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                policies.add("{type: " + (random.nextBoolean() ? "Pods" : "Percent") + ", value: "
                        + (1 + random.nextInt(120)) + ", periodSeconds: " + (1 + random.nextInt(300)) + "}");
            }
            String select = List.of("Max", "Max", "Min", "Disabled").get(random.nextInt(4));
            return "{stabilizationWindowSeconds: " + random.nextInt(600) + ", selectPolicy: " + select + ", tolerance: "
                    + random.nextInt(20) + "e-2, policies: " + policies + "}";
        }
    }
}
