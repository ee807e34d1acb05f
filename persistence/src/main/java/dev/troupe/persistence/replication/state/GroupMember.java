package dev.troupe.persistence.replication.state;

/**
 * A control node that keeps a copy of the journal.
 *
 * @param id the id of the member; it is new for each join, because a member that has lost its log must not vote again
 * @param name the name of its Node
 * @param address the {@code host:port} of its log
 * @param removed whether it must leave for good
 * @param incarnation the latest start of its JVM that has sent a command
 * @param number the number of the last command of that incarnation
 * @param uid the uid of that incarnation's actor system; 0 until it enters the gossip cluster
 * @param down whether that incarnation must end
 */
public record GroupMember(
        String id,
        String name,
        String address,
        boolean removed,
        long incarnation,
        long number,
        long uid,
        boolean down) {
    /** A member that has not started yet. */
    public static GroupMember admitted(String id, String name, String address) {
        return new GroupMember(id, name, address, false, 0, 0, 0, false);
    }

    /** Whether an entry of this member is neither a repetition nor of an incarnation that has ended. */
    boolean accepts(LogEntry entry) {
        return entry.incarnation() > incarnation
                || (entry.incarnation() == incarnation && entry.number() > number && !down);
    }

    GroupMember after(LogEntry entry) {
        long system = entry.incarnation() == incarnation ? uid : 0;
        return new GroupMember(id, name, address, removed, entry.incarnation(), entry.number(), system, false);
    }

    GroupMember entered(long system) {
        return new GroupMember(id, name, address, removed, incarnation, number, system, false);
    }

    GroupMember downed() {
        return new GroupMember(id, name, address, removed, incarnation, number, uid, true);
    }

    GroupMember dismissed() {
        return new GroupMember(id, name, address, true, incarnation, number, uid, down);
    }

    /** Whether its latest incarnation belongs to the gossip cluster, or is joining it. */
    public boolean gossips() {
        return uid != 0 && !down;
    }
}
