package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.history.SpaceReport.Disk;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberDisksTest {
    private static final List<String> VOTERS = List.of("a", "b", "c");
    private static final Disk FULL = new Disk("full", 1, 48, List.of(), List.of());
    private static final Disk FREE = new Disk("free", 1000, 48, List.of(), List.of());

    @Test
    void aFullDiskDecidesOnlyIfTheMajorityNeedsIt() {
        assertThat(MemberDisks.deciding(VOTERS, Map.of("a", FULL, "b", FREE, "c", FREE)))
                .contains(FREE);
        assertThat(MemberDisks.deciding(VOTERS, Map.of("a", FULL, "b", FULL, "c", FREE, "listener", FREE)))
                .contains(FULL);
        assertThat(MemberDisks.deciding(VOTERS, Map.of("a", FULL, "b", FREE))).contains(FULL);
        assertThat(MemberDisks.deciding(VOTERS, Map.of())).isEmpty();
    }
}
