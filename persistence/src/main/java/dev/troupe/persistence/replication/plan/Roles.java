package dev.troupe.persistence.replication.plan;

import java.util.Set;
import java.util.TreeSet;

/**
 * Who votes, by the members' ids.
 *
 * @param listeners the members that apply the log and have no vote
 * @param formerVoters the voters from before a change that is under way; empty if none is
 */
public record Roles(Set<String> voters, Set<String> listeners, Set<String> formerVoters) {
    /** The roles of a member whose log does not name any yet. */
    public static final Roles UNKNOWN = new Roles(Set.of(), Set.of(), Set.of());

    /** Whether these members can decide. During a change they must be a majority before and after it. */
    public boolean isMajority(Set<String> members) {
        return isMajority(members, voters) && (formerVoters.isEmpty() || isMajority(members, formerVoters));
    }

    private static boolean isMajority(Set<String> members, Set<String> of) {
        return 2 * of.stream().filter(members::contains).count() > of.size();
    }

    /** All whose votes count now. */
    public Set<String> electorate() {
        Set<String> all = new TreeSet<>(voters);
        all.addAll(formerVoters);
        return all;
    }

    public boolean contains(String member) {
        return voters.contains(member) || listeners.contains(member) || formerVoters.contains(member);
    }

    /** How many more of the live voters may fail without stopping the cluster; negative if it has stopped. */
    public int failuresTolerated(Set<String> live) {
        return (int) voters.stream().filter(live::contains).count() - (voters.size() / 2 + 1);
    }

    public Roles without(String member) {
        return new Roles(minus(voters, member), minus(listeners, member), Set.of());
    }

    Roles withListener(String member) {
        return new Roles(voters, plus(listeners, member), Set.of());
    }

    Roles withVoter(String member) {
        return new Roles(plus(voters, member), minus(listeners, member), Set.of());
    }

    private static Set<String> plus(Set<String> members, String member) {
        Set<String> more = new TreeSet<>(members);
        more.add(member);
        return more;
    }

    private static Set<String> minus(Set<String> members, String member) {
        Set<String> fewer = new TreeSet<>(members);
        fewer.remove(member);
        return fewer;
    }
}
