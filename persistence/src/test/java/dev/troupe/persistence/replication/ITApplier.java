package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.NameEnd;
import dev.troupe.persistence.journal.PendingRow;
import dev.troupe.persistence.replication.state.AppliedEntry;
import dev.troupe.persistence.replication.state.Applier;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.replication.state.LogEntry;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.LogRow;
import dev.troupe.persistence.replication.state.PostgresStore;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.TestDatabase;
import dev.troupe.protocol.journal.ChangeType;
import dev.troupe.protocol.journal.JournalEntry;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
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
import org.junit.jupiter.api.io.TempDir;

/** Two databases apply the same log, with crashes and compactions at different times. */
class ITApplier {
    private static final String LAST_ROWS =
            "SELECT string_agg(persistence_id || ' ' || newest || ' ' || revision, ',' ORDER BY persistence_id)"
                    + " FROM (SELECT persistence_id, max(sequence_number) AS newest, max(ordering) AS revision FROM event_journal GROUP BY 1) last";

    private static final String REMOVE_FORGOTTEN = """
            WITH gone AS (
              DELETE FROM event_journal old USING event_journal deletion, troupe_forgotten
               WHERE old.persistence_id = deletion.persistence_id AND old.ordering <= deletion.ordering
                 AND deletion.ordering <= revision AND substring(deletion.event_payload FROM 1 FOR 1) = 'D'::bytea)
            SELECT ''""";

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

    @Test
    void itsServerProcessHasThePriorityOfTheLogsThreads(@TempDir Path directory) throws Exception {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(20), 1);
                PostgresStore store = (PostgresStore) new NodeDatabase(database, directory).openStore()) {
            String[] stat = Files.readString(Path.of("/proc/" + store.serverProcess() + "/stat"))
                    .split(" ", -1);

            assertThat(stat[1]).isEqualTo("(postgres)");
            assertThat(stat[18]).as("its nice value").isEqualTo("-10");
        }
    }

    @Test
    void anAdmissionIsOnDiskAtOnce() throws Exception {
        DatabaseAddress address = TestDatabase.create();
        try (Database database = new Database(() -> address, Duration.ofSeconds(20), 1)) {
            database.migrate(Duration.ofSeconds(60));
            new LogPosition(0, -1, new GroupState("group", 1, 0, 0, 0, 0, List.of(GroupMember.admitted("a", "a", "a"))))
                    .begin(database);
            try (Applier applier = new Applier(new PostgresStore(database))) {
                applier.apply(1, 0, new LogEntry("a", 1, 1, new LogCommand.Admit("b", "b", "b")));

                assertThat(applier.flushed().state().member("b")).isPresent();
            }
        }
    }

    /** The trigger decides a batch without refusals, and {@link Applier} all others. One member removes forgotten rows at once. */
    @Test
    void forgottenNamesGiveTheSameResultsWithAndWithoutTheirRows() throws Exception {
        List<GroupMember> members = List.of(GroupMember.admitted("a", "a", "a"));
        DatabaseAddress first = TestDatabase.create();
        DatabaseAddress second = TestDatabase.create();
        try (Database keeping = new Database(() -> first, Duration.ofSeconds(20), 1);
                Database removing = new Database(() -> second, Duration.ofSeconds(20), 1)) {
            for (Database database : List.of(keeping, removing)) {
                database.migrate(Duration.ofSeconds(60));
                new LogPosition(0, -1, new GroupState("group", 1, 0, 0, 0, 0, members)).begin(database);
            }
            try (Applier one = new Applier(new PostgresStore(keeping));
                    Applier other = new Applier(new PostgresStore(removing))) {
                applyRandomLives(one, other, removing);
                assertThat(one.position()).isEqualTo(other.position());
            }
        }
    }

    private void applyRandomLives(Applier one, Applier other, Database removing) throws Exception {
        Map<String, NameEnd> ends = new HashMap<>();
        long forgotten = 0;
        for (int index = 0; index < 300; index++) {
            long head = one.position().state().head();
            LogCommand command = new LogCommand.Forget(head);
            Set<Integer> refused = new HashSet<>();
            if (index % 15 == 14) {
                forgotten = head;
            } else {
                List<List<LogRow>> jobs = new ArrayList<>();
                for (int job = 0, count = 1 + random.nextInt(2); job < count; job++) {
                    ResourceKey key = new ResourceKey("configmaps", "default", job + "m" + random.nextInt(3));
                    NameEnd end = ends.getOrDefault(key.name(), NameEnd.NONE);
                    ChangeType type = ChangeType.values()[random.nextInt(3)];
                    long number = random.nextBoolean() ? end.number() + 1 : head + 1;
                    JournalEntry entry = Entries.creation(key, "v");
                    entry = new JournalEntry(type, entry.event(), entry.object());
                    jobs.add(List.of(LogRow.of(PendingRow.of(entry, number, "test", ""), RowCipher.NONE)));
                    if (end.accepts(number, type == ChangeType.CREATED, forgotten)) {
                        ends.put(key.name(), new NameEnd(++head, number, type == ChangeType.DELETED));
                    } else {
                        refused.add(job);
                    }
                }
                command = new LogCommand.Append(jobs);
            }
            for (Applier applier : List.of(one, other)) {
                assertThat(applier.apply(1, index, new LogEntry("a", 1, index + 1, command))
                                .map(AppliedEntry::refusedJobs))
                        .as("seed %d, entry %d", seed, index)
                        .contains(refused);
            }
            execute(removing, REMOVE_FORGOTTEN);
        }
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
            try (Applier applier = new Applier(new PostgresStore(database))) {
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
