package dev.troupe.nodeprocess.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VitalThreadsTest {
    @ParameterizedTest
    @CsvSource({
        "node-1-d226cee4@group-703C3A70BDBB-LeaderStateImpl, 5, 7",
        "troupe-troupe.lease.dispatcher-9, 5, 7",
        "troupe-pekko.actor.default-dispatcher-3, 7, 5",
        "Reference Handler, 10, 10"
    })
    void theNameDecides(String name, int before, int after) {
        Thread thread = Thread.ofPlatform().name(name).priority(before).unstarted(() -> {});
        VitalThreads.rank(thread);
        assertThat(thread.getPriority()).isEqualTo(after);
    }
}
