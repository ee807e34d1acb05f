package dev.troupe.cluster.failover;

import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.MemberRpc;
import dev.troupe.persistence.replication.TimeoutScale;
import dev.troupe.persistence.replication.Topic;
import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.state.GroupState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One member's votes on entity leases, and on whether a node is gone. A lease needs a majority of the journal's voters. So
 * when a majority has revoked it, it ends with the last renewal that any of them has agreed to. Thread-safe.
 */
final class EntityLeaseVoter {
    static final Topic<Renewal, Vote> RENEW = new Topic<>("lease-renew", Renewal.class, Vote.class);
    static final Topic<Holder, Remainder> REVOKE = new Topic<>("lease-revoke", Holder.class, Remainder.class);
    static final Topic<Holder, Vote> SILENT = new Topic<>("lease-silent", Holder.class, Vote.class);

    /** Covers clocks that run at different speeds. */
    static final long MARGIN_MILLIS = 250;

    private final Supplier<GroupState> state;
    private final TimeoutScale scale;
    private final LongSupplier nanoTime;
    private final long started;

    /** The last renewal that this voter granted to each JVM, by the uid of its actor system. */
    private final Map<Long, Renewed> renewals = new HashMap<>();

    /** The uids of JVMs whose leases are revoked. This member's copy of the log may not show yet that they are down. */
    private final Set<Long> revoked = new HashSet<>();

    private long epoch = -1;
    private long latestEnd;
    private long notBefore;
    private long askedAt;

    /**
     * Since when renewal requests have arrived without a gap. This member sends some too, so a gap means that it was
     * delayed itself.
     */
    private long listensSince;

    /**
     * A request to renew the lease of the JVM whose actor system has this uid.
     *
     * @param millis the lease duration of the sender, whose timeout scale may differ from the voter's
     * @param rolesIndex the log index of the roles by which the sender counts the votes
     */
    record Renewal(long uid, long millis, long rolesIndex) {}

    /** A JVM that holds a lease, identified by the uid of its actor system. */
    record Holder(long uid) {}

    /**
     * A voter's answer.
     *
     * @param laterRoles the voter's roles if they are newer than those that the {@link Renewal} names; otherwise null
     */
    record Vote(boolean yes, @Nullable Roles laterRoles) {
        Vote(boolean yes) {
            this(yes, null);
        }
    }

    /** How long the last renewal that a voter has agreed to still lasts. */
    record Remainder(long millis) {}

    private record Renewed(long at, long end) {}

    /**
     * @param state must contain all that was committed before this JVM started
     * @param started a time at which the JVM before this one had ended: it may have agreed to renewals until then
     */
    EntityLeaseVoter(Supplier<GroupState> state, TimeoutScale scale, LongSupplier nanoTime, long started) {
        this.state = state;
        this.scale = scale;
        this.nanoTime = nanoTime;
        this.started = started;
        this.askedAt = nanoTime.getAsLong();
        this.listensSince = askedAt;
        this.latestEnd = started + scale.nanos(EntityLease.LONGEST_MILLIS);
    }

    void answer(JournalGroup group) {
        MemberRpc questions = group.questions();
        questions.answer(
                RENEW,
                renewal -> new Vote(
                        renew(renewal).yes(), group.rolesIndex() > renewal.rolesIndex() ? group.roles() : null));
        questions.answer(REVOKE, this::revoke);
        questions.answer(SILENT, this::isSilent);
    }

    synchronized Vote renew(Renewal renewal) {
        GroupState group = state.get();
        long now = nanoTime.getAsLong();
        if (isLongAgo(askedAt)) {
            listensSince = now;
        }
        askedAt = now;
        if (group.epoch() != epoch) {
            // A new gossip cluster knows nothing of the last one's members, and would not wait for their leases.
            epoch = group.epoch();
            notBefore = latestEnd + scale.nanos(MARGIN_MILLIS);
        }
        if (now - notBefore < 0) {
            listensSince = now;
            return new Vote(false);
        }
        if (revoked.contains(renewal.uid()) || !group.admits(renewal.uid())) {
            return new Vote(false);
        }
        long end = now + TimeUnit.MILLISECONDS.toNanos(renewal.millis());
        latestEnd = end - latestEnd > 0 ? end : latestEnd;
        long earlier = last(new Holder(renewal.uid())).end();
        if (renewals.put(renewal.uid(), new Renewed(now, end - earlier > 0 ? end : earlier)) == null) {
            renewals.entrySet()
                    .removeIf(old ->
                            !group.admits(old.getKey()) && now - old.getValue().end() > 0);
        }
        return new Vote(true);
    }

    /**
     * Refuses all later renewals of a JVM's lease. Call it only for a JVM that the log has declared down or replaced,
     * so that the revocation survives this voter's restart.
     */
    synchronized Remainder revoke(Holder holder) {
        revoked.add(holder.uid());
        long left = last(holder).end() + scale.nanos(MARGIN_MILLIS) - nanoTime.getAsLong();
        return new Remainder(Math.max(0, Math.ceilDiv(left, TimeUnit.MILLISECONDS.toNanos(1))));
    }

    /**
     * Votes on whether a JVM has stopped renewing its lease. A voter that has just started, or was delayed itself,
     * votes no, because it has not listened for long enough.
     */
    synchronized Vote isSilent(Holder holder) {
        Renewed last = last(holder);
        boolean halfOver = nanoTime.getAsLong() - last.at() >= (last.end() - last.at()) / 2;
        return new Vote(halfOver && isLongAgo(listensSince) && !isLongAgo(askedAt));
    }

    private boolean isLongAgo(long nanos) {
        return nanoTime.getAsLong() - nanos >= scale.nanos(MachineProbes.SILENT_MILLIS);
    }

    private Renewed last(Holder holder) {
        return renewals.getOrDefault(
                holder.uid(), new Renewed(started, started + scale.nanos(EntityLease.LONGEST_MILLIS)));
    }

    /** A holder that has missed two changes of the voters could otherwise find a majority that no revocation reaches. */
    static boolean grant(Map<String, Vote> votes, Roles roles) {
        Set<String> agreeing = agreeing(votes);
        return roles.isMajority(agreeing)
                && votes.values().stream()
                        .map(Vote::laterRoles)
                        .allMatch(later -> later == null || later.isMajority(agreeing));
    }

    /** The voters that have said yes. */
    static Set<String> agreeing(Map<String, Vote> votes) {
        return votes.entrySet().stream()
                .filter(vote -> vote.getValue().yes())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
