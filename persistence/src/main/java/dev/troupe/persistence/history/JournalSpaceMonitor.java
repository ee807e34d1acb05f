package dev.troupe.persistence.history;

import static dev.troupe.protocol.history.SpaceReport.mebibytes;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.ResourceKey;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.DatabaseDisk;
import dev.troupe.persistence.journal.JournalReader;
import dev.troupe.persistence.journal.JournalWriter;
import dev.troupe.persistence.journal.Snapshot;
import dev.troupe.persistence.journal.WriteThrottle;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.history.ClusterHistory;
import dev.troupe.protocol.history.DroppedHistory;
import dev.troupe.protocol.history.JournalSpace;
import dev.troupe.protocol.history.SpaceReport;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.UnreadableObjects;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Monitors the journal's size and its disk, runs the {@link HistoryLimit}, and reports the free space to the {@link
 * WriteThrottle}.
 */
public final class JournalSpaceMonitor implements JournalSpace, AutoCloseable {
    private static final FailureLog FAILURES =
            new FailureLog(LoggerFactory.getLogger(JournalSpaceMonitor.class), "journal");
    private static final long LIMIT_SECONDS = 10;
    private static final int MAX_NAMED_OBJECTS = 20;

    private final Parts parts;
    private final HistoryLimit limit;
    private final WriteThrottle gate = new WriteThrottle(System::nanoTime);

    /** One thread for each job, because a checkpoint or a compaction must not delay the other jobs. */
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(
            3, Thread.ofPlatform().daemon().name("troupe-journal-room-", 0).factory());

    private volatile @Nullable Members members;

    /** What it works on. */
    public record Parts(
            Database database,
            JournalReader reader,
            JournalWriter writer,
            ClusterHistory history,
            DatabaseDisk disk,
            ChangeFeed feed) {}

    /** The disks of the members of a replicated journal. Calls do not block. */
    public interface Members {
        List<SpaceReport.Disk> all();

        /** The disk that decides on writes: the fullest one in the majority of voters with the most free space. */
        Optional<SpaceReport.Disk> deciding();
    }

    /** @param maxBytes the size limit of the history; 0 selects a fraction of the disk */
    public JournalSpaceMonitor(Parts parts, long maxBytes) {
        this.parts = parts;
        this.limit = new HistoryLimit(parts, maxBytes);
        updateGate();
        repeat("writes", 1, this::updateGate);
        repeat("the database's log", 1, () -> parts.disk().limitLog());
        repeat("the history", LIMIT_SECONDS, this::enforce);
        SpaceMetrics.started(this);
    }

    @FunctionalInterface
    private interface Job {
        void run() throws SQLException;
    }

    private void repeat(String subject, long seconds, Job job) {
        Runnable logged = () -> {
            try {
                job.run();
            } catch (SQLException | RuntimeException e) {
                if (!threads.isShutdown() && !parts.database().outage().lasts()) { // an outage is logged separately
                    FAILURES.warn("limit the size of", subject, e);
                }
            }
        };
        threads.scheduleWithFixedDelay(logged, seconds, seconds, TimeUnit.SECONDS);
    }

    /** Brings the history within its limit, and shrinks the journal's files. A timer runs it. Blocks. */
    public void enforce() throws SQLException {
        limit.run();
        updateGate();
    }

    private void updateGate() {
        Optional<SpaceReport.Disk> deciding =
                Optional.ofNullable(members).flatMap(Members::deciding).or(this::ownDisk);
        gate.update(deciding.orElse(null), limit.usage().historyBytes(), limit.bytes());
    }

    /** From now on, one full disk does not stop writes while a majority of the members has free space. */
    public void replicate(Members all) {
        members = all;
    }

    public WriteThrottle gate() {
        return gate;
    }

    /** Empty for an external database. */
    public Optional<SpaceReport.Disk> ownDisk() {
        return parts.disk().measure(gate.slowed(), unreadable());
    }

    private List<String> unreadable() {
        return parts.feed().unreadable().stream()
                .sorted()
                .limit(MAX_NAMED_OBJECTS)
                .map(ResourceKey::path)
                .toList();
    }

    /** The damage may be in the database of only one member, which then needs a new copy. */
    private List<String> unreadableWarnings(List<SpaceReport.Disk> disks) {
        Map<String, List<String>> nodesByPath = new TreeMap<>();
        unreadable().forEach(path -> nodesByPath.put(path, new ArrayList<>()));
        for (SpaceReport.Disk disk : disks) {
            disk.unreadable()
                    .forEach(path -> nodesByPath
                            .computeIfAbsent(path, _ -> new ArrayList<>())
                            .add(disk.node()));
        }
        List<String> warnings = new ArrayList<>();
        nodesByPath.forEach((path, nodes) -> {
            String problem = UnreadableObjects.problem(ResourceKey.parse(path));
            boolean othersHaveIt = !nodes.isEmpty() && nodes.size() < disks.size();
            warnings.add(
                    othersHaveIt
                            ? problem + ", but only the copy of " + String.join(" and ", nodes)
                                    + " is damaged, which troupe rejoin replaces"
                            : problem);
        });
        return warnings;
    }

    @Override
    public SpaceReport report() {
        HistoryLimit.Usage usage = limit.usage();
        Members others = members;
        List<SpaceReport.Disk> disks = others == null ? ownDisk().stream().toList() : others.all();
        List<String> warnings = new ArrayList<>();
        List<String> slowed = new ArrayList<>(gate.slowed());
        for (SpaceReport.Disk disk : disks) {
            if (disk.nearsReserve()) {
                warnings.add(disk.text() + ", below which only deletions are accepted");
            }
            slowed.addAll(disk.slowed());
        }
        if (!usage.writers().isEmpty() && (usage.historyBytes() > limit.bytes() / 2 || !warnings.isEmpty())) {
            SpaceReport.Writer noisiest = usage.writers().getFirst();
            warnings.add("the history has " + mebibytes(usage.historyBytes()) + " of its limit of "
                    + mebibytes(limit.bytes()) + "; the largest part, " + mebibytes(noisiest.bytes())
                    + ", are changes of " + noisiest.resource() + " by " + noisiest.user());
        }
        slowed.stream().distinct().forEach(writer -> warnings.add(writer + " writes too much and is slowed"));
        warnings.addAll(unreadableWarnings(disks));
        return new SpaceReport(
                usage.journalBytes(),
                usage.historyBytes(),
                limit.bytes(),
                usage.writers(),
                disks,
                usage.dropped(),
                warnings);
    }

    @Override
    public List<DroppedHistory> dropped() {
        return answer(limit::requests);
    }

    @Override
    public List<Gap> gaps(ResourceKey key) {
        List<DroppedHistory> requests = dropped().stream()
                .filter(request -> request.resource().equals(key.resource()))
                .toList();
        return requests.isEmpty()
                ? List.of()
                : answer(() -> {
                    try (Snapshot snapshot = parts.reader().snapshot()) {
                        return HistoryDropper.gaps(snapshot, key, requests);
                    }
                });
    }

    @Override
    public long drop(String user) {
        return answer(() -> limit.drop(user));
    }

    private static <T> T answer(Callable<T> work) {
        try {
            return work.call();
        } catch (ApiException e) {
            throw e;
        } catch (Exception e) {
            throw ApiException.unavailable("the journal is not available: " + Failures.text(e), 1);
        }
    }

    @Override
    public void close() {
        SpaceMetrics.closed(this);
        threads.shutdownNow();
    }
}
