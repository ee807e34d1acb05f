package dev.troupe.nodeprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.ApiException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class StartStepTest {
    @Test
    void returnsTheResult() throws Exception {
        assertThat(StartStep.run(() -> "started")).isEqualTo("started");
    }

    @Test
    void aStepThatHangsEndsAndSaysWhere() {
        CountDownLatch never = new CountDownLatch(1);
        assertThatThrownBy(() -> StartStep.run(() -> waitFor(never), Duration.ofMillis(100)))
                .isInstanceOf(TimeoutException.class)
                .hasMessageContaining("the node's start hangs")
                .hasMessageContaining("StartStepTest.waitFor");
    }

    private static Object waitFor(CountDownLatch latch) throws InterruptedException {
        latch.await();
        return latch;
    }

    @Test
    void repeatsWhatTheClusterWasTooSlowFor() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        StartStep.repeat(() -> {
            if (attempts.incrementAndGet() == 1) {
                StartStep.await(CompletableFuture.failedFuture(ApiException.timeout("too slow", 1)));
            }
        });
        assertThat(attempts).hasValue(2);
    }

    @Test
    void doesNotRepeatWhatIsWrong() {
        ApiException wrong = ApiException.badRequest("wrong");
        assertThatThrownBy(() -> StartStep.repeat(() -> {
                    throw wrong;
                }))
                .isSameAs(wrong);
    }

    @Test
    void pekkoGivesItsOwnStartMinutes() {
        Config pekko = ConfigFactory.load().getConfig("pekko");
        Config defaults = ConfigFactory.defaultReference().getConfig("pekko");
        for (String limit : List.of(
                "logger-startup-timeout",
                "actor.creation-timeout",
                "remote.artery.bind.bind-timeout",
                "stream.materializer.creation-timeout")) {
            assertThat(defaults.hasPath(limit)).as("Pekko knows %s", limit).isTrue();
            assertThat(pekko.getDuration(limit)).as(limit).isGreaterThan(Duration.ofMinutes(5));
        }
    }

    @Test
    void aFailureKeepsItsCause() {
        IOException taken = new IOException("address already in use");
        assertThatThrownBy(() -> StartStep.run(() -> {
                    throw taken;
                }))
                .hasCause(taken);
    }
}
