package dev.troupe.client.volume;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeListTest {
    @ParameterizedTest
    @CsvSource({"file-system,250Mi", "none,?"})
    void aDirectoryDoesNotShowTheUsageOfItsDisk(String limit, String used) {
        JsonNode claim = Json.read("""
                {"metadata": {"namespace": "shop", "name": "data", "annotations": {"local.troupe.dev/size-limit": "%s"}}}""".formatted(limit));
        var list = new VolumeList(
                List.of(claim), Map.of(), Map.of("shop/data", 250L << 20), Optional.empty(), Optional.empty());
        assertThat(list.lines(Instant.EPOCH).get(1).split(" +", -1)[4]).isEqualTo(used);
    }
}
