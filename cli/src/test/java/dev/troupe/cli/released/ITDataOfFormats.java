package dev.troupe.cli.released;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.troupe.backup.Archive;
import dev.troupe.backup.BackupKey;
import dev.troupe.backup.Download;
import dev.troupe.backup.VolumeBackup;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.host.process.Subprocess;
import dev.troupe.persistence.Persistence;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.replication.ReplicationSettings;
import dev.troupe.persistence.replication.SurvivorRecovery;
import dev.troupe.protocol.history.ClusterHistory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The databases, Raft logs and backups of three control nodes open whole, from the third format on. */
class ITDataOfFormats {
    private final JournalDirectory directory = new JournalDirectory();
    private final Path cluster = directory.directory().resolve("cluster");

    private StoredData unpack(int format) throws IOException {
        StoredData data = new StoredData(format);
        data.unpack("cluster.tar.xz", Files.createDirectory(cluster));
        Files.copy(cluster.resolve("pki/ca.key"), directory.key());
        return data;
    }

    @AfterEach
    void delete() throws IOException {
        directory.close();
    }

    /** The first has founded the journal, and the other has copied it. */
    @ParameterizedTest
    @CsvSource({
        "3,node-1,632",
        "3,node-3,632",
        "4,node-1,670",
        "4,node-3,670",
        "5,node-1,921",
        "5,node-3,921",
        "6,node-1,953",
        "6,node-3,953",
        "7,node-1,999",
        "7,node-3,999"
    })
    void aMemberIsRecoveredFromItsDatabaseAndLog(int format, String node, long shipped) throws Exception {
        StoredData data = unpack(format);
        for (String name : List.of("data", "raft", "password")) {
            Files.move(
                    cluster.resolve(node).resolve("database").resolve(name),
                    directory.directory().resolve(name));
        }
        Subprocess.output(
                "chown", "-R", "nobody", directory.directory().resolve("data").toString());
        ReplicationSettings member = ReplicationSettings.from(ConfigFactory.parseMap(Map.of(
                        "troupe.machine.name",
                        node,
                        "troupe.machine.address",
                        "127.0.0.1",
                        "troupe.cluster.tls.directory",
                        cluster.resolve(node).resolve("pki").toString()))
                .withFallback(directory.config()));
        SurvivorRecovery.Recovered recovered = Restoration.within(directory.settings(), database -> {
            SurvivorRecovery recovery = new SurvivorRecovery(member, database);
            assertThat(recovery.damage()).isEmpty();
            return recovery.run(cluster.resolve("copies"));
        });
        assertThat(recovered.revision()).as("the last one that was shipped").isGreaterThanOrEqualTo(shipped);
        assertWhole(data);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void theBackupRestoresWhole(int format) throws Exception {
        StoredData data = unpack(format);
        data.restoreBackup(directory);
        assertWhole(data);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void thePlaceRestoresWhole(int format) throws Exception {
        StoredData data = unpack(format);
        BackupKey key = BackupKey.ofCluster(cluster.resolve("pki"));
        try (Archive archive = new Archive(BackupTarget.of(cluster.resolve("place")), key);
                Download download = new Download(archive, null)) {
            Download.Journal journal = download.journal(_ -> {});
            try (InputStream in = Files.newInputStream(journal.file())) {
                Restoration.run(directory.settings(), in, new Restoration.Options(journal.keys(), false, null));
            }
        }
        assertWhole(data);
    }

    @ParameterizedTest
    @CsvSource({
        "4,data,one order",
        "5,data,one order",
        "5,pooled,three orders",
        "5,second,five orders",
        "6,data,one order",
        "6,pooled,three orders",
        "7,data,one order",
        "7,pooled,three orders"
    })
    void thePlaceHasTheVolume(int format, String claim, String orders) throws IOException {
        unpack(format);
        Path file = directory.directory().resolve("volume");
        BackupKey key = BackupKey.ofCluster(cluster.resolve("pki"));
        try (Archive archive = new Archive(BackupTarget.of(cluster.resolve("place")), key)) {
            List<VolumeBackup> backups = archive.volumes().list().stream()
                    .filter(backup -> backup.claim().equals("default/" + claim))
                    .toList();
            assertThat(backups).hasSize(1);
            archive.volumes().read(backups.getFirst(), file);
        }
        assertThat(Subprocess.output("debugfs", "-R", "cat orders", file.toString()))
                .contains(orders);
    }

    private void assertWhole(StoredData data) throws Exception {
        directory.run("", system -> {
            ClusterHistory history = Persistence.get(system).history();
            data.assertShowsTheSame(history);
            List<Object> differences = new ArrayList<>();
            history.verify(differences::add);
            assertThat(differences).isEmpty();
        });
    }
}
