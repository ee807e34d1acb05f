package dev.troupe.storage.copies.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyAgendaTest {
    private static final Instant NOW = Instant.EPOCH;
    private final CopyAgenda agenda = new CopyAgenda();

    private static List<VolumeCopy> copies(String phase) {
        ObjectNode copy =
                VolumeCopy.draft("a", VolumeCopy.Purpose.SNAPSHOT, "n1", "data", "shop/data", VolumeForm.BLOCK);
        copy.putObject("status").put("phase", phase);
        return List.of(new VolumeCopy(copy));
    }

    @Test
    void repeatsAFinishedOrderOnlyIfItsStatusChanges() {
        agenda.succeeded(agenda.begin(copies("Ready"), NOW).getFirst(), Instant.MAX);
        assertThat(agenda.begin(copies("Ready"), NOW)).isEmpty();
        assertThat(agenda.begin(copies("Copying"), NOW.plusSeconds(60))).isEmpty();
        assertThat(agenda.begin(copies("Copying"), NOW.plusSeconds(70))).hasSize(1);
    }

    @Test
    void aClockThatIsSetBackDelaysNothing() {
        agenda.failed(agenda.begin(copies("Copying"), NOW).getFirst(), NOW);
        assertThat(agenda.begin(copies("Copying"), NOW.minusSeconds(600))).hasSize(1);
    }

    @Test
    void repeatsAnOrderWhoseReportIsTakenBackUnseen() {
        agenda.succeeded(agenda.begin(copies("Copying"), NOW).getFirst(), Instant.MAX);
        assertThat(agenda.begin(copies("Copying"), NOW)).isEmpty();
        assertThat(agenda.begin(copies("Copying"), NOW.plusSeconds(10))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"spec, purpose", "spec, form", "spec, install", "status, phase"})
    void aCopyWithAnUnknownValueIsNeitherExecutedNorEvicted(String part, String field) {
        List<VolumeCopy> copies = copies("Ready");
        ObjectNode tree = (ObjectNode) copies.getFirst().tree();
        tree.withObject("/spec").put("expendable", true);
        List<VolumeCopy> withNewer = List.of(copies.getFirst(), CopyEvictionTest.snapshot("data", 2));
        assertThat(CopyEviction.expendableSnapshots(withNewer)).containsExactly(copies);

        tree.withObject("/" + part).put(field, "Later");
        assertThat(agenda.begin(copies, NOW)).isEmpty();
        assertThat(CopyEviction.expendableSnapshots(withNewer)).isEmpty();
        assertThat(copies.getFirst().unknownValue())
                .hasValue("this version of Troupe does not know the value \"Later\" of " + part + "." + field);
    }

    @Test
    void absentValuesKeepTheirMeaning() {
        VolumeCopy copy = new VolumeCopy(Json.read("{\"metadata\": {\"name\": \"a\"}, \"spec\": {}}"));
        assertThat(copy.purpose()).isEqualTo(VolumeCopy.Purpose.SNAPSHOT);
        assertThat(copy.form()).isEqualTo(VolumeForm.FILE_SYSTEM);
        assertThat(copy.install()).isEqualTo(VolumeCopy.Install.NOT_YET);
        assertThat(copy.phase()).isEqualTo(VolumeCopy.Phase.PENDING);
        assertThat(agenda.begin(List.of(copy), NOW)).hasSize(1);
    }
}
