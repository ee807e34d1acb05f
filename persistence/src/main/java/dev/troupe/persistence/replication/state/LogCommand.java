package dev.troupe.persistence.replication.state;

import dev.troupe.protocol.node.ClusterFeature;
import java.util.List;

/**
 * A change that all members make in the same order. The simple names and the fields of these records are stored in the log, so
 * they must not change.
 */
public sealed interface LogCommand {
    /** What a member needs to read it. A member that meets an unknown command can never apply the log again. */
    default ClusterFeature feature() {
        return ClusterFeature.BASE;
    }

    /** Adds rows to the journal. Each job is stored or refused as a whole. */
    record Append(List<List<LogRow>> jobs) implements LogCommand {}

    /**
     * The sender is about to join the gossip cluster. Refused if that cluster has been replaced.
     *
     * @param uid the uid of the sender's actor system
     */
    record Enter(long epoch, long uid) implements LogCommand {}

    /**
     * The sender founds a gossip cluster, and all members of the last one are down. Refused if another has been faster.
     *
     * @param epoch the epoch of the last gossip cluster
     */
    record Found(long epoch, long uid) implements LogCommand {}

    /** The JVM with this actor system must end. Its later commands have no effect. */
    record Down(long uid) implements LogCommand {}

    /** Adds a member. It replaces a member with the same name or address. */
    record Admit(String id, String name, String address) implements LogCommand {}

    /** A member must leave for good. Refused for the last one. */
    record Remove(String id) implements LogCommand {}

    /** History before this revision may be deleted. Each member does that at its own pace. */
    record Compact(long revision) implements LogCommand {}

    /** Deletions up to this revision count as gone. Each member removes their rows at its own pace. */
    record Forget(long revision) implements LogCommand {}

    /** A new key for Secrets, encrypted as in the database. */
    record AddKey(String id, byte[] wrapped, long createdMillis) implements LogCommand {}

    /** Deletes the events of a persistent actor that is no object. */
    record DeleteEvents(String persistenceId, long to) implements LogCommand {}

    /** Versions of Troupe that do not know this schema must not start any more. */
    record FinishUpgrade(int schema) implements LogCommand {}

    /** Changes nothing. It fills the log's open file, because only closed files are purged. */
    record Fill(byte[] bytes) implements LogCommand {}
}
