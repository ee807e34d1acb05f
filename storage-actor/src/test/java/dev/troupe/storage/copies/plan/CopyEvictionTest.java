package dev.troupe.storage.copies.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.storage.copies.plan.CopyEviction.Saving;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyEvictionTest {
    /** A scheduled snapshot, whose name is that of its volume and the day. */
    static VolumeCopy snapshot(String volume, int day) {
        return new VolumeCopy(Json.read("""
            {"metadata": {"name": "%1$s%2$d"}, "spec": {"volumeName": "%1$s", "claim": "shop/%1$s", "expendable": true},
             "status": {"phase": "Ready", "contentTime": "2026-01-0%2$dT00:00:00Z"}}""".formatted(volume, day)));
    }

    private static Saving saving(String volume, int day, long bytes) {
        return new Saving(List.of(snapshot(volume, day)), bytes);
    }

    @Test
    void eachVolumeKeepsItsNewestSnapshot() {
        List<VolumeCopy> copies = List.of(snapshot("a", 4), snapshot("a", 3), snapshot("a", 2), snapshot("b", 1));
        assertThat(CopyEviction.expendableSnapshots(copies))
                .map(group -> group.getFirst().name())
                .containsExactly("a2", "a3");
    }

    @Test
    void theClaimThatTakesMostPaysFirstAndNothingGoesInVain() {
        List<Saving> oldestFirst = List.of(
                saving("idle", 1, 0),
                saving("small", 1, 10),
                saving("large", 2, 0),
                saving("large", 3, 500),
                saving("large", 4, 0));
        assertThat(CopyEviction.order(oldestFirst))
                .map(saving -> saving.group().getFirst().name())
                .containsExactly("large2", "large3", "small1");
    }
}
