package dev.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.protocol.journal.SchemaState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ITMigrations {

    @Test
    void severalNodesMayMigrateAtOnceAndAgain() throws Exception {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(5), 4);
                ExecutorService nodes = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int start = 0; start < 2; start++) {
                List<Future<?>> running = new ArrayList<>();
                for (int node = 0; node < 3; node++) {
                    running.add(nodes.submit(() -> {
                        database.migrate(Duration.ofSeconds(20));
                        return null;
                    }));
                }
                for (Future<?> migration : running) {
                    migration.get();
                }
            }
        }
        assertThat(applied(address))
                .containsExactlyElementsOf(IntStream.rangeClosed(1, Migrations.NEWEST)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    @Test
    void tellsWhatAnUpgradeWouldMigrate() throws Exception {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(5), 2)) {
            assertThat(StoredSchema.read(database).stored()).isZero();
            assertThat(StoredSchema.read(database).pending())
                    .startsWith("1 journal")
                    .hasSize(Migrations.NEWEST);
            assertThat(texts(address, "SELECT to_regclass('troupe_schema_history')::text"))
                    .containsExactly((String) null);
            database.migrate(Duration.ofSeconds(20));
            int newest = Migrations.NEWEST;
            assertThat(StoredSchema.read(database))
                    .isEqualTo(new SchemaState(newest, newest, 0, Migrations.OLDEST_BESIDE, List.of()));
        }
    }

    @Test
    void olderVersionsStartUntilTheUpgradeIsFinished() throws Exception {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(5), 2)) {
            database.migrate(Duration.ofSeconds(20));
            Migrations.finish(database.source());
            Migrations.finish(database.source());
            assertThat(StoredSchema.read(database).finished()).isEqualTo(Migrations.NEWEST);
            database.migrate(Duration.ofSeconds(20));
            int next = Migrations.NEWEST + 1;
            texts(address, "INSERT INTO finished_upgrade VALUES (" + next + ") RETURNING ''");
            assertThatThrownBy(() -> database.migrate(Duration.ofSeconds(20)))
                    .hasMessage("the upgrade of this cluster to a newer version of Troupe is finished (schema " + next
                            + ", this version knows " + Migrations.NEWEST + "): install the newer version again");
        }
    }

    @Test
    void theNewestFileIsTheOneTheShortCutLooksFor() throws IOException {
        String files;
        try (InputStream listing =
                Objects.requireNonNull(Migrations.class.getResourceAsStream("/dev/troupe/persistence/migrations"))) {
            files = new String(listing.readAllBytes(), StandardCharsets.UTF_8);
        }
        int newest = Pattern.compile("V(\\d+)__")
                .matcher(files)
                .results()
                .mapToInt(file -> Integer.parseInt(file.group(1)))
                .max()
                .orElseThrow();
        assertThat(newest).isEqualTo(Migrations.NEWEST);
    }

    private static List<String> applied(DatabaseAddress address) throws SQLException {
        return texts(address, "SELECT version FROM troupe_schema_history WHERE success AND version IS NOT NULL");
    }

    private static List<String> texts(DatabaseAddress address, String query) throws SQLException {
        List<String> versions = new ArrayList<>();
        try (Connection connection = TestDatabase.connect(address);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(query)) {
            while (result.next()) {
                versions.add(result.getString(1));
            }
        }
        return versions;
    }
}
