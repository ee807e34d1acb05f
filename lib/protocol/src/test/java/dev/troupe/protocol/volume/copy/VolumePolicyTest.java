package dev.troupe.protocol.volume.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumePolicyTest {
    private static VolumePolicy policy(String key, String ofClaim, String ofClass) {
        return new VolumePolicy(Map.of(key, ofClaim), Map.of(key, ofClass));
    }

    @Test
    void readsTheCommonSpellings() {
        assertThat(policy(VolumePolicy.MOVE_ON_DRAIN, "True", "false").movesOnDrain())
                .isTrue();
        assertThat(policy(VolumePolicy.STANDBY, "1m30.5s", "off").standby()).contains(Duration.ofSeconds(90));
        assertThat(policy(VolumePolicy.SNAPSHOTS, "every=1d, keep=7", "off").snapshots())
                .contains(new VolumePolicy.Schedule(Duration.ofDays(1), 7));
        assertThat(policy(VolumePolicy.SNAPSHOTS, "Off", "every=1d,keep=7").snapshots())
                .isEmpty();
    }

    @Test
    void aMistypedValueMovesNoDataAndEndsNoCopies() {
        assertThat(policy(VolumePolicy.MOVE_ON_DRAIN, "never", "true").movesOnDrain())
                .isFalse();
        assertThat(policy(VolumeHome.POOL, "ture", "true").wantsPool(false)).isTrue();
        assertThat(policy(VolumePolicy.BACKUP, "daily", "off").asksFor(VolumePolicy.BACKUP))
                .isTrue();
    }
}
