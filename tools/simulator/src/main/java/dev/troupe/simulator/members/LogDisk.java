package dev.troupe.simulator.members;

import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.state.LogPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files of a member's log. They outlast its JVM, as far as they are flushed. */
final class LogDisk {
    long term;

    @Nullable
    String votedFor;

    long flushed;

    /** The first one is purged or in the database; only its index, term and roles count. */
    private final List<Entry> entries = new ArrayList<>();

    /** The roles as of an entry, with the addresses of all who have one or are losing it. */
    record Config(long index, Roles roles, SortedMap<String, String> addresses) {
        static final Config UNKNOWN = new Config(-1, Roles.UNKNOWN, new TreeMap<>());
    }

    /**
     * @param command null for an entry of Raft itself
     * @param config the roles, if this entry names them
     */
    record Entry(
            long index,
            long term,
            byte @Nullable [] command,
            @Nullable Config config) {}

    /** Begins anew after the position of a database. */
    void continueAfter(LogPosition position, Config config) {
        entries.clear();
        entries.add(new Entry(position.index(), position.term(), null, config));
        flushed = position.index();
    }

    boolean exists() {
        return !entries.isEmpty();
    }

    long base() {
        return entries.getFirst().index();
    }

    Entry last() {
        return entries.getLast();
    }

    Entry get(long index) {
        return entries.get((int) (index - base()));
    }

    List<Entry> after(long index) {
        return List.copyOf(entries.subList((int) (index + 1 - base()), entries.size()));
    }

    /** Whether it has this entry, or has purged it. */
    boolean has(Entry entry) {
        return entry.index() <= base()
                || (entry.index() <= last().index() && get(entry.index()).term() == entry.term());
    }

    Config configAt(long index) {
        for (long at = Math.max(index, base()); ; at--) {
            Config config = get(at).config();
            if (config != null) {
                return config;
            }
        }
    }

    /** Replaces all entries from this one's index on. */
    void put(Entry entry) {
        keepUpTo(entry.index() - 1);
        entries.add(entry);
    }

    void keepUpTo(long index) {
        entries.subList((int) (index + 1 - base()), entries.size()).clear();
        flushed = Math.min(flushed, index);
    }

    void purge(long index) {
        if (index > base()) {
            Entry first = new Entry(index, get(index).term(), null, configAt(index));
            entries.subList(0, (int) (index - base())).clear();
            entries.set(0, first);
        }
    }
}
