package dev.troupe.persistence.replication;

import dev.troupe.api.Failures;
import dev.troupe.persistence.database.JournalSize;
import dev.troupe.persistence.journal.StartProgress;
import dev.troupe.persistence.replication.raft.MemberLinks;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.persistence.replication.state.MemberDatabase;
import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets a copy of another member's database, before this node loads its objects. It tries until it has one. */
final class CopyClient implements AutoCloseable {
    private static final Logger PROGRESS = LoggerFactory.getLogger(StartProgress.LOGGER);
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(CopyClient.class), "replication");
    private static final Duration TIMEOUT = Duration.ofSeconds(25);
    private static final long ESTIMATE_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ReplicationSettings settings;
    private final MemberClock clock;
    private final MemberDatabase database;
    private final List<String> addresses;
    private final MemberFiles files;
    private final MemberLinks channels;
    private final Path disk;
    private final LogCommand.Admit admit;
    private boolean admitted;
    private int tries;

    /** The disk space that a copy needs, in bytes. */
    private long needed;

    /** The others may compact their journal meanwhile, so an estimate expires. */
    private long estimateExpires;

    /** One try with one member. */
    @FunctionalInterface
    private interface Attempt {
        MemberFiles.MemberIdentity run(String address) throws IOException, SQLException;
    }

    /** @param addresses of members */
    CopyClient(MemberMachine machine, List<String> addresses) throws IOException {
        this.settings = machine.settings();
        this.clock = machine.clock();
        this.estimateExpires = clock.nanoTime();
        this.database = machine.database();
        this.addresses = addresses;
        this.files = machine.files();
        this.disk = settings.directory().resolveSibling("");
        this.admit = new LogCommand.Admit(machine.newMemberId(), settings.name(), settings.address());
        this.channels = machine.links().open(_ -> {});
    }

    /** Joins as a new member, which replaces a former one with this node's name. */
    MemberFiles.MemberIdentity join() throws IOException, SQLException {
        return persist(address -> join(address, channels.groupAt(address)));
    }

    /** As {@link #join}, but only the same group, and only in the place of this node's former member. */
    MemberFiles.MemberIdentity rejoin(GroupState state) throws IOException, SQLException {
        return persist(address -> rejoin(address, state));
    }

    /**
     * Replaces the database of a member whose log is too far behind. If the disk cannot hold two databases, the node
     * joins again as a new member.
     *
     * @param first the oldest entry that the leader has
     */
    MemberFiles.MemberIdentity catchUp(GroupState state, MemberFiles.MemberIdentity last, long first)
            throws IOException, SQLException {
        return persist(address -> {
            boolean replaced = members(address, state.group()).stream()
                    .anyMatch(member -> member.address().equals(settings.address())
                            && !member.id().equals(last.id()));
            if (admitted || replaced || database.freeBytes() < needed(address, state.group())) {
                return rejoin(address, state);
            }
            // A leader that has just made a copy itself has nothing later than first - 1.
            // That is the second choice: other leaders may not know this entry's term any more.
            long least = tries < addresses.size() ? first : first - 1;
            byte[] roles =
                    copy(address, state.group(), Math.max(least, position().index()));
            files.log(state).continueAfter(position(), roles);
            files.caughtUp();
            files.write(last.next());
            return last.next();
        });
    }

    private List<GroupMember> members(String address, String group) throws IOException {
        return ask(address, group, MemberStatuses.TOPIC, new Topic.Nothing())
                .state()
                .wanted();
    }

    private MemberFiles.MemberIdentity rejoin(String address, GroupState state) throws IOException, SQLException {
        if (members(address, state.group()).stream()
                .filter(member -> member.name().equals(settings.name()))
                .noneMatch(member -> member.address().equals(settings.address())
                        || state.member(member.id()).isPresent())) {
            throw new IOException(Replication.removed(settings));
        }
        return join(address, state.group());
    }

    private MemberFiles.MemberIdentity join(String address, String group) throws IOException, SQLException {
        long free = database.freeBytes();
        boolean tight = free < needed(address, group);
        if (tight && free + database.takenBytes() < needed) {
            throw noRoom(free + database.takenBytes());
        }
        try {
            long seen = ask(address, group, MemberStatuses.TOPIC, new Topic.Nothing())
                    .applied();
            ask(
                    address,
                    group,
                    MemberAdmission.ADMIT,
                    new MemberAdmission.Request(admit.id(), admit.name(), admit.address(), seen));
        } catch (IOException e) {
            throw tight
                    ? new IOException(Failures.text(noRoom(free)) + ", or start a majority: " + Failures.text(e), e)
                    : e;
        }
        admitted = true;
        // Only now is it certain that a majority has all writes. Without one, troupe recover needs these data.
        files.reset();
        if (tight) {
            PROGRESS.warn("{} has no room for two databases, so this node deletes its own journal first", disk);
            files.others(addresses); // otherwise a crash would leave a node that starts a new cluster
            database.clearJournal();
        }
        copy(address, group, -1);
        return new MemberFiles.MemberIdentity(position().state().group(), admit.id(), 1);
    }

    private long needed(String address, String group) throws IOException, SQLException {
        if (clock.nanoTime() - estimateExpires >= 0) {
            long bytes =
                    ask(address, group, CopyService.SIZE, new Topic.Nothing()).bytes();
            needs(bytes + JournalSize.SPARE_BYTES);
        }
        return needed;
    }

    private void needs(long bytes) {
        needed = bytes;
        estimateExpires = clock.nanoTime() + ESTIMATE_NANOS;
    }

    private IOException noRoom(long room) {
        return new IOException("the copy needs about " + JournalSize.text(needed) + " in " + disk
                + ", which has room for " + JournalSize.text(room) + ". Make room");
    }

    private LogPosition position() throws SQLException {
        return database.position().orElseThrow();
    }

    private MemberFiles.MemberIdentity persist(Attempt attempt) throws SQLException, InterruptedIOException {
        PROGRESS.info("this node gets the journal from one of {}", addresses);
        for (; !Thread.currentThread().isInterrupted(); tries++) {
            String address = addresses.get(tries % addresses.size());
            try {
                return attempt.run(address);
            } catch (IOException e) {
                FAILURES.warn("get the journal from", address, e);
            }
            clock.park(PAUSE_NANOS);
        }
        throw new InterruptedIOException("interrupted while it waited for the journal");
    }

    private byte[] copy(String address, String group, long least) throws IOException, SQLException {
        CopyService.Wanted wanted = new CopyService.Wanted(database.schema(), least);
        CopyService.Opened opened = ask(address, group, CopyService.OPEN, wanted);
        CopyService.Opened copy = new CopyService.Opened(opened.copy(), new byte[0]);
        try (StartProgress progress = StartProgress.of("copying the journal from " + address)) {
            assert progress != null;
            long before = database.freeBytes();
            database.replace(() -> {
                if (database.freeBytes() < JournalSize.SPARE_BYTES / 2) {
                    needs(Math.max(needed, before + before / 4)); // the estimate was too low
                    throw noRoom(before);
                }
                return ask(address, group, CopyService.PAGE, copy);
            });
        }
        return opened.roles();
    }

    private <Q, A> A ask(String address, String group, Topic<Q, A> topic, Q question) throws IOException {
        try {
            CompletableFuture<byte[]> answer = channels.ask(address, group, topic.request("", question), TIMEOUT);
            clock.join(answer);
            return Topic.decode(answer.join(), topic.answer());
        } catch (CompletionException e) {
            throw new IOException(Failures.text(e), e);
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
