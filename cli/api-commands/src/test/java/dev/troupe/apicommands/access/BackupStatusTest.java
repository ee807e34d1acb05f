package dev.troupe.apicommands.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.protocol.history.BackupReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BackupStatusTest {
    private static final Instant NOW = Instant.parse("2026-11-25T15:00:00Z");

    private static List<String> lines(Map<String, BackupReport> reports) {
        return BackupStatus.lines(new TreeMap<>(reports), Map.of("a", "ready", "b", "not ready"), NOW);
    }

    @Test
    void showsAgesAndCausesButNoDeletedNode() {
        assertThat(lines(Map.of(
                        "changes", new BackupReport("a", "/mnt", "2026-11-25T14:50:00Z", "no space"),
                        "full", new BackupReport("a", "/mnt", "", "no space"),
                        "local.a", new BackupReport("a", "/var", "2026-11-25T12:00:00Z", ""),
                        "local.gone", new BackupReport("gone", "/var", "2026-11-25T12:00:00Z", ""))))
                .containsExactly(
                        "backups   failing: no space; last shipped 10 min ago",
                        "  there     last full backup never; failing: no space",
                        "  a         last full backup 3 h ago");
    }

    @Test
    void aWarningAboutThePlaceIsNoFailure() {
        assertThat(lines(Map.of(
                        "changes", new BackupReport("a", "s3://b/", "", ""),
                        "full", new BackupReport("a", "s3://b/", "2026-11-25T12:00:00Z", "", "it keeps versions"))))
                .containsExactly(
                        "backups   a ships all changes to s3://b/",
                        "  there     last full backup 3 h ago",
                        "  warning   it keeps versions");
    }

    @Test
    void aNodeThatIsAwayShipsNothing() {
        assertThat(lines(Map.of("changes", new BackupReport("b", "/mnt", "", ""))))
                .containsExactly("backups   failing: b is not ready, and no other node ships to /mnt");
    }
}
