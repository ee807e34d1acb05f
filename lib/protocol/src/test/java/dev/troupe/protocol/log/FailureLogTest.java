package dev.troupe.protocol.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ApiException;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

class FailureLogTest {
    private final Queue<SubstituteLoggingEvent> events = new ConcurrentLinkedQueue<>();
    private final Logger logger = new EventRecordingLogger(new SubstituteLogger("test", events, false), events);
    private final List<Runnable> timers = new ArrayList<>();
    private final FailureLog failures = new FailureLog(logger, "agent", timers::add);

    private void passMinute() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    /** The warnings since the last call. */
    private List<String> warnings() {
        List<String> lines = events.stream()
                .filter(event -> event.getLevel() == Level.WARN)
                .map(event -> MessageFormatter.basicArrayFormat(event.getMessage(), event.getArgumentArray()))
                .toList();
        events.clear();
        return lines;
    }

    @Test
    void anAbsentControlNodeIsNoWarningDuringTheStart() {
        FailureLog.processStarts(timers::add);
        failures.warn("read", "a", "no control node answers");
        failures.warn("read", "a", "disk full");
        passMinute();
        failures.warn("read", "b", "no control node answers");
        assertThat(warnings())
                .containsExactly("agent: cannot read a: disk full", "agent: cannot read b: no control node answers");
    }

    @Test
    void causesThatDifferInQuotedNamesAreOne() {
        failures.warn("create", "a", "pods \"web-xkqzb\" is forbidden");
        failures.warn("create", "a", "pods \"web-rtwvn\" is forbidden");

        assertThat(warnings()).hasSize(1);
    }

    @Test
    void logsACauseAtOnceAndSumsUpItsRepeatsAlsoWhenTheyStop() {
        failures.warn("start", "a", new CompletionException(new IOException("disk full")));
        failures.warn("start", "b", "disk full");
        failures.warn("start", "c", "disk full");
        failures.warn("stop", "a", "disk full");
        assertThat(warnings()).containsExactly("agent: cannot start a: disk full", "agent: cannot stop a: disk full");

        passMinute();
        assertThat(warnings()).containsExactly("agent: cannot start c: disk full (repeats in the last minute: 2)");

        passMinute();
        assertThat(warnings()).isEmpty();
        assertThat(timers).isEmpty();

        failures.warn("start", "d", "disk full");
        assertThat(warnings()).containsExactly("agent: cannot start d: disk full");
    }

    @Test
    void instancesOfAComponentCountTogetherOnAllThreads() {
        IntStream.range(0, 1000)
                .parallel()
                .forEach(i -> new FailureLog(logger, "parallel", timers::add).warn("start", "a", "disk full"));
        passMinute();

        assertThat(warnings())
                .containsExactly(
                        "parallel: cannot start a: disk full",
                        "parallel: cannot start a: disk full (repeats in the last minute: 999)");
        assertThat(PrometheusRegistry.defaultRegistry.scrape("troupe_failures"::equals).stream()
                        .flatMap(metric -> metric.getDataPoints().stream())
                        .filter(point -> "parallel".equals(point.getLabels().get("component")))
                        .map(point -> ((CounterDataPointSnapshot) point).getValue()))
                .containsExactly(1000.0);
    }

    @Test
    void causesBeyondTheLimitShareOneCount() {
        IntStream.range(0, FailureLog.MAX_CAUSES + 101).forEach(i -> failures.warn("start", "a", "x".repeat(i)));
        assertThat(warnings()).hasSize(FailureLog.MAX_CAUSES + 1);
        assertThat(timers).hasSize(FailureLog.MAX_CAUSES + 1);

        passMinute();
        assertThat(warnings())
                .containsExactly("agent: cannot start a: " + "x".repeat(132)
                        + " (failures with various causes in the last minute: 100)");
    }

    @Test
    void causesThatDifferInNumbersAreTheSame() {
        failures.warn("connect", "", "timed out after 1003 ms");
        failures.warn("connect", "", "timed out after 998 ms");

        assertThat(warnings()).containsExactly("agent: cannot connect: timed out after 1003 ms");
    }

    @Test
    void onlyADefectHasItsStack() {
        NullPointerException defect = new NullPointerException("spec");
        failures.warn("start", "a", ApiException.unavailable("away", 1));
        failures.warn("start", "a", new CompletionException(defect));

        assertThat(events).extracting(SubstituteLoggingEvent::getThrowable).containsExactly(null, defect);
    }
}
