package dev.troupe.node.usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counters from the files of the kernel, and the usage between two of them. */
class CountersTest {
    private static final Instant NOW = ManualClock.START;

    @TempDir
    Path root;

    private void write(Map<String, String> files) throws IOException {
        for (Map.Entry<String, String> file : files.entrySet()) {
            Path target = root.resolve(file.getKey());
            Files.createDirectories(target.getParent());
            Files.writeString(target, file.getValue());
        }
    }

    @Test
    void readsCgroupV2() throws IOException {
        write(Map.of(
                "cgroup.controllers",
                "cpu memory\n",
                "troupe/web/pids.current",
                "12\n",
                "troupe/web/cpu.stat",
                "usage_usec 1500\nuser_usec 1000\nnr_periods 9\nnr_throttled 3\nthrottled_usec 70\n",
                "troupe/web/memory.max",
                "max\n",
                "troupe/web/memory.current",
                "9000\n",
                "troupe/web/memory.stat",
                "anon 5000\npgfault 8\npgmajfault 2\nfile 3500\ninactive_anon 7\ninactive_file 3000\n",
                "troupe/web/memory.swap.current",
                "40\n"));
        assertThat(new ControlGroupReader(root).read("/troupe/web", NOW))
                .contains(new Counters(
                        NOW, 1_500_000, 6000, new Counters.Details(9000, 5000, 3500, 40, 9, 3, 70_000, 8, 2, 0)));
        assertThat(new ControlGroupReader(root).read("/troupe/gone", NOW)).isEmpty();
        assertThat(new ControlGroupReader(root).processes("/troupe/web")).isEqualTo(12);
        assertThat(new ControlGroupReader(root).processes("/troupe/gone")).isZero();
    }

    /** Where both versions are mounted, the controllers belong to v1. */
    @Test
    void readsCgroupV1AlsoBesideV2() throws IOException {
        write(Map.of(
                "unified/cgroup.controllers",
                "\n",
                "cpuacct/troupe/web/cpuacct.usage",
                "1500000\n",
                "pids/troupe/web/pids.current",
                "12\n",
                "memory/troupe/web/memory.limit_in_bytes",
                "4096\n",
                "memory/troupe/web/memory.usage_in_bytes",
                "1000\n",
                "memory/troupe/web/memory.stat",
                "inactive_file 1\ntotal_inactive_file 3000\ntotal_rss 600\ntotal_cache 300\ntotal_swap 4\n",
                "cpu/troupe/web/cpu.stat",
                "nr_periods 9\nnr_throttled 3\nthrottled_time 70\n"));
        assertThat(new ControlGroupReader(root).read("/troupe/web", NOW))
                .contains(
                        new Counters(NOW, 1_500_000, 0, new Counters.Details(1000, 600, 300, 4, 9, 3, 70, 0, 0, 4096)));
        assertThat(new ControlGroupReader(root).processes("/troupe/web")).isEqualTo(12);
    }

    @Test
    void readsTheMachine() throws IOException {
        write(Map.of(
                "stat",
                "cpu  100 10 20 5000 30 1 2 3 0 0\ncpu0 1 1 1 1 1 1 1 1 0 0\n",
                "meminfo",
                "MemTotal:  1000 kB\nMemFree:  400 kB\nInactive(file):  100 kB\nAnonPages:  7 kB\nHugePages_Total:  0\n",
                "vmstat",
                "pgfault 9\npgmajfault 3\n"));
        assertThat(new MachineReader(root).read(NOW))
                .contains(new Counters(
                        NOW,
                        1_330_000_000L,
                        500 * 1024,
                        new Counters.Details(600 * 1024, 7 * 1024, 0, 0, 0, 0, 0, 9, 3, 1000 * 1024)));
        assertThat(new MachineReader(root.resolve("gone")).read(NOW)).isEmpty();
    }

    @Test
    void theUsageIsTheAverageSinceTheLastReading() {
        Counters first = new Counters(NOW, 1_000_000_000L, 1);
        Counters second = new Counters(NOW.plusSeconds(10), 6_000_000_000L, 2);
        assertThat(second.since(first)).satisfies(usage -> {
            assertThat(usage.nanoCores()).isEqualTo(500_000_000L);
            assertThat(usage.window()).isEqualTo(Duration.ofSeconds(10));
            assertThat(usage.workingSetBytes()).isEqualTo(2);
        });
        assertThat(first.since(second)).as("a counter that went back").isNull();
        assertThat(second.since(second)).isNull();
    }
}
