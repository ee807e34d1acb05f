package dev.troupe.persistence.history;

import com.typesafe.config.Config;
import dev.troupe.persistence.Persistence;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.jdbc.db.EagerSlickDatabase;
import org.apache.pekko.persistence.jdbc.db.SlickDatabase;
import org.apache.pekko.persistence.jdbc.db.SlickDatabaseProvider;
import scala.Option;
import scala.concurrent.duration.Duration;
import slick.jdbc.JdbcBackend$;
import slick.jdbc.PostgresProfile$;
import slick.util.AsyncExecutor;

/** Gives Pekko Persistence JDBC the node's connections, which follow the database's address and verify its server. */
public final class ReadJournalDatabase implements SlickDatabaseProvider {
    /** The pool also serves the change feed, so history gets one connection at a time. */
    private static final int CONNECTIONS = 1;

    private static final int QUEUED_QUERIES = 100;

    private final ActorSystem system;

    /** Pekko calls this. */
    public ReadJournalDatabase(ActorSystem system) {
        this.system = system;
    }

    @Override
    public SlickDatabase database(Config config) {
        AsyncExecutor executor = AsyncExecutor.apply(
                "troupe-history",
                CONNECTIONS,
                CONNECTIONS,
                QUEUED_QUERIES,
                CONNECTIONS,
                Duration.create(1, TimeUnit.MINUTES),
                false);
        system.registerOnTermination(executor::close);
        return new EagerSlickDatabase(
                JdbcBackend$.MODULE$
                        .Database()
                        .forDataSource(
                                Persistence.get(system).database().pool(), Option.apply(CONNECTIONS), executor, false),
                PostgresProfile$.MODULE$);
    }
}
