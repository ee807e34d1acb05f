package dev.troupe.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.controller.HostLoop.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostLoopTest {
    private final List<CompletableFuture<String>> runs = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private final List<String> callbacks = new ArrayList<>();
    private boolean hasWork = true;
    private BehaviorTestKit<String> actor;

    @SuppressWarnings("NullAway.Init") // the setup of the actor assigns it
    private HostLoop<String> loop;

    @BeforeEach
    void createActor() {
        actor = BehaviorTestKit.create(Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            loop = new HostLoop<>(context, timers, "wake up", this::start);
            return Behaviors.receiveMessage(message -> {
                received.add(message);
                return Behaviors.same();
            });
        })));
    }

    private void start() {
        if (hasWork) {
            runs.add(new CompletableFuture<>());
            loop.run(runs.getLast(), (result, _) -> "outcome " + result);
        }
    }

    private void beginRun() {
        loop.loaded();
        loop.request();
    }

    /** Returns the delays to which the timer has been set since the last call. */
    private List<Duration> delays() {
        List<Duration> delays = new ArrayList<>();
        for (Effect effect : actor.getAllEffects()) {
            if (effect instanceof Effect.TimerScheduled<?> timer) {
                assertThat(timer.msg()).isEqualTo("wake up");
                delays.add(timer.duration());
            }
        }
        return delays;
    }

    @Test
    void nothingRunsBeforeTheStateIsLoadedEvenIfAnEarlierRunEnds() {
        loop.succeeded();
        loop.failed();
        loop.request();
        loop.poll();

        assertThat(runs).isEmpty();
        assertThat(loop.state()).isEqualTo(State.LOADING);
    }

    @Test
    void theActorReceivesTheOutcomeOfARun() {
        beginRun();
        runs.getFirst().complete("written");
        actor.runOne();

        assertThat(received).containsExactly("outcome written");
    }

    @Test
    void allRequestsDuringARunLeadToOneFurtherRun() {
        beginRun();
        loop.request();
        loop.request();
        assertThat(runs).hasSize(1);

        loop.succeeded();
        assertThat(runs).hasSize(2);

        loop.succeeded();
        assertThat(runs).hasSize(2);
        assertThat(loop.state()).isEqualTo(State.IDLE);
    }

    @Test
    void aPollDuringARunIsSkipped() {
        beginRun();
        loop.poll();
        loop.finished();
        assertThat(runs).hasSize(1);

        loop.poll();
        assertThat(runs).hasSize(2);
    }

    @Test
    void theBackOffGrowsUntilARunSucceeds() {
        List<Runnable> endings =
                List.of(loop::failed, loop::backOff, loop::finished, loop::failed, loop::succeeded, loop::failed);
        for (Runnable ending : endings) {
            beginRun();
            ending.run();
        }

        assertThat(runs).hasSize(endings.size());
        assertThat(delays()).map(Duration::toSeconds).containsExactly(1L, 2L, 4L, 1L);
        assertThat(loop.state()).isEqualTo(State.WAITING_TO_RETRY);
    }

    @Test
    void aRequestDuringAFailedRunStartsAtOnceUnlessTheActorBacksOff() {
        beginRun();
        loop.request();
        loop.failed();
        assertThat(runs).hasSize(2);
        assertThat(loop.isTimerSet()).isTrue();

        loop.request();
        loop.backOff();
        assertThat(runs).hasSize(2);
        assertThat(loop.state()).isEqualTo(State.WAITING_TO_RETRY);
    }

    @Test
    void aCallbackWaitsForTheRunThatCoversItsRequest() {
        beginRun();
        loop.afterRequestedRuns(() -> callbacks.add("first"));
        loop.request();
        loop.afterRequestedRuns(() -> callbacks.add("second"));
        assertThat(callbacks).isEmpty();

        loop.request();
        loop.succeeded();
        assertThat(callbacks).containsExactly("first");

        loop.request();
        loop.failed();
        assertThat(callbacks).containsExactly("first", "second");
    }

    @Test
    void aCallbackDoesNotWaitForARunThatMayNeverCome() {
        loop.afterRequestedRuns(() -> callbacks.add("loading"));

        beginRun();
        loop.request();
        loop.afterRequestedRuns(() -> callbacks.add("retry"));
        loop.retryAfter(Duration.ofMinutes(1));
        assertThat(callbacks).containsExactly("loading", "retry");

        loop.request();
        loop.request();
        loop.afterRequestedRuns(() -> callbacks.add("no work"));
        hasWork = false;
        loop.succeeded();
        assertThat(callbacks).containsExactly("loading", "retry", "no work");
        assertThat(loop.state()).isEqualTo(State.IDLE);
    }
}
