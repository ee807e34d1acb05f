package dev.troupe.persistence.replication.raft;

import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/**
 * The gRPC transport of Ratis, with a leader that sends a heartbeat only when one is due, or to tell of a commit that no entry
 * has carried.
 *
 * <p>While entries are under way, Ratis follows each reply with another heartbeat. These confirm no commit, and they take all the
 * processor time of a follower that is slow already, so that it may never catch up.
 */
public final class QuietGrpc implements RpcType {
    /** For how long a commit waits for the next entry. The leader answers its clients meanwhile. */
    private static final long LINGER_MILLIS = 3;

    /** Ratis creates the transport from this name. */
    @Override
    public String name() {
        return QuietGrpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new Appender(server, state, follower);
            }
        };
    }

    private static final class Appender extends GrpcLogAppender {
        private final AwaitForSignal signal = new KeptSignal();
        private long toldCommit = -1;
        private OptionalLong tellAt = OptionalLong.empty();

        Appender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        @Override
        public AwaitForSignal getEventAwaitForSignal() {
            return signal;
        }

        @Override
        public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
                throws RaftLogIOException {
            boolean early = heartbeat && hasPendingDataRequests() && getHeartbeatWaitTimeMs() > 0;
            AppendEntriesRequestProto request = early ? null : super.newAppendEntriesRequest(callId, heartbeat);
            if (request == null && hasNews() && tellAt.isPresent() && System.nanoTime() - tellAt.getAsLong() >= 0) {
                request = super.newAppendEntriesRequest(callId, true);
            }
            if (request != null) {
                toldCommit = Math.max(toldCommit, request.getLeaderCommit());
                tellAt = OptionalLong.empty();
            }
            return request;
        }

        @Override
        public long getWaitTimeMs() {
            if (!hasNews()) {
                return super.getWaitTimeMs();
            }
            tellAt = OptionalLong.of(tellAt.orElse(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LINGER_MILLIS)));
            return Math.min(LINGER_MILLIS, super.getWaitTimeMs());
        }

        /** Whether the follower has stored an entry whose commit it was not told. */
        private boolean hasNews() {
            return !hasPendingDataRequests()
                    && !hasAppendEntries()
                    && Math.max(toldCommit, getFollower().getCommitIndex())
                            < Math.min(
                                    getRaftLog().getLastCommittedIndex(),
                                    getFollower().getMatchIndex());
        }
    }

    /** Ratis loses a signal that comes just before the wait. The follower would then get nothing until a heartbeat is due. */
    static final class KeptSignal extends AwaitForSignal {
        private final Semaphore signals = new Semaphore(0);

        KeptSignal() {
            super("appender");
        }

        @Override
        public void signal() {
            signals.release();
        }

        @Override
        public void await() throws InterruptedException {
            signals.acquire();
            signals.drainPermits();
        }

        @Override
        public boolean await(long time, TimeUnit unit) throws InterruptedException {
            boolean came = signals.tryAcquire(time, unit);
            return signals.drainPermits() > 0 || came;
        }
    }
}
