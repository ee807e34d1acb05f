package dev.troupe.persistence.replication;

import dev.troupe.api.Failures;
import dev.troupe.persistence.database.Database;
import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.journal.StartProgress;
import dev.troupe.persistence.replication.raft.MemberChannels;
import dev.troupe.persistence.replication.raft.RaftOptions;
import dev.troupe.persistence.replication.state.DatabaseCopy;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.protocol.log.FailureLog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gets a copy of another member's database, before this node loads its objects. It tries until it has one. */
final class CopyClient implements AutoCloseable {
    private static final Logger PROGRESS = LoggerFactory.getLogger(StartProgress.LOGGER);
    private static final FailureLog FAILURES = new FailureLog(LoggerFactory.getLogger(CopyClient.class), "replication");
    private static final Duration TIMEOUT = Duration.ofSeconds(25);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ReplicationSettings settings;
    private final Database database;
    private final List<String> addresses;
    private final MemberFiles files;
    private final MemberChannels channels;

    /** One try with one member. */
    @FunctionalInterface
    private interface Attempt {
        void run(String address) throws IOException, SQLException;
    }

    /** @param addresses of members */
    CopyClient(ReplicationSettings settings, Database database, List<String> addresses) throws IOException {
        this.settings = settings;
        this.database = database;
        this.addresses = addresses;
        this.files = new MemberFiles(settings);
        this.channels = new MemberChannels(new RaftOptions(settings), _ -> {});
    }

    /** Joins as a new member, which replaces a former one with this node's name. */
    MemberFiles.MemberIdentity join() throws IOException, SQLException {
        LogCommand.Admit admit = new LogCommand.Admit(
                MemberFiles.MemberIdentity.newId(settings.name()), settings.name(), settings.address());
        persist(address -> {
            String group = channels.groupAt(address);
            ask(address, group, CopyService.ADMIT, admit);
            files.reset(); // not before: without a majority, troupe recover needs the log of a node that has moved
            copy(address, group, -1);
        });
        return new MemberFiles.MemberIdentity(position().state().group(), admit.id(), 1);
    }

    /** Replaces the database of a member whose log is too far behind. */
    void catchUp(GroupState state, long needed) throws IOException, SQLException {
        persist(address -> {
            byte[] roles =
                    copy(address, state.group(), Math.max(needed, position().index()));
            files.log(state).continueAfter(position(), roles);
        });
        files.caughtUp();
    }

    private LogPosition position() throws SQLException {
        return LogPosition.read(database).orElseThrow();
    }

    private void persist(Attempt attempt) throws SQLException, InterruptedIOException {
        PROGRESS.info("this node gets the journal from one of {}", addresses);
        for (int tries = 0; !Thread.currentThread().isInterrupted(); tries++) {
            String address = addresses.get(tries % addresses.size());
            try {
                attempt.run(address);
                return;
            } catch (IOException e) {
                FAILURES.warn("get the journal from", address, e);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        throw new InterruptedIOException("interrupted while it waited for the journal");
    }

    private byte[] copy(String address, String group, long least) throws IOException, SQLException {
        CopyService.Wanted wanted = new CopyService.Wanted(Migrations.stored(database.pool()), least);
        CopyService.Opened opened = ask(address, group, CopyService.OPEN, wanted);
        CopyService.Opened copy = new CopyService.Opened(opened.copy(), new byte[0]);
        try (StartProgress progress = StartProgress.of("copying the journal from " + address)) {
            assert progress != null;
            DatabaseCopy.store(database, () -> ask(address, group, CopyService.PAGE, copy));
        }
        return opened.roles();
    }

    private <Q, A> A ask(String address, String group, Topic<Q, A> topic, Q question) throws IOException {
        try {
            return Topic.decode(
                    channels.ask(address, group, topic.request("", question), TIMEOUT)
                            .join(),
                    topic.answer());
        } catch (CompletionException e) {
            throw new IOException(Failures.text(e), e);
        }
    }

    @Override
    public void close() {
        channels.close();
    }
}
