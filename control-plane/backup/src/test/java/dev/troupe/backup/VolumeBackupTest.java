package dev.troupe.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeForm;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class VolumeBackupTest {
    /** The backups at 1 and 2 are of version 0.2.0, and the log's backups at 5 and 6 have failed. */
    private static final List<VolumeBackup> ALL = List.of(
            backup("data", 1, ""),
            backup("log", 2, ""),
            backup("data", 3, "u"),
            backup("log", 3, "u"),
            backup("data", 4, "u"),
            backup("log", 4, "u"),
            backup("data", 5, "u"),
            backup("data", 6, "u"));

    private static VolumeBackup backup(String volume, int second, String group) {
        return new VolumeBackup(
                volume + "-at-0" + second,
                Instant.ofEpochSecond(second),
                volume,
                "shop/db",
                VolumeForm.FILE_SYSTEM,
                1,
                group,
                group.isEmpty() ? 1 : 2,
                "f",
                true);
    }

    private static List<String> chosen(List<VolumeBackup> all, String data, String log) {
        List<VolumeCopy> group = List.of(ITVolumeArchive.copy("data", data), ITVolumeArchive.copy("log", log));
        return group.stream()
                .map(copy -> VolumeBackup.choose(all, group, copy)
                        .map(VolumeBackup::snapshot)
                        .orElse("none"))
                .toList();
    }

    @Test
    void theLatestIsTheNewestCompleteGroup() {
        assertThat(chosen(ALL, "latest", "latest")).containsExactly("data-at-04", "log-at-04");
        assertThat(chosen(ALL.subList(0, 3), "latest", "latest")).containsExactly("data-at-01", "log-at-02");
    }

    @Test
    void anIdSelectsTheInstantForAll() {
        assertThat(chosen(ALL, "latest", "log-at-03")).containsExactly("data-at-03", "log-at-03");
        assertThat(chosen(ALL, "log-at-03", "log-at-03")).containsExactly("data-at-03", "log-at-03");
        assertThat(chosen(ALL, "data-at-05", "latest")).containsExactly("data-at-05", "none");
        assertThat(chosen(ALL, "mistyped", "latest")).containsExactly("none", "none");
        assertThat(chosen(ALL.subList(0, 2), "data-at-01", "latest")).containsExactly("data-at-01", "log-at-02");
    }

    @Test
    void expiryKeepsACompleteGroup() {
        assertThat(VolumeBackup.expired(ALL, Instant.MAX))
                .extracting(VolumeBackup::snapshot)
                .containsExactly("data-at-01", "log-at-02", "data-at-03", "log-at-03", "data-at-05");
        List<VolumeBackup> parted = List.of(backup("data", 1, "u"), backup("log", 1, "u"), backup("data", 2, ""));
        assertThat(VolumeBackup.expired(parted, Instant.MAX)).isEmpty();
    }
}
