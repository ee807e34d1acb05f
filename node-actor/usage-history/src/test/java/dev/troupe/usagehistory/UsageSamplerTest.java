package dev.troupe.usagehistory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.node.usage.Counters;
import dev.troupe.node.usage.RunningContainer;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.usage.Measure;
import dev.troupe.protocol.usage.RouteCount;
import dev.troupe.protocol.usage.UsagePoint;
import dev.troupe.protocol.usage.UsageSource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UsageSamplerTest {
    static final Instant START = Instant.parse("2026-12-01T00:00:00Z");
    private static final UsageSource ROUTE = UsageSource.of(UsageSource.Type.ROUTE, "shop", "Ingress/web", "shop/web");

    private final UsageSampler sampler = new UsageSampler("here");

    /** @param status further fields of its container's status */
    static StoredObject pod(String name, String ownerKind, String owner, String status) {
        String text = """
                {'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'shop','name':'%s','uid':'%s',
                  'creationTimestamp':'2026-11-30T00:00:00Z','labels':{'pod-template-hash':'5d9f7c6b84'},
                  'ownerReferences':[{'kind':'%s','name':'%s','controller':true}]},
                 'spec':{'containers':[{'name':'c','resources':{'limits':{'cpu':'200m','memory':'1Ki'}}}]},
                 'status':{'containerStatuses':[{'name':'c',%s}]}}""".formatted(
                        name, UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)), ownerKind, owner, status);
        return StoredObject.of(
                new ResourceKey(Resources.PODS, "shop", name), (ObjectNode) Json.read(text.replace('\'', '"')));
    }

    static Counters counters(Instant at, long cpuNanos, long memory, long periods, long throttled) {
        return new Counters(at, cpuNanos, memory, new Counters.Details(0, 0, 0, 0, periods, throttled, 0, 0, 0, 0));
    }

    private UsagePoint read(long second, String status, Map<String, Counters> counters) {
        StoredObject pod = pod("p", "ReplicaSet", "web-5d9f7c6b84", status);
        List<RunningContainer> running = List.of(new RunningContainer("id", "c", "", START.minusSeconds(1000), ""));
        return sampler.points(new UsageSampler.Reading(
                        START.plusSeconds(second), Map.of(pod, running), counters, null, Map.of(), Map.of(), Map.of()))
                .getOrDefault(UsageSampler.source(UsageSource.Type.CONTAINER, pod, "c"), new UsagePoint());
    }

    private UsagePoint used(long second, long cpuSeconds, long periods, long throttled) {
        return read(
                second,
                "'restartCount':0",
                Map.of("id", counters(START.plusSeconds(second), cpuSeconds * 1_000_000_000, 77, periods, throttled)));
    }

    @Test
    void computesRatesOnlyFromReadingsThatFitTogether() {
        UsagePoint first = used(0, 500, 1000, 1000);
        assertThat(first.rate(Measure.CPU_MICROS)).isNaN();
        assertThat(first.get(Measure.MEMORY_BYTES)).isEqualTo(77);
        UsagePoint second = used(10, 502, 1100, 1025);
        assertThat(second.rate(Measure.CPU_MICROS)).isEqualTo(200_000);
        assertThat(Stream.of(Measure.PERIODS, Measure.THROTTLED_PERIODS, Measure.THROTTLED_LIMIT_MILLICORES)
                        .map(second::get))
                .containsExactly(100L, 25L, 200L);
        assertThat(used(-3600, 504, 0, 0).rate(Measure.CPU_MICROS)).isNaN();
        assertThat(used(3600, 506, 0, 0).rate(Measure.CPU_MICROS)).isNaN();
        assertThat(used(3610, 507, 0, 0).rate(Measure.CPU_MICROS)).isEqualTo(100_000);
    }

    private List<Long> ended(long second, int restarts, String field, long killedAt) {
        String status =
                "'restartCount':%d,'%s':{'terminated':{'reason':'OOMKilled','containerID':'id%d','finishedAt':'%s'}}"
                        .formatted(restarts, field, killedAt, START.plusSeconds(killedAt));
        return Stream.of(Measure.RESTARTS, Measure.OOM_KILLS, Measure.OOM_LIMIT_BYTES)
                .map(read(second, status, Map.of())::get)
                .toList();
    }

    @Test
    void countsEachRestartAndKillOnceAlsoWithoutAReading() {
        assertThat(ended(0, 7, "lastState", -60)).containsExactly(0L, 0L, 0L);
        assertThat(ended(10, 7, "state", 5)).containsExactly(0L, 1L, 1024L);
        assertThat(ended(20, 8, "lastState", 5)).containsExactly(1L, 0L, 0L);
    }

    private long requests(long second, long count) {
        Map<UsageSource, RouteCount> routes = Map.of(ROUTE, new RouteCount(count, 0));
        return sampler.points(new UsageSampler.Reading(
                        START.plusSeconds(second), Map.of(), Map.of(), null, Map.of(), Map.of(), routes))
                .getOrDefault(ROUTE, new UsagePoint())
                .get(Measure.REQUESTS);
    }

    @Test
    void countsTheRequestsOfARouteThatWasCreatedAgain() {
        assertThat(List.of(requests(0, 0), requests(10, 50), requests(20, 70), requests(30, 5)))
                .containsExactly(0L, 50L, 20L, 5L);
    }

    /** Returns the measured milliseconds, the flushes, and their milliseconds. */
    private List<Long> flushed(long second, FlushCounters counters) {
        UsageSource claim = UsageSource.of(UsageSource.Type.CLAIM, "shop", "Pod/db", "data");
        UsageSampler.Reading reading = new UsageSampler.Reading(
                START.plusSeconds(second), Map.of(), Map.of(), null, Map.of(), Map.of(claim, counters), Map.of());
        return Stream.of(Measure.MILLIS, Measure.FLUSHES, Measure.FLUSH_MILLIS)
                .map(sampler.points(reading).getOrDefault(claim, new UsagePoint())::get)
                .toList();
    }

    @Test
    void countsOnlyTheFlushesBetweenTwoReadingsOfOneDevice() {
        assertThat(flushed(0, new FlushCounters(7, 9000, 800))).containsExactly(0L, 0L, 0L);
        assertThat(flushed(10, new FlushCounters(7, 9500, 4800))).containsExactly(10_000L, 500L, 4000L);
        assertThat(flushed(20, new FlushCounters(8, 20_000, 9000))).containsExactly(0L, 0L, 0L);
        assertThat(flushed(30, new FlushCounters(8, 20_100, 50))).containsExactly(0L, 0L, 0L);
        assertThat(flushed(40, new FlushCounters(8, 20_100, 50))).containsExactly(10_000L, 0L, 0L);
    }

    @ParameterizedTest
    @CsvSource({
        "ReplicaSet,web-5d9f7c6b84,Deployment/web",
        "ReplicaSet,web-2,''",
        "Job,dump-29935200,CronJob/dump",
        "Job,dump-20261130,''",
        "Job,dump-2,''"
    })
    void derivesTheWorkload(String kind, String owner, String workload) {
        UsageSource source =
                UsageSampler.source(UsageSource.Type.CONTAINER, pod("p", kind, owner, "'ready':true"), "c");
        assertThat(List.of(source.owner(), source.workload())).containsExactly(kind + '/' + owner, workload);
    }
}
