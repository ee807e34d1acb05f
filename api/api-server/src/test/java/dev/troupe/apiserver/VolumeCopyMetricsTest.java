package dev.troupe.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeCopyMetricsTest {
    private static void copy(ServerFixture server, String name, String spec, String status) {
        server.cluster.put(
                VolumeCopy.key(name),
                WrittenHistory.yaml(
                        "{spec: {claim: shop/data, nodeName: n2, %s}, status: {%s}}".formatted(spec, status)));
    }

    @Test
    void hasOneSeriesForEachClaimPurposeAndNode() throws Exception {
        try (ServerFixture server = new ServerFixture()) {
            assertThat(server.get("/metrics").body()).doesNotContain("troupe_volume_");
            copy(server, "a", "purpose: Standby, intervalSeconds: 10", "contentTime: '1970-01-01T00:01:00Z'");
            copy(server, "b", "purpose: Standby, intervalSeconds: 20", "");
            copy(server, "c", "purpose: Backup, intervalSeconds: 3600", "message: full");
            copy(server, "d", "purpose: Snapshot", "phase: Lost");
            copy(server, "e", "purpose: Snapshot, discard: true", "phase: Lost");

            assertThat(server.get("/metrics").body().replace("claim=\"shop/data\",node=\"n2\",purpose=", ""))
                    .contains(
                            "troupe_volume_copy_content_timestamp_seconds{\"Standby\"} 60",
                            "troupe_volume_copy_interval_seconds{\"Standby\"} 10",
                            "troupe_volume_copy_too_old{\"Standby\"} 1",
                            "troupe_volume_copy_too_old{\"Backup\"} 0",
                            "troupe_volume_copy_failing{\"Backup\"} 1",
                            "troupe_volume_lost_snapshots{\"Snapshot\"} 1");
        }
    }

    @ParameterizedTest
    @CsvSource({"True,1", "False,0"})
    void aPoolFailsWhileItsNodeSaysSo(String status, int value) throws Exception {
        try (ServerFixture server = new ServerFixture()) {
            server.cluster.put(
                    ResourceKey.clusterScoped(Resources.NODES, "n2"), WrittenHistory.yaml("""
                    {status: {conditions: [{type: VolumePoolFailed, status: '%s'}]}}""".formatted(status)));
            assertThat(server.get("/metrics").body()).contains("troupe_volume_pool_failed{node=\"n2\"} " + value);
        }
    }
}
