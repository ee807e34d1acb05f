package dev.troupe.persistence.support;

import dev.troupe.host.file.FileTrees;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.persistence.database.EmbeddedSettings;
import dev.troupe.testkit.ProgramCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** A real PostgreSQL, with fsync on, that the tests of one JVM share; each test has its own database in it. */
public final class TestDatabase {
    private static final AtomicInteger COUNT = new AtomicInteger();

    private TestDatabase() {}

    /** A new, empty database, and a role that only owns it, as on managed servers. */
    public static DatabaseAddress create() {
        return create(Holder.SERVER.address());
    }

    /** As {@link #create()}, with names sorted as in English and not by their characters' codes. */
    public static DatabaseAddress createEnglish() {
        return create(Holder.SERVER.address(), " TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'");
    }

    /** As {@link #create()}, on the test's own server. */
    public static DatabaseAddress create(DatabaseAddress server) {
        return create(server, "");
    }

    private static DatabaseAddress create(DatabaseAddress server, String options) {
        String name = "test_" + COUNT.incrementAndGet();
        try (Connection connection = connect(server);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE ROLE " + name + " LOGIN PASSWORD '" + name + "'");
            statement.execute("CREATE DATABASE " + name + " OWNER " + name + options);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return new DatabaseAddress(server.jdbcUrl().replaceAll("/[^/]*$", "/" + name), name, name);
    }

    /** The shared server. */
    public static EmbeddedPostgres server() {
        return Holder.SERVER;
    }

    public static Connection connect(DatabaseAddress address) throws SQLException {
        return DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
    }

    /** Settings for a test's own server. */
    public static EmbeddedSettings settings(Path directory) {
        return new EmbeddedSettings(directory, ProgramCache.postgres(), "nobody", 0, 24, 60, Duration.ofSeconds(60));
    }

    /** A directory that the server's user can access. */
    public static Path directory() {
        try {
            Path directory = Files.createTempDirectory("troupe-test");
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
            return directory;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void delete(Path directory) {
        try {
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Holder {
        static final EmbeddedPostgres SERVER = start();

        private static EmbeddedPostgres start() {
            Path directory = directory();
            try {
                EmbeddedPostgres server = EmbeddedPostgres.start(settings(directory));
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    try {
                        server.stop();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    } finally {
                        delete(directory);
                    }
                }));
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
