package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.membership.ClusterFoundingLock;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.persistence.support.TestSystem;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.testkit.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The oldest supported server, with a role that only owns its database. */
class ITOldestPostgres {
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "web");

    private final Path directory = TestDatabase.directory();
    private final SystemUser user = new SystemUser("nobody");
    private Process process;
    private DatabaseAddress server;

    @BeforeEach
    void start() throws IOException {
        Path home = directory.resolve("home");
        try (JarFile jar = new JarFile(Path.of("target", "oldest-postgres.jar").toFile());
                InputStream archive = jar.getInputStream(jar.getEntry(
                        PostgresBinaries.archive(System.getProperty("os.arch")).substring(1)))) {
            PostgresBinaries.extract(archive, home);
        }
        Path data = Files.createDirectory(directory.resolve("data"));
        user.own(data);
        String programs = home.resolve("bin") + "/";
        user.run(List.of(programs + "initdb", "--pgdata=" + data, "--username=postgres", "--auth=trust", "--no-sync"));
        int port = FreePorts.next();
        process = new ProcessBuilder(user.commandLine(List.of(
                        programs + "postgres",
                        "-D",
                        data.toString(),
                        "-p",
                        "" + port,
                        "-c",
                        "unix_socket_directories=")))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        server = new DatabaseAddress("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "postgres", "");
        await().ignoreExceptions().until(() -> {
            TestDatabase.connect(server).close();
            return true;
        });
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
        TestDatabase.delete(directory);
    }

    @Test
    void everythingThatIsDoneWithADatabaseWorks() throws IOException, SQLException {
        DatabaseAddress database = TestDatabase.create(server);
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        try (TestNode node = new TestNode(TestSystem.local(database));
                ClusterFoundingLock member = node.persistence().membership(() -> {})) {
            assertThat(member.tryFound("node")).isTrue();
            node.put(KEY, "one");
            node.put(KEY, "two");
            node.put(new ResourceKey("configmaps", "default", "gone"), "one");
            node.delete(new ResourceKey("configmaps", "default", "gone"));
            ClusterHistory history = node.persistence().history();
            history.backup(backup);
            assertThat(history.verify(difference -> {}).differences()).isZero();
            assertThat(history.compact(4).deleted()).isEqualTo(2);
        }
        try (TestNode again = new TestNode(TestSystem.local(database))) {
            assertThat(again.put(KEY, "three").revision()).isEqualTo(5);
        }
        DatabaseAddress other = TestDatabase.create(server);
        Restoration.run(
                PersistenceSettings.from(TestSystem.local(other)),
                new ByteArrayInputStream(backup.toByteArray()),
                new Restoration.Options(Map.of(), false, null));
        try (TestNode restored = new TestNode(TestSystem.local(other))) {
            assertThat(restored.feed().list(FeedFilter.of("configmaps")).objects())
                    .extracting(object ->
                            object.key() + " " + object.tree().at("/data/k").asText())
                    .containsExactly(KEY + " two");
        }
    }
}
