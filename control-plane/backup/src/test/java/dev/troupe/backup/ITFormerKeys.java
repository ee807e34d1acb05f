package dev.troupe.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.backup.store.Store;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.history.DatabaseBackupSource;
import dev.troupe.persistence.journal.RollbackDetector;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.pki.CaFiles;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.volume.copy.VolumeBlocks;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.RecordedEvents;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The backups with a replaced key. The retention period is two days. */
class ITFormerKeys extends ShippedJournal {
    private static final Duration DAY = Duration.ofDays(1);

    private BackupSettings.Node node() {
        return new BackupSettings.Node("a", directory.resolve("data"), pki, pki.resolve("ca.key"));
    }

    private Spool spool() throws IOException {
        return new Spool(directory.resolve("spool"));
    }

    /** What a node does in each round. */
    private void backUp() throws IOException {
        BackupKey key = BackupKey.ofCluster(pki);
        ArchiveWriter writer = writer();
        writer.backUpIfDue(head);
        key.remember(pki);
        DatabaseBackupSource journal = new DatabaseBackupSource(() -> Snapshot.open(database, RowCipher.NONE));
        FormerKeys former = new FormerKeys(place, key, journal, spool(), node());
        former.claim(head);
        for (FormerKeys.Claim claim : former.expired(writer.keptFrom())) {
            former.delete(claim, writer.keptFrom());
        }
    }

    private void passDays(int days) throws Exception {
        for (int day = 0; day < days; day++) {
            clock.advance(DAY);
            write(1);
            backUp();
        }
    }

    private BackupKey use(BackupKey key) throws IOException {
        clock.advance(SHIP);
        DurableFiles.write(pki.resolve(CaFiles.BACKUP_KEY), DurableFiles.Access.PRIVATE, key.text());
        return key;
    }

    private BackupKey replaceKey() throws IOException {
        BackupKey key = use(BackupKey.random());
        backUp();
        return key;
    }

    private BackupKey firstKey() throws IOException {
        backUp();
        return BackupKey.ofCluster(pki);
    }

    private void assertOnly(BackupKey... keys) throws IOException {
        try (Store store = place.open()) {
            assertThat(store.list("", ""))
                    .containsExactlyInAnyOrderElementsOf(
                            List.of(keys).stream().map(BackupKey::cluster).toList());
        }
    }

    private void compact() throws Exception {
        execute("UPDATE troupe_history SET compacted = " + head);
    }

    @Test
    void expireAfterTheRetentionPeriodAlthoughTheHistoryIsCompacted() throws Exception {
        BackupKey neighbour = use(BackupKey.random());
        writer().ship(head);
        Files.delete(pki.resolve(CaFiles.BACKUP_KEY));
        BackupKey first = firstKey();
        BackupKey second = replaceKey();
        passDays(1);
        compact();
        assertOnly(neighbour, first, second);

        passDays(1);
        assertOnly(neighbour, second);
    }

    @Test
    void expireInABucket() throws Exception {
        try (S3Server server = new S3Server(directory)) {
            place = server.place("bucket");
            BackupKey first = firstKey();
            replaceKey();
            passDays(2);
            assertComplete();
            try (Store store = place.open()) {
                for (String kind : List.of(BackupFile.FULL, BackupFile.CLUSTER)) {
                    assertThat(store.list(first.cluster() + '/' + kind, "")).isEmpty();
                }
            }
        }
    }

    @Test
    void expireOnTheNodeAlthoughItsLastBackupIsOlderThanTheHistory() throws Exception {
        place = BackupTarget.of(Files.createDirectories(node().backups()));
        firstKey();
        write(1);
        compact();
        BackupKey second = replaceKey();
        passDays(2);
        assertOnly(second);
    }

