package dev.troupe.persistence.replication;

import dev.troupe.host.process.VitalProcess;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.JournalSize;
import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.history.Restoration;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.replication.state.DatabaseCopy;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.MemberDatabase;
import dev.troupe.persistence.replication.state.MemberStore;
import dev.troupe.persistence.replication.state.PostgresStore;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The embedded PostgreSQL of a real node. */
record NodeDatabase(Database database, Path directory) implements MemberDatabase {
    @Override
    public Optional<LogPosition> position() throws SQLException {
        return LogPosition.read(database);
    }

    @Override
    public long head() throws SQLException {
        try (Connection connection = database.pooled()) {
            return JournalReader.head(connection);
        }
    }

    @Override
    public int schema() throws SQLException {
        return Migrations.stored(database.pool());
    }

    @Override
    public int finishedSchema() throws SQLException {
        return Migrations.finished(database.pool());
    }

    @Override
    public MemberStore openStore() throws SQLException {
        PostgresStore store = new PostgresStore(database);
        VitalProcess.prefer(store.serverProcess());
        return store;
    }

    @Override
    public Copy openCopy() throws SQLException {
        return new DatabaseCopy(database);
    }

    @Override
    public void replace(Pages pages) throws SQLException, IOException {
        DatabaseCopy.store(database, pages);
    }

    @Override
    public void beginAt(LogPosition position) throws SQLException {
        position.begin(database);
    }

    @Override
    public void clearPosition() throws SQLException {
        try (Connection connection = database.pooled()) {
            LogPosition.clear(connection);
        }
    }

    @Override
    public void endEra(long era) throws SQLException {
        Restoration.endEra(database, era);
    }

    @Override
    public void clearJournal() throws SQLException {
        DatabaseCopy.clear(database);
    }

    @Override
    public long neededBytes() throws SQLException {
        return JournalSize.needed(database);
    }

    @Override
    public long takenBytes() throws SQLException {
        return JournalSize.taken(database);
    }

    @Override
    public long freeBytes() throws IOException {
        return JournalSize.free(directory);
    }
}
