package dev.troupe.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestCostTest {
    private static final String DUMP = """
            2026-01-01 00:00:00
            Full thread dump OpenJDK 64-Bit Server VM:

            "pool [1]" #7 [41] daemon prio=10 os_prio=0 cpu=3.73ms elapsed=50.81s allocated=512B defined_classes=0 tid=0x1 nid=41 waiting
               java.lang.Thread.State: RUNNABLE
            "feed" #9 [42] prio=5 os_prio=0 cpu=1.00ms elapsed=1.00s allocated=300K defined_classes=3 tid=0x2 nid=42 runnable
            "VM Thread" os_prio=0 cpu=9.15ms elapsed=50.91s tid=0x3 nid=43 runnable
            """;

    @Test
    void readsTheAllocationsOfAllThreads() throws IOException {
        assertThat(JvmUse.allocations(DUMP)).isEqualTo(Map.of(41L, 512L, 42L, 300L << 10));
        assertThatThrownBy(() -> JvmUse.allocations("12: no such process")).hasMessageContaining("no such process");
    }

    @Test
    void dividesTheDifferenceByTheRequests() {
        JvmUse before = new JvmUse(1000, Map.of(1L, 1L << 20, 2L, 5L << 20));
        // The first thread has ended, the third one is new.
        JvmUse after = new JvmUse(1500, Map.of(2L, 6L << 20, 3L, 1L << 20));
        assertThat(RequestCost.between(before, after, 1000).line("get"))
                .isEqualTo("get.cpuMicros=500 get.allocatedKiB=2.0");
    }
}
