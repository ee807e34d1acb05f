package dev.troupe.cli.command;

import dev.troupe.api.Failures;
import dev.troupe.cli.join.NodeSettings;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.PostgresBinaries;
import dev.troupe.persistence.database.UnsuitableServer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;

/** Checks whether a new cluster can use its database; changes nothing there. */
final class DatabaseCheck {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    private DatabaseCheck() {}

    /** @throws IOException if it cannot, with the reason; a database that only does not answer yet causes a warning */
    static void run(NodeSettings.Database database) throws IOException {
        if (database.url().equals("embedded")) {
            PostgresBinaries.requireArchive();
            return;
        }
        DatabaseAddress address = new DatabaseAddress(database.url(), database.user(), database.password());
        try {
            Database.check(address, CONNECT_TIMEOUT);
        } catch (UnsuitableServer e) {
            throw new IOException("--database " + address + " cannot be used: " + Failures.text(e), e);
        } catch (SQLException e) {
            System.err.println("warning: --database " + address + " does not answer yet: " + Failures.text(e));
        }
    }
}
