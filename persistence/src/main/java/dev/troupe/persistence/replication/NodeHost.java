package dev.troupe.persistence.replication;

import dev.troupe.persistence.encryption.RowCipher;
import dev.troupe.persistence.journal.CommittedRow;
import dev.troupe.persistence.replication.raft.LogListener;
import dev.troupe.persistence.replication.raft.MemberLog;
import dev.troupe.persistence.replication.raft.RaftMember;
import dev.troupe.persistence.replication.raft.RaftOptions;
import dev.troupe.persistence.replication.state.GroupState;
import java.io.IOException;
import java.util.List;

/** The host of a member in a real node. */
record NodeHost(ReplicationSettings settings, JournalParts parts) implements MemberHost {
    @Override
    public MemberLog openLog(String id, GroupState state, LogListener listener) throws IOException {
        return new RaftMember(new RaftOptions(settings), id, state, listener);
    }

    @Override
    public RowCipher cipher() {
        return parts.cipher();
    }

    @Override
    public void committed(List<CommittedRow> rows) {
        parts.committed().accept(rows);
    }

    @Override
    public void keyChanged() {
        parts.secrets().keyChanged();
    }

    @Override
    public long encryptSecrets() {
        return parts.history().encryptOwnSecrets();
    }

    @Override
    public void forgotten(long revision) {
        parts.forgotten().decided(revision);
    }

    @Override
    public void compact(long revision) {
        parts.compaction().follow(revision);
    }

    @Override
    public long digest(long revision) {
        return parts.history().digest(revision);
    }

    @Override
    public void restart(String why) {
        parts.exit().restart(why);
    }

    @Override
    public void stop(String why) {
        parts.exit().stop(why);
    }

    @Override
    public void stopsAlready() {
        parts.exit().stopsAlready();
    }

    @Override
    public boolean isRestarting() {
        return parts.exit().isRestarting();
    }
}
