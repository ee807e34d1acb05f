package dev.troupe.node.plan.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskReserveTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        '' | 17 | 12
        eviction-hard.nodefs.available = 30Gi | 32 | 32
        eviction-hard.imagefs.available = 25% | 27 | 12
        eviction-soft.nodefs.available = 25%, eviction-soft-grace-period.nodefs.available = 1m | 27 | 27
        eviction-soft.imagefs.available = 40Gi, eviction-soft-grace-period.imagefs.available = 1m | 42 | 12
        eviction-minimum-reclaim.nodefs.available = 10Gi | 22 | 22
        image-gc-high-threshold-percent = 80 | 22 | 12
        image-gc-high-threshold-percent = 0, image-gc-low-threshold-percent = 0 | 27 | 12
        image-gc-high-threshold-percent = 95, eviction-hard { nodefs.available = 5%, imagefs.available = 5% } | 7 | 7
        """)
    void liesAboveTheHighestThresholdOfTheDisk(String settings, long withImages, long withoutImages) {
        StorageSettings storage = StorageSettings.of(ConfigFactory.parseString(settings)
                .withFallback(ConfigFactory.load().getConfig("troupe.node")));
        assertThat(storage.reserveBytes(100L << 30, true)).isEqualTo(withImages << 30);
        assertThat(storage.reserveBytes(100L << 30, false)).isEqualTo(withoutImages << 30);
    }

    @Test
    void theCollectionOfImagesIsNoThresholdOfEviction() {
        StorageSettings storage = StorageSettings.of(ConfigFactory.parseString("image-gc-high-threshold-percent = 80")
                .withFallback(ConfigFactory.load().getConfig("troupe.node")));
        assertThat(storage.thresholdBytes(100L << 30, true)).isEqualTo(15L << 30);
        assertThat(storage.thresholdBytes(100L << 30, false)).isEqualTo(10L << 30);
    }
}
