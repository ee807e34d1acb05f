package dev.troupe.nodeprocess;

import dev.troupe.api.Failures;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.DataDirectory;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.EmbeddedPostgres;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a node's embedded database and its schema in the background, which takes as long as the start of the actor system.
 * The node's persistence then adopts the server. Does nothing if the database exists or is external.
 */
final class NewDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(NewDatabase.class);

    private final PersistenceSettings settings;
    private final CompletableFuture<Void> created;

    /** Whether a server may run that nothing else would stop. */
    private boolean ownsServer;

    private NewDatabase(PersistenceSettings settings) {
        this.settings = settings;
        this.ownsServer = settings.isEmbedded() && DataDirectory.isMissing(settings.embedded());
        this.created = ownsServer
                ? CompletableFuture.runAsync(
                        this::create, Thread.ofPlatform().daemon().name("new-database")::start)
                : CompletableFuture.completedFuture(null);
    }

    static NewDatabase begin(PersistenceSettings settings) {
        return new NewDatabase(settings);
    }

    private void create() {
        try (EmbeddedPostgres server = EmbeddedPostgres.start(settings.embedded());
                Database database = new Database(server::address, settings.connectTimeout(), 1)) {
            database.starting(true);
            database.migrateEmbedded(settings.startTimeout());
        } catch (IOException | SQLException e) {
            throw new IllegalStateException("cannot create the database: " + Failures.text(e), e);
        }
    }

    /** Returns when the node's persistence can take the server over. Each step has a time limit of its own. */
    void await() {
        created.join();
        ownsServer = false;
    }

    /** For a start that has failed: leaves neither incomplete files nor a server. */
    void abandon() {
        if (!ownsServer) {
            return;
        }
        created.exceptionally(failure -> {
                    LOG.info("{}", Failures.text(failure));
                    return null;
                })
                .join();
        try {
            EmbeddedPostgres.stopRunning(settings.embedded().directory());
        } catch (IOException e) {
            LOG.warn("cannot stop the embedded database: {}", Failures.text(e));
        }
    }
}
