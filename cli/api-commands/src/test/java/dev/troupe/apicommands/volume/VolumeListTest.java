package dev.troupe.apicommands.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.VolumePlace;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeListTest {
    @ParameterizedTest
    @CsvSource({"file-system,250Mi", "none,?"})
    void aDirectoryDoesNotShowTheUsageOfItsDisk(String limit, String used) {
        JsonNode claim = Json.read("""
                {"metadata": {"namespace": "shop", "name": "data", "annotations": {"local.troupe.dev/size-limit": "%s"}}}""".formatted(limit));
        var list = new VolumeList(
                List.of(claim),
                Map.of(),
                Map.of(),
                Map.of("shop/data", 250L << 20),
                Optional.empty(),
                Optional.empty());
        assertThat(list.lines(Instant.EPOCH).get(1).split(" +", -1)[4]).isEqualTo(used);
    }

    @Test
    void showsWhereAVolumeLiesAndWhyItIsStillThere() {
        JsonNode claim = Json.read("""
                {"metadata": {"namespace": "shop", "name": "data"}, "spec": {"volumeName": "pv"}}""");
        var placed = new VolumeList.Placed(new VolumePlace(VolumePlace.Store.BTRFS, false, "no room"), false);
        List<String> lines = new VolumeList(
                        List.of(claim), Map.of(), Map.of("pv", placed), Map.of(), Optional.empty(), Optional.empty())
                .lines(Instant.EPOCH);
        assertThat(lines.get(1)).endsWith(" btrfs");
        assertThat(lines.get(2))
                .startsWith("shop/data: the volume still lies in the pool")
                .endsWith("has failed: no room");
    }

    @Test
    void theStatusNamesAFailedPool() {
        JsonNode nodes = Json.read("""
                {"items": [{"metadata": {"name": "n1"}}, {"metadata": {"name": "n2"}, "status": {
                  "declaredFeatures": ["TroupeClusterVersion7"],
                  "conditions": [{"type": "VolumePoolFailed", "status": "True", "message": "the pool is read-only"}]}}]}""");
        assertThat(CopyStatus.ofPools(nodes)).containsExactly("n2: the pool is read-only");
    }
}
