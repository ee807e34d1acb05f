package dev.troupe.persistence.replication.raft;

import dev.troupe.api.Failures;
import dev.troupe.persistence.replication.state.LogPosition;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.StateMachineException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/** Passes the events of Ratis to a {@link LogListener}. */
final class LogStateMachine extends BaseStateMachine {
    private final LogListener listener;
    private final LongConsumer truncated;

    /** @param truncated is told the index from which the log is being replaced */
    LogStateMachine(LogListener listener, LongConsumer truncated) {
        this.truncated = truncated;
        this.listener = listener;
        LogPosition start = listener.flushed();
        if (start.index() >= 0) {
            setLastAppliedTermIndex(TermIndex.valueOf(start.term(), start.index()));
        }
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        LogPosition flushed = listener.flushed();
        return flushed.index() < 0 ? null : new FileListSnapshotInfo(List.of(), flushed.term(), flushed.index());
    }

    /** Throws, because Ratis would only log a failed future, and go on with the next entry. */
    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        try {
            listener.apply(
                    entry.getTerm(),
                    entry.getIndex(),
                    entry.getStateMachineLogEntry().getLogData().newInput());
        } catch (IOException | SQLException | RuntimeException e) {
            listener.failed("cannot apply the log's entry " + entry.getIndex(), e);
            throw new IllegalStateException(e);
        }
        notifyTermIndexUpdated(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        updateLastAppliedTermIndex(term, index);
        listener.reached(index);
    }

    /** Any other exception would close the stream that all questions of the other member share. */
    @Override
    public CompletableFuture<Message> queryStale(Message question, long minIndex) {
        return listener.answer(question.getContent().toByteArray())
                .handle((answer, failure) -> {
                    if (failure != null) {
                        throw new CompletionException(new StateMachineException(Failures.text(failure)));
                    }
                    return Message.valueOf(UnsafeByteOperations.unsafeWrap(answer));
                })
                .toCompletableFuture();
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        truncated.accept(index);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        listener.leaderChanged();
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        listener.failed("cannot write the log", cause);
    }

    /** The copy is made at the node's next start, because its memory must be loaded again anyway. */
    @Override
    public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(RoleInfoProto leader, TermIndex first) {
        listener.fellBehind(first.getIndex());
        return new CompletableFuture<>();
    }
}
