package dev.troupe.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterVersionTest {
    /** The first three are what the first releases declare. */
    @ParameterizedTest
    @CsvSource({
        "control name-a, 3",
        "control restart-grace lease-batches, 3",
        "RestartAllContainersOnContainerExits, 3",
        "lease-batches TroupeClusterVersion12, 12",
        "TroupeClusterVersion99999999999, 3"
    })
    void readsWhatANodeDeclares(String names, int number) {
        assertThat(ClusterVersion.declaredBy(List.of(names.split(" "))).number())
                .isEqualTo(number);
    }

    @Test
    void thisVersionHasAllFeaturesAndSaysSoToOlderNodes() {
        assertThat(ClusterFeature.values()).allMatch(ClusterVersion.CURRENT::has);
        assertThat(List.of(ClusterVersion.NODE_FEATURES, ClusterVersion.MEMBER_ROLES))
                .map(ClusterVersion::declaredBy)
                .containsOnly(ClusterVersion.CURRENT);
        assertThat(ClusterVersion.NODE_FEATURES).isSorted().contains("RestartAllContainersOnContainerExits");
    }

    @ParameterizedTest
    @CsvSource({
        "0.1.0-SNAPSHOT, true",
        "0.4.12+1.gabc, true",
        "0.5.0, false",
        "0.10.0, false",
        "1.0.0, false",
        "main, false"
    })
    void comparesAVersionWithTheOldestRelease(String version, boolean isOlder) {
        assertThat(OldestRelease.isNewerThan(version)).isEqualTo(isOlder);
    }

    @Test
    void oneOlderNodeHoldsAFeatureBack() {
        ClusterVersion mixed = ClusterVersion.lowest(Stream.of(ClusterVersion.CURRENT, new ClusterVersion(7)));
        assertThat(mixed.has(ClusterFeature.BASE)).isTrue();
        assertThat(mixed.has(ClusterFeature.AFTER_0_5)).isFalse();
    }
}