    @Test
    void areDeletedByARunningNode() throws Exception {
        InMemoryCluster cluster = new InMemoryCluster(clock);
        for (int i = 0; i < head; i++) {
            ObjectNode map = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
            map.putObject("metadata").put("namespace", "shop").put("name", "map-" + i);
            cluster.put(map);
        }
        place = BackupTarget.of(node().backups());
        Duration interval = Duration.ofMillis(100);
        CompletableFuture<Void> end = new CompletableFuture<>();
        BackupKey first = use(BackupKey.random());
        new Backups(
                        new BackupSettings(Optional.empty(), interval, interval, interval, true, node()),
                        new DatabaseBackupSource(() -> Snapshot.open(database, RowCipher.NONE)),
                        new Controller.Context(cluster, cluster, new RecordedEvents(), clock))
                .keepLocal(end);
        try {
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> assertOnly(first));
            BackupKey second = use(BackupKey.random());
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                clock.advance(interval);
                assertOnly(second);
            });
        } finally {
            end.complete(null);
        }
    }

    @Test
    void expireIfTheKeyIsReplacedTwiceAndTheClusterIsRestored() throws Exception {
        firstKey();
        write(1);
        replaceKey();
        compact();
        BackupKey third = replaceKey();
        head = RollbackDetector.ERA;
        passDays(3);
        assertOnly(third);
    }

    @Test
    void outliveAJumpOfTheClock() throws Exception {
        BackupKey first = firstKey();
        BackupKey second = replaceKey();
        clock.advance(Duration.ofDays(400));
        backUp();
        assertOnly(first, second);
    }

    @Test
    void stayWhileTheNewestBackupIsDamaged() throws Exception {
        BackupKey first = firstKey();
        BackupKey second = replaceKey();
        passDays(1);
        clock.advance(DAY);
        writer().backUpIfDue(head);
        Path newest = files.resolveSibling(second.cluster())
                .resolve(archive().fulls().getLast().path());
        Files.write(newest, new byte[] {1});

        assertThatThrownBy(this::backUp).hasMessageContaining("cannot decrypt");
        assertOnly(first, second);
        passDays(1);
        assertOnly(second);
    }

    @Test
    void ofTheOriginalOfACloneStay() throws Exception {
        BackupKey first = firstKey();
        execute("UPDATE event_journal SET writer = 'clone'");
        BackupKey second = replaceKey();
        passDays(1);
        compact();
        passDays(3);
        assertOnly(first, second);
    }

    @Test
    void ofTheOriginalOfARestoredCopyStay() throws Exception {
        BackupKey first = firstKey();
        head = RollbackDetector.ERA;
        write(1);
        BackupKey second = replaceKey();
        passDays(3);
        assertOnly(first, second);
    }

    @Test
    void stayIfAnotherClusterHasContinuedThem() throws Exception {
        BackupKey first = firstKey();
        BackupKey second = replaceKey();
        BackupFile ofRestored = new BackupFile(clock.instant(), 0, RollbackDetector.ERA + 1);
        Files.writeString(files.resolve(ofRestored.path()), "objects");
        passDays(4);
        assertOnly(first, second);
    }

    private static RandomBlocks content(long seed) {
        return new RandomBlocks(seed, 1L << 30, IntStream.of(0, 7));
    }

    private Instant backUpVolume(BackupKey key, String volume, long seed) throws IOException {
        clock.advance(SHIP);
        try (Archive archive = new Archive(place, key)) {
            VolumeRepository volumes = archive.volumes();
            if (!volumes.exists()) {
                volumes.create();
            }
            volumes.add(ITVolumeArchive.copy(volume, ""), content(seed), clock.instant(), spool().newFile());
        }
        return clock.instant();
    }

    @Test
    void leaveTheLastBackupOfEachVolumeAndTheImagesToTheNewKey() throws Exception {
        BackupKey first = firstKey();
        backUpVolume(first, "live", 1);
        archive().add(spool(), "images/layer.age", new ByteArrayInputStream(new byte[] {7}));
        BackupKey second = replaceKey();
        Instant live = backUpVolume(second, "live", 2);
        passDays(1);
        Instant late = backUpVolume(first, "deleted", 3);
        assertThatThrownBy(() -> passDays(1)).hasMessageContaining("every control node has the new key");
        assertOnly(first, second);

        passDays(1);
        assertOnly(second);
        List<VolumeBackup> backups = archive().volumes().list();
        assertThat(backups)
                .extracting(VolumeBackup::volume, VolumeBackup::claim, VolumeBackup::time)
                .containsExactly(tuple("live", "shop/db", live), tuple("deleted", "shop/db", late));
        try (VolumeBlocks blocks = archive().volumes().open(backups.getLast())) {
            byte[] block = new byte[VolumeBlocks.BLOCK_BYTES];
            blocks.get(7, block);
            assertThat(block).isEqualTo(content(3).block(7));
        }
        ByteArrayOutputStream layer = new ByteArrayOutputStream();
        archive().read("images/layer.age", layer);
        assertThat(layer.toByteArray()).containsExactly(7);
    }
}
