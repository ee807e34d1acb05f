package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A journal on a real server of an older major version, which still runs when the new program starts. */
class ITMajorUpgrade {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "web");
    private static final String CONTENT = """
            SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
            UNION ALL SELECT concat_ws(' ', table_name, column_name, data_type, is_nullable, column_default)
              FROM information_schema.columns WHERE table_schema = 'public'
            UNION ALL SELECT conname FROM pg_constraint WHERE oid >= 16384 AND contype <> 'n'
            UNION ALL SELECT tgname FROM pg_trigger WHERE NOT tgisinternal
            UNION ALL SELECT concat(proname, proconfig, prosrc) FROM pg_proc WHERE oid >= 16384
            UNION ALL SELECT e::text FROM event_journal e
            UNION ALL SELECT l::text FROM live_object l ORDER BY 1""";

    private final Path root = TestDatabase.directory();
    private final Path directory = root.resolve("database");
    private final Path data = directory.resolve("data");
    private final SystemUser user = new SystemUser("nobody");
    private final EmbeddedSettings settings =
            new EmbeddedSettings(directory, root.resolve("programs"), "nobody", 0, 24, 60, Duration.ofSeconds(60));

    @AfterEach
    void stop() throws IOException {
        EmbeddedPostgres.stopRunning(directory);
        TestDatabase.delete(root);
    }

    @Test
    void everythingIsKeptAlsoAfterAFailureAndACrash() throws IOException, SQLException {
        DatabaseAddress old = startOldServer();
        try (TestNode node = new TestNode(TestSystem.local(old))) {
            node.put(KEY, "one");
            node.put(KEY, "two");
        }
        List<String> before = query(old, CONTENT);
        Files.createDirectories(directory.resolve("migration/data/half"));

        try (EmbeddedPostgres server = EmbeddedPostgres.start(settings)) {
            assertThat(query(server.address(), "SHOW server_version").getFirst())
                    .startsWith(PostgresBinaries.MAJOR_VERSION + '.');
            assertThat(query(server.address(), CONTENT)).isEqualTo(before);
            try (TestNode node = new TestNode(TestSystem.local(server.address()))) {
                assertThat(node.put(KEY, "three").revision()).isEqualTo(3);
            }
            assertRefusesToLoseAView(server.address());
            server.stop();
        }

        // A crash between the two renames.
        Files.move(data, Files.createDirectories(directory.resolve("migration")).resolve("data"));
        Files.createDirectory(directory.resolve("data.old"));
        try (EmbeddedPostgres server = EmbeddedPostgres.start(settings)) {
            assertThat(query(server.address(), "SELECT count(*) FROM event_journal"))
                    .containsExactly("3");
        }
        assertThat(directory.resolve("data.old")).doesNotExist();
        assertThat(directory.resolve("migration")).doesNotExist();
    }

    private static void assertRefusesToLoseAView(DatabaseAddress address) throws SQLException {
        try (Connection connection = TestDatabase.connect(address);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE VIEW mine AS SELECT 1");
            assertThatThrownBy(() -> LogicalCopy.run(connection, connection)).hasMessageContaining("mine");
        }
    }

    private DatabaseAddress startOldServer() throws IOException {
        Path unpacked = settings.binaries().resolve("old");
        try (JarFile jar = new JarFile(Path.of("target", "oldest-postgres.jar").toFile());
                InputStream archive = jar.getInputStream(jar.getEntry(
                        PostgresBinaries.archive(System.getProperty("os.arch")).substring(1)))) {
            PostgresBinaries.extract(archive, unpacked);
        }
        user.own(Files.createDirectories(data));
        Path password = Files.writeString(root.resolve("password"), DataDirectory.password(directory));
        user.run(List.of(
                unpacked + "/bin/initdb",
                "-D",
                data.toString(),
                "-U",
                DataDirectory.ROLE,
                "--pwfile=" + password,
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C",
                "--no-sync"));
        String version = Files.readString(data.resolve("PG_VERSION")).strip();
        Path home = Files.move(unpacked, unpacked.resolveSibling("postgresql-" + version + ".0.0"));
        int port = FreePorts.next();
        user.run(List.of(
                home + "/bin/pg_ctl", "start", "-D", data.toString(), "-o", "-c unix_socket_directories= -p " + port));
        return EmbeddedPostgres.running(directory).orElseThrow();
    }

    private static List<String> query(DatabaseAddress address, String sql) throws SQLException {
        try (Connection connection = TestDatabase.connect(address)) {
            return LogicalCopy.texts(connection, sql);
        }
    }
}
