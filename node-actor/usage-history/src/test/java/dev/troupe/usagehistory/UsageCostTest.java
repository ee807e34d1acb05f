package dev.troupe.usagehistory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.troupe.containerjvm.JvmMeter;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.node.usage.ControlGroupReader;
import dev.troupe.node.usage.Counters;
import dev.troupe.node.usage.RunningContainer;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.usage.UsageQuery;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The memory that an hour of recording 100 pods allocates. */
@Tag("thorough")
final class UsageCostTest {
    private static final int PODS = 100;
    private static final long MIB = 1 << 20;

    private final ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void keepsEveryReadingAndAllocatesLessThanTwentyMebibytesForEach(@TempDir Path state) throws IOException {
        Map<StoredObject, List<RunningContainer>> running = new HashMap<>();
        for (int i = 0; i < PODS; i++) {
            String set = "web-" + i / 10 + "-5d9f7c6b84";
            running.put(
                    UsageSamplerTest.pod(set + '-' + i, "ReplicaSet", set, "'restartCount':0"),
                    List.of(new RunningContainer("id" + i, "c", "", Instant.EPOCH, "")));
        }
        PodPaths paths = new PodPaths(state, state);
        UsageRecorder recorder =
                new UsageRecorder("here", paths, new JvmMeter(new ControlGroupReader(state), (_, _, _) -> {}), Map::of);
        int readings = 360;
        long allocated = thread.getCurrentThreadAllocatedBytes();
        for (long n = 0; n < readings; n++) {
            Instant at = UsageSamplerTest.START.plusSeconds(n * 10);
            Map<String, Counters> counters = new HashMap<>();
            for (int i = 0; i < PODS; i++) {
                counters.put("id" + i, UsageSamplerTest.counters(at, n * 987_654_321, 300 * MIB + n, n * 100, n * 3));
            }
            recorder.record(at, running, counters, counters.get("id0"));
        }
        long garbage = (thread.getCurrentThreadAllocatedBytes() - allocated) / readings;
        long end = UsageSamplerTest.START.getEpochSecond() + readings * 10L;
        UsageQuery lastHour = new UsageQuery(end - 3600, end, 10, "shop", 0, Set.of("Deployment/web-0"));
        assertThat(recorder.read(lastHour).size()).isEqualTo(10 * 360);
        assertThat(garbage).isLessThan(20 * MIB);
    }
}
