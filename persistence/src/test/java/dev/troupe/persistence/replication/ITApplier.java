package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.PendingRow;
import dev.troupe.persistence.replication.state.AppliedEntry;
import dev.troupe.persistence.replication.state.Applier;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.replication.state.LogEntry;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.LogRow;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.protocol.journal.JournalEntry;
import java.io.ByteArrayInputStream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Two databases apply the same log, with crashes and compactions at different times. */
class ITApplier {
    private static final String LAST_ROWS =
            "SELECT string_agg(persistence_id || ' ' || newest || ' ' || revision, ',' ORDER BY persistence_id)"
                    + " FROM (SELECT persistence_id, max(sequence_number) AS newest, max(ordering) AS revision FROM event_journal GROUP BY 1) last";

    private static final List<String> SENDERS = List.of("a", "b");

    private final long seed = Long.getLong("troupe.random.seed", 1);
    private final Random random = new Random(seed);
    private final Map<String, Long> stored = new HashMap<>();

    @Test
    void bothEndWithTheSameRowsAndTheSameResults() throws Exception {
        GroupState start = new GroupState(
                "group",
                1,
                0,
                0,
                0,
                0,
                SENDERS.stream().map(id -> GroupMember.admitted(id, id, id)).toList());
        List<Optional<Set<Integer>>> expected = new ArrayList<>();
        List<LogEntry> log = randomLog(expected);
        List<String> ends = new ArrayList<>();

        for (int member = 0; member < 2; member++) {
            DatabaseAddress address = TestDatabase.create();
            try (Database database = new Database(() -> address, Duration.ofSeconds(20), 1)) {
                database.migrate(Duration.ofSeconds(60));
                new LogPosition(0, -1, start).begin(database);
                assertThat(applyAll(database, log)).as("seed %d", seed).isEqualTo(expected);
                ends.add(LogPosition.read(database).orElseThrow() + execute(database, LAST_ROWS));
            }
        }

        assertThat(ends.get(0)).as("seed %d", seed).isEqualTo(ends.get(1));
        assertThat(expected).contains(Optional.empty(), Optional.of(Set.of()), Optional.of(Set.of(0)));
    }

    /** @param expected receives the refused jobs of each entry; empty for a repetition */
    private List<LogEntry> randomLog(List<Optional<Set<Integer>>> expected) {
        List<LogEntry> log = new ArrayList<>();
        for (int number = 1; number <= 300; number++) {
            List<List<LogRow>> jobs = new ArrayList<>();
            Set<Integer> refused = new HashSet<>();
            Set<String> stale = new HashSet<>();
            for (int job = 0; job <= random.nextInt(4); job++) {
                String name = "m" + random.nextInt(6);
                long next = stored.getOrDefault(name, 0L) + 1;
                long sequence = random.nextInt(4) == 0 ? 1 + random.nextLong(next + 1) : next;
                JournalEntry entry = Entries.creation(new ResourceKey("configmaps", "default", name), "v" + number);
                jobs.add(List.of(LogRow.of(PendingRow.of(entry, sequence, "test", ""), RowCipher.NONE)));
                if (sequence == next && !stale.contains(name)) {
                    stored.put(name, next);
                } else {
                    stale.add(name);
                    refused.add(job);
                }
            }
            log.add(new LogEntry(SENDERS.get(random.nextInt(2)), 1, number, new LogCommand.Append(jobs)));
            expected.add(Optional.of(refused));
            if (random.nextInt(5) == 0) {
                log.add(log.get(random.nextInt(log.size())));
                expected.add(Optional.empty());
            }
        }
        return log;
    }

    private List<Optional<Set<Integer>>> applyAll(Database database, List<LogEntry> log) throws Exception {
        Map<Integer, Optional<Set<Integer>>> results = new TreeMap<>();
        while (results.size() < log.size()) {
            try (Applier applier = new Applier(database)) {
                int end = Math.min(log.size(), results.size() + 1 + random.nextInt(40));
                for (int index = (int) applier.position().index() + 1; index < end; index++) {
                    LogEntry entry = LogEntry.decode(
                            new ByteArrayInputStream(log.get(index).encode()));
                    results.put(index, applier.apply(1, index, entry).map(AppliedEntry::refusedJobs));
                }
            }
            if (random.nextBoolean()) { // what compaction leaves
                execute(
                        database,
                        "WITH gone AS (DELETE FROM event_journal old WHERE EXISTS (SELECT FROM event_journal later"
                                + " WHERE later.persistence_id = old.persistence_id AND later.ordering > old.ordering)) SELECT ''");
            }
        }
        return List.copyOf(results.values());
    }

    private static String execute(Database database, String sql) throws SQLException {
        try (Connection connection = database.pooled();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }
}
