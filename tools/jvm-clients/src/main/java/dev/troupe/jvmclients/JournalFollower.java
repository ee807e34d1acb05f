package dev.troupe.jvmclients;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** Prints each change of a cluster. Arguments: JDBC URL, user, file with the password, revision after which to begin. */
public final class JournalFollower {
    private static final String SETTINGS = """
            pekko.actor.serializers.troupe = "dev.troupe.jvmclients.JournalFollower$EntryReader"
            jdbc-read-journal {
              refresh-interval = 200ms
              max-buffer-size = 50
              # Rows are committed in the order of their numbers, so no gap is worth waiting for.
              journal-sequence-retrieval { max-tries = 1, query-delay = 200ms }
              slick.profile = "slick.jdbc.PostgresProfile$"
              slick.db { numThreads = 2, maxConnections = 2, minConnections = 1 }
              # Troupe stores no tags. In this session, each entry has the tag "all".
              slick.db.connectionInitSql = "CREATE TEMP VIEW event_tag AS SELECT ordering AS event_id, 'all'::text AS tag FROM event_journal WHERE event_ser_id = 7401"
            }""";

    /** The change is C, U or D. Event and object are JSON, and empty for a Secret, whose rows are encrypted. */
    public record Entry(char change, String event, String object) {}

    public static final class EntryReader extends SerializerWithStringManifest {
        @Override
        public int identifier() {
            return 7401;
        }

        @Override
        public Entry fromBinary(byte[] row, String manifest) {
            if (!manifest.startsWith("1")) {
                return new Entry((char) row[0], "", "");
            }
            String[] lines = new String(row, StandardCharsets.UTF_8).split("\n", 3);
            return new Entry((char) row[0], lines[1], lines[2]);
        }

        @Override
        public String manifest(Object entry) {
            throw new UnsupportedOperationException("only Troupe writes");
        }

        @Override
        public byte[] toBinary(Object entry) {
            throw new UnsupportedOperationException("only Troupe writes");
        }
    }

    public static void main(String[] arguments) throws Exception {
        Config database = ConfigFactory.parseMap(Map.of(
                "url", arguments[0],
                "user", arguments[1],
                "password", Files.readString(Path.of(arguments[2])).strip()));
        ActorSystem system = ActorSystem.create(
                "follower",
                ConfigFactory.load(ConfigFactory.parseString(SETTINGS)
                        .withFallback(database.atPath("jdbc-read-journal.slick.db"))));

        PersistenceQuery.get(system)
                .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
                .eventsByTag("all", Offset.sequence(Long.parseLong(arguments[3])))
                .runForeach(
                        envelope -> {
                            Entry entry = (Entry) envelope.event();
                            long revision = ((Sequence) envelope.offset()).value();
                            System.out.println(revision + " " + entry.change() + " " + envelope.persistenceId() + " "
                                    + entry.object());
                        },
                        system)
                .whenComplete((done, failure) -> {
                    System.err.println("cannot read the journal: " + failure);
                    System.exit(1);
                });
    }
}
