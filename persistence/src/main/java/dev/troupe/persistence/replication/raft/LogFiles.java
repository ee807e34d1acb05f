package dev.troupe.persistence.replication.raft;

import dev.troupe.host.file.DurableFiles;
import dev.troupe.persistence.replication.state.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;

/** The files of a log. Except for {@link #roles}, its Raft server must not run. */
public final class LogFiles {
    private static final String ROLES = "raft-meta.conf";

    private final Path folder;

    /** @param directory contains the log */
    public LogFiles(Path directory, String group) {
        this.folder = directory.resolve(group).resolve("current");
    }

    /**
     * An entry of the log.
     *
     * @param command empty for Raft's own entries
     */
    public record Stored(long term, long index, byte[] command) {}

    /** Whether the log exists, with the member's term and vote. */
    public boolean exist() {
        return Files.exists(folder.resolve("raft-meta"));
    }

    /** Reads all entries in order, also those that are not known to be committed. */
    public void read(Consumer<Stored> each) throws IOException {
        for (LogSegmentPath segment : segments()) {
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    RaftOptions.ENTRY_BUFFER,
                    RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION,
                    null,
                    entry -> each.accept(stored(entry)));
        }
    }

    private static Stored stored(LogEntryProto entry) {
        return new Stored(
                entry.getTerm(),
                entry.getIndex(),
                entry.getStateMachineLogEntry().getLogData().toByteArray());
    }

    private List<LogSegmentPath> segments() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(LogSegmentPath::matchLogSegment)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                    .toList();
        }
    }

    /** The last committed roles, in Ratis' format. */
    public byte[] roles() throws IOException {
        return Files.readAllBytes(folder.resolve(ROLES));
    }

    /**
     * Fits the log to a copy of another member's database, as Raft does for a snapshot: unless the log contains the copy's
     * position, its entries are either in the copy or were never committed. The term and the vote stay.
     *
     * @param roles of that member
     */
    public void continueAfter(LogPosition copy, byte[] roles) throws IOException {
        boolean[] contained = {false};
        read(entry -> contained[0] |= entry.index() == copy.index() && entry.term() == copy.term());
        if (!contained[0]) {
            for (LogSegmentPath segment : segments().reversed()) {
                Files.delete(segment.getPath());
            }
        }
        // This also makes the deletions durable.
        DurableFiles.write(folder.resolve(ROLES), DurableFiles.Access.PRIVATE, roles);
    }
}
