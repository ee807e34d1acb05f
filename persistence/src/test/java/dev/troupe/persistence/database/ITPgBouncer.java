package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.host.process.Subprocess;
import dev.troupe.persistence.membership.ClusterFoundingLock;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real PgBouncer, Debian's, between the nodes and the database. */
class ITPgBouncer {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final DatabaseAddress server = TestDatabase.create();
    private final Path directory = TestDatabase.directory();
    private final List<Process> bouncers = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process bouncer : bouncers) {
            bouncer.destroy();
            bouncer.waitFor();
        }
        TestDatabase.delete(directory);
    }

    private DatabaseAddress pool(String mode, int size, boolean inTurn) throws IOException {
        URI behind = URI.create(server.jdbcUrl().substring("jdbc:".length()));
        int port = FreePorts.next();
        Path users = Files.writeString(
                directory.resolve("users"), "\"%s\" \"%s\"\n".formatted(server.user(), server.password()));
        Path settings = Files.writeString(directory.resolve("settings"), """
                        [databases]
                        * = host=127.0.0.1 port=%d password=%s
                        [pgbouncer]
                        listen_addr = 127.0.0.1
                        listen_port = %d
                        unix_socket_dir =
                        auth_type = trust
                        auth_file = %s
                        pool_mode = %s
                        default_pool_size = %d
                        server_round_robin = %d
                        ignore_startup_parameters = extra_float_digits
                        """.formatted(
                        behind.getPort(), server.password(), port, users, mode, size, inTurn ? 1 : 0));
        bouncers.add(new ProcessBuilder("pgbouncer", "--quiet", "--user=nobody", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start());
        await().until(() -> listens(port));
        return new DatabaseAddress(
                "jdbc:postgresql://127.0.0.1:" + port + behind.getPath(), server.user(), server.password());
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "transaction, 1, false",
        "transaction, 2, true",
        "transaction, 20, false",
        "transaction, 20, true",
        "statement, 1, false",
        "statement, 20, true"
    })
    void aPoolThatSharesSessionsIsRefused(String mode, int size, boolean inTurn) throws IOException {
        DatabaseAddress pooled = pool(mode, size, inTurn);
        try (Database database = new Database(() -> pooled, TIMEOUT, 4)) {
            assertThatThrownBy(() -> database.migrate(TIMEOUT))
                    .isInstanceOf(UnsuitableServer.class)
                    .hasMessageContaining("connection pool")
                    .hasMessageContaining("pool_mode=session");
        }
    }

    @Test
    void aPoolOfWholeSessionsWillDo() throws IOException {
        DatabaseAddress pooled = pool("session", 20, false);
        try (Database database = new Database(() -> pooled, TIMEOUT, 4)) {
            assertThatCode(() -> database.migrate(TIMEOUT)).doesNotThrowAnyException();
        }
    }

    /** A suspended pool keeps the server's connections open and silent, as it does for a machine that has lost power. */
    @Test
    void theLockOfASilentMemberIsReleased() throws IOException, SQLException {
        DatabaseAddress pooled = pool("session", 20, false);
        String bouncer = Long.toString(bouncers.getFirst().pid());
        try (Database direct = new Database(() -> server, TIMEOUT, 2);
                Database database = new Database(() -> pooled, TIMEOUT, 2);
                ClusterFoundingLock silent = new ClusterFoundingLock(database, () -> {}, Duration.ofSeconds(4));
                ClusterFoundingLock next = new ClusterFoundingLock(direct, () -> {})) {
            direct.migrate(TIMEOUT);
            assertThat(silent.tryFound("silent")).isTrue();
            assertThat(next.tryFound("next")).isFalse();
            Subprocess.output("kill", "-STOP", bouncer);
            try {
                await().until(() -> next.tryFound("next"));
            } finally {
                Subprocess.output("kill", "-CONT", bouncer);
            }
        }
    }
}
