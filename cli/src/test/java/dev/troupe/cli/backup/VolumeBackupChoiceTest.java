package dev.troupe.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.backup.VolumeBackup;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeBackupChoiceTest {
    private static final VolumeBackup OLD = backup("pv-first");
    private static final VolumeBackup NEW = backup("pv-second");

    private static VolumeBackup backup(String volume) {
        return new VolumeBackup(volume, Instant.EPOCH, volume, "shop/db", VolumeForm.BLOCK, 1, "", 1, "f", true);
    }

    @Test
    void anImportDoesNotGuessAmongTheVolumesOfAClaim() {
        assertThat(VolumeImport.choose(List.of(OLD), "shop/db", "latest")).contains(OLD);
        assertThat(VolumeImport.choose(List.of(OLD), "shop/other", "latest")).isEmpty();
        assertThat(VolumeImport.choose(List.of(OLD, NEW), "shop/db", OLD.id())).contains(OLD);
        assertThatThrownBy(() -> VolumeImport.choose(List.of(OLD, NEW), "shop/db", "latest"))
                .hasMessageContainingAll("pv-first, then pv-second", "--backup ID");
    }

    @Test
    void aTrialNeedsABackupOfEachVolumeThatIsToHaveOne() {
        ObjectNode copy = VolumeCopy.draft("c", VolumeCopy.Purpose.BACKUP, "a", NEW.volume(), "shop/db", NEW.form());
        Json.child(copy, "spec").put("intervalSeconds", 60);
        List<StoredObject> restored = List.of(StoredObject.of(VolumeCopy.key("c"), copy));

        assertThat(BackupTrial.claimsWithoutBackup(restored, List.of(OLD))).containsExactly("shop/db");
        assertThat(BackupTrial.claimsWithoutBackup(restored, List.of(NEW))).isEmpty();
    }
}
