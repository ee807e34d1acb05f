package dev.troupe.persistence.replication.raft;

import static dev.troupe.persistence.replication.raft.PlainRatis.NEVER;
import static dev.troupe.persistence.replication.raft.PlainRatis.listener;
import static dev.troupe.persistence.replication.raft.PlainRatis.send;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.apache.ratis.protocol.RaftClientRequest.readRequestType;
import static org.apache.ratis.protocol.RaftClientRequest.writeRequestType;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.ChecksumException;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Shows each behaviour of Ratis that Troupe works around. If a test fails after an update of Ratis, the workaround that
 * docs/reference/ratis.md names for it can go.
 */
@Isolated("members that starve elect each other in circles")
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class ITRatisFaults {
    private static final int SOON = 500;

    private final RaftPeer a = PlainRatis.peer("a");
    private final RaftPeer b = PlainRatis.peer("b");
    private final RaftPeer c = PlainRatis.peer("c");
    private final PlainRatis ratis;

    ITRatisFaults(@TempDir Path directory) {
        ratis = new PlainRatis(directory);
    }

    @AfterEach
    void stop() throws IOException {
        ratis.close();
    }

    @Test
    void readsWithoutAMajority() throws Exception {
        Division follower = ratis.start(NEVER, NEVER, b, a);
        Division leader = lead(20_000, a, b);
        assertThat(send(leader, readRequestType(), "confirmed").get().isSuccess())
                .isTrue();

        follower.getRaftServer().close();

        assertThat(send(leader, readRequestType(), "alone").get().isSuccess()).isTrue();
    }

    @Test
    void leadsWithoutAMajorityWhileItGetsCommands() throws Exception {
        int timeout = 3000;
        Division follower = ratis.start(NEVER, NEVER, b, a);
        Division leader = lead(timeout, a, b);
        follower.close();

        // It should notice the silence of one timeout at its next check, which is at most one timeout later.
        await().during(Duration.ofMillis(timeout * 5 / 2))
                .until(() -> !send(leader, writeRequestType(), "again").isDone()
                        && leader.getInfo().isLeader());

        await("without commands it steps down").until(() -> !leader.getInfo().isLeader());
    }

    @Test
    void floodsAFollowerThatIsBehindWithHeartbeats() throws Exception {
        ratis.start(NEVER, NEVER, b, a);
        Division leader = lead(20_000, a, b);

        try (SlowFollower follower = new SlowFollower()) {
            await().until(() -> !send(leader, writeRequestType(), "waits").isDone() && follower.heartbeats.get() > 100);
        }
    }

    @Test
    void sendsNoEarlyHeartbeatWithTroupesTransport() throws Exception {
        ratis.use(new QuietGrpc());
        Division other = ratis.start(NEVER, NEVER, b, a);
        Division leader = lead(NEVER, a, b);
        await("the heartbeat that tells of the leader's first commit has arrived")
                .until(() -> other.getRaftLog().getLastCommittedIndex() >= 0);

        try (SlowFollower follower = new SlowFollower()) {
            List<CompletableFuture<RaftClientReply>> writes = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                writes.add(send(leader, writeRequestType(), "waits"));
            }
            await().until(() -> leader.getRaftLog().getFlushIndex() >= writes.size());
            follower.released.complete(null);

            for (CompletableFuture<RaftClientReply> write : writes) {
                assertThat(write.get().isSuccess()).isTrue();
            }
            assertThat(follower.heartbeats).hasValue(0);
        }
    }

    @Test
    void losesASignalThatComesBeforeTheWait() throws Exception {
        AwaitForSignal plain = new AwaitForSignal("plain");
        AwaitForSignal kept = new QuietGrpc.KeptSignal();
        Stream.of(plain, kept, kept).forEach(AwaitForSignal::signal);

        assertThat(plain.await(1, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(kept.await(1, TimeUnit.MILLISECONDS)).isTrue();
        assertThat(kept.await(1, TimeUnit.MILLISECONDS)).as("once for both").isFalse();
    }

    @Test
    void holdsTheLogsLockWhileItWaitsForAnEviction() throws Exception {
        Division server = lead(NEVER, a);
        CompletableFuture<Boolean> locked = EvictionProbe.lockedAtItsEnd(server);

        server.getRaftServer().close();

        assertThat(locked).isCompletedWithValue(true);
    }

    /** Counts its heartbeats while it does not store entries. */
    private static final class SlowFollower implements AutoCloseable {
        private static final String HOOK = "RaftServerImpl.appendEntries";

        final AtomicInteger heartbeats = new AtomicInteger();
        final CompletableFuture<Void> released = new CompletableFuture<>();

        SlowFollower() {
            CodeInjectionForTesting.put(HOOK, (_, _, arguments) -> {
                if (((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0) {
                    released.join();
                } else if (!released.isDone()) {
                    heartbeats.incrementAndGet();
                }
                return true;
            });
        }

        @Override
        public void close() {
            CodeInjectionForTesting.remove(HOOK);
            released.complete(null);
        }
    }

    @Test
    void skipsAnEntryThatFails() throws Exception {
        Division leader = lead(NEVER, a);

        assertThat(send(leader, writeRequestType(), PlainRatis.BAD).get().isSuccess())
                .isFalse();
        assertThat(send(leader, writeRequestType(), "next").get().isSuccess()).isTrue();
    }

    @Test
    void takesEntriesForAnotherMember() throws Exception {
        Division server = ratis.start(NEVER, NEVER, a, b, c);

        assertThat(append(server, b, entry(1, 0, voters(a, b, c)))).isEqualTo(AppendResult.SUCCESS);
    }

    @Test
    void aListenerRefusesItsVote() throws Exception {
        Division listener = ratis.start(NEVER, NEVER, listener(a), b, c);
        Division voter = ratis.start(NEVER, NEVER, b, listener(a), c);

        assertThat(voter.getRaftServer()
                        .requestVote(vote(c, b))
                        .getServerReply()
                        .getSuccess())
                .isTrue();
        assertThat(listener.getRaftServer()
                        .requestVote(vote(c, a))
                        .getServerReply()
                        .getSuccess())
                .isFalse();
    }

    @Test
    void aLeaderThatIsElectedDuringAPromotionFails() throws Exception {
        RaftConfigurationProto.Builder promotion = voters(a, b)
                .addOldPeers(a.getRaftPeerProto())
                .addOldListeners(listener(b).getRaftPeerProto());
        Division before = ratis.start(NEVER, NEVER, a, b);
        append(before, a, entry(1, 0, promotion));
        before.getRaftServer().close();
        ratis.start(NEVER, NEVER, b, a);

        Division candidate = ratis.start(SOON, SOON, a, b);

        await().until(new RoleCorrections(candidate, new AtomicLong())::hasFailedToLead);
    }

    @Test
    void forgetsTheRolesThatReplaceTheEndOfItsLog() throws Exception {
        Division server = ratis.start(NEVER, NEVER, a, c);
        append(server, a, entry(1, 0, voters(a, c)));
        append(server, a, entry(1, 1, voters(a, c)));

        append(server, a, entry(2, 1, voters(a, b, c)));

        assertThat(server.getRaftLog().get(1).getConfigurationEntry().getPeersCount())
                .isEqualTo(3);
        assertThat(server.getRaftConf().getCurrentPeers()).containsOnly(a, c);
    }

    @Test
    void keepsAConnectionThatIsSilent() throws Exception {
        try (ServerSocketChannel silent = ServerSocketChannel.open().bind(NetUtils.createSocketAddr(b.getAddress()))) {
            Division server = ratis.start(NEVER, NEVER, a, b);
            for (int attempt = 0; attempt < 2; attempt++) {
                assertThatThrownBy(() -> server.getRaftServer().getServerRpc().requestVote(vote(a, b)))
                        .hasStackTraceContaining("DEADLINE_EXCEEDED");
            }

            try (SocketChannel _ = silent.accept()) {
                silent.configureBlocking(false);
                assertThat(silent.accept()).as("a second connection").isNull();
            }
        }
    }

    @Test
    void purgesNothingOfTheOpenFile() throws Exception {
        Division leader = lead(NEVER, a);
        long index = send(leader, writeRequestType(), "secret").get().getLogIndex();

        leader.getRaftLog().purge(index).get();

        assertThat(openFile(leader)).content(ISO_8859_1).contains("secret");
    }

    @Test
    void doesNotStartWithATornLastEntry() throws Exception {
        Division leader = lead(NEVER, a);
        String sectors = "x".repeat(1024);
        send(leader, writeRequestType(), sectors).get();
        Path file = openFile(leader);
        String written = Files.readString(file, ISO_8859_1);
        leader.getRaftServer().close();

        Files.writeString(file, written.replace(sectors, "\0".repeat(1024)), ISO_8859_1);

        assertThatThrownBy(() -> ratis.start(NEVER, NEVER, a)).hasRootCauseInstanceOf(ChecksumException.class);
    }

    /** To reach these limits would take a minute, and a JVM that stands still. */
    @Test
    void hasItsLimitsForSilentLeadersAndPauses() {
        assertThat(RaftClientConfigKeys.Rpc.REQUEST_TIMEOUT_DEFAULT.toLong(TimeUnit.SECONDS))
                .isEqualTo(3);
        assertThat(RaftServerConfigKeys.CLOSE_THRESHOLD_DEFAULT.toLong(TimeUnit.SECONDS))
                .isEqualTo(60);
    }

    private Division lead(int timeout, RaftPeer... members) throws IOException {
        Division server = ratis.start(SOON, timeout, members);
        await("it leads").until(server.getInfo()::isLeaderReady);
        return server;
    }

    private static Path openFile(Division server) {
        return server.getRaftStorage().getStorageDir().getCurrentDir().toPath().resolve("log_inprogress_0");
    }

    private static RaftConfigurationProto.Builder voters(RaftPeer... voters) {
        return RaftConfigurationProto.newBuilder().addAllPeers(ProtoUtils.toRaftPeerProtos(List.of(voters)));
    }

    private static LogEntryProto entry(long term, long index, RaftConfigurationProto.Builder roles) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(roles)
                .build();
    }

    /** What the leader c would send. Earlier entries have the first term. */
    private AppendResult append(Division server, RaftPeer addressee, LogEntryProto entry) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(envelope(c, addressee))
                .setLeaderTerm(entry.getTerm())
                .setLeaderCommit(-1)
                .addEntries(entry);
        if (entry.getIndex() > 0) {
            request.setPreviousLog(TermIndex.valueOf(1, entry.getIndex() - 1).toProto());
        }
        return server.getRaftServer().appendEntries(request.build()).getResult();
    }

    /** The first question of a candidate whose log is longer. */
    private static RequestVoteRequestProto vote(RaftPeer candidate, RaftPeer asked) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(envelope(candidate, asked))
                .setPreVote(true)
                .setCandidateTerm(2)
                .setCandidateLastEntry(TermIndex.valueOf(1, 5).toProto())
                .build();
    }

    private static RaftRpcRequestProto envelope(RaftPeer from, RaftPeer to) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(from.getId().toByteString())
                .setReplyId(to.getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(PlainRatis.GROUP))
                .build();
    }
}
