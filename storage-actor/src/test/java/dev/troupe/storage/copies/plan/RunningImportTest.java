package dev.troupe.storage.copies.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.testkit.Builders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunningImportTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "true,  troupe-import, data,  Running, 1,  true",
        "false, troupe-import, data,  Running, 1,  false",
        "true,  troupe-export, data,  Running, 1,  false",
        "true,  troupe-import, other, Running, 1,  false",
        "true,  troupe-import, data,  Failed,  1,  false",
        "true,  troupe-import, data,  Running, 24, false"
    })
    void delaysScheduledCopiesOfItsClaimForAtMostADay(
            boolean isScheduled, String container, String claim, String phase, int hours, boolean delays) {
        ObjectNode copy =
                VolumeCopy.draft("copy", VolumeCopy.Purpose.SNAPSHOT, "n1", "pv", "shop/data", VolumeForm.FILE_SYSTEM);
        copy.withObject("/spec").put("expendable", isScheduled);
        StoredObject pod = Builders.pod("shop", "import")
                .with(tree -> {
                    tree.withObject("/metadata").put("creationTimestamp", START.toString());
                    tree.withObject("/status").put("phase", phase);
                    ObjectNode spec = tree.withObject("/spec");
                    spec.putArray("containers").addObject().put("name", container);
                    spec.putArray("volumes")
                            .addObject()
                            .putObject("persistentVolumeClaim")
                            .put("claimName", claim);
                })
                .stored();
        assertThat(RunningImport.delays(new VolumeCopy(copy), List.of(pod), START.plus(Duration.ofHours(hours))))
                .isEqualTo(delays);
    }
}
