package dev.troupe.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class VolumeLocksTest {
    @Test
    void aLockEndsWithItsLastUser() {
        VolumeLocks locks = new VolumeLocks();
        try (var _ = locks.hold("data")) {
            locks.hold("data").close();
            assertThat(locks.isHeld("data")).isTrue();
        }
        assertThat(locks.isHeld("data")).isFalse();
    }
}
