package dev.troupe.persistence.replication;

import dev.troupe.persistence.replication.raft.LogListener;
import dev.troupe.persistence.replication.state.LogPosition;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The listener of a Raft server that applies its entries to nothing. */
record NoDatabase(LogPosition flushed) implements LogListener {
    @Override
    public void apply(long term, long index, InputStream entry) {}

    @Override
    public void reached(long index) {}

    @Override
    public CompletionStage<byte[]> answer(byte[] question) {
        return CompletableFuture.completedFuture(question);
    }

    @Override
    public void leaderChanged() {}

    @Override
    public void fellBehind(long first) {}

    @Override
    public void failed(String what, Throwable cause) {}
}
