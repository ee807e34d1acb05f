package dev.troupe.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import dev.troupe.testkit.ActorTime;
import dev.troupe.testkit.Builders;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.Metrics;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all tests of this JVM share the metrics")
class SchedulerMetricsTest {
    private static final String POD_DURATION = "scheduler_pod_scheduling_sli_duration_seconds";

    private final ActorTestKit testKit = ActorTestKit.create(ActorTime.config());
    private final ManualClock clock = new ManualClock().driving(ActorTime.of(testKit.system())::advance);
    private final InMemoryCluster cluster = new InMemoryCluster(clock);

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private static double attempts(String result) {
        return Metrics.value("scheduler_schedule_attempts", "result", result, "profile", "default-scheduler");
    }

    @Test
    void countsAttemptsAndPendingPods() {
        double scheduled = attempts("scheduled");
        double unschedulable = attempts("unschedulable");
        double first = Metrics.value(POD_DURATION, "attempts", "1");
        SchedulerSettings settings = SchedulerSettings.from(ConfigFactory.load());
        testKit.spawn(Scheduler.create(settings, cluster, cluster, new RecordedEvents(), clock));
        cluster.create(Builders.node("n1"));
        cluster.create(Builders.pod("default", "small"));
        await().until(() -> attempts("scheduled") == scheduled + 1);
        await().untilAsserted(() ->
                assertThat(Metrics.value(POD_DURATION, "attempts", "1")).isEqualTo(first + 1));
        cluster.create(Builders.pod("default", "big").request("cpu", "100"));
        await().until(() -> attempts("unschedulable") > unschedulable);
        clock.advance(Duration.ofSeconds(1));
        await().until(() -> Metrics.value("scheduler_pending_pods", "queue", "unschedulable") == 1);
    }
}
