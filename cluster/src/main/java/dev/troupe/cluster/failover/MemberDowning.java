package dev.troupe.cluster.failover;

import dev.troupe.api.Failures;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.TimeoutScale;
import dev.troupe.persistence.replication.Topic;
import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.protocol.node.NodeLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes lost control nodes from the gossip cluster, in place of Pekko's split brain resolver. One runs on each member.
 *
 * <ol>
 *   <li>This node's failure detector has given a member up, and a majority of the voters has not heard it either: it proposes
 *       {@code Down}. The log decides, also between two members that accuse each other.
 *   <li>The log no longer admits a member: it lets a majority revoke that member's entity lease, waits for its end, and then
 *       tells Pekko. Shards and singletons move at once.
 * </ol>
 *
 * <p>A member that only this node cannot reach is proposed after five seconds, because shards need all links. Without a
 * majority nobody is downed.
 */
final class MemberDowning {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDowning.class);
    private static final long LOOK_MILLIS = 100;
    private static final long ANSWER_MILLIS = 1000;
    private static final long BROKEN_LINK_MILLIS = 5000;

    private final Cluster cluster;
    private final JournalGroup group;
    private final NodeLease lease;
    private final TimeoutScale scale;

    /** The work in progress for each member, by the uid of its actor system. */
    private final Map<Long, CompletableFuture<?>> work = new HashMap<>();

    private final Map<Long, Long> unavailableSince = new HashMap<>();
    private long lapsed;
    private long leasedSince = System.nanoTime();

    private MemberDowning(Cluster cluster, JournalGroup group, NodeLease lease, TimeoutScale scale) {
        this.cluster = cluster;
        this.group = group;
        this.lease = lease;
        this.scale = scale;
    }

    static Behavior<Topic.Nothing> create(JournalGroup group, NodeLease lease, TimeoutScale scale) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            MemberDowning downing = new MemberDowning(Cluster.get(context.getSystem()), group, lease, scale);
            timers.startTimerWithFixedDelay(new Topic.Nothing(), Duration.ofMillis(LOOK_MILLIS));
            return Behaviors.receiveMessage(_ -> {
                downing.look();
                return Behaviors.same();
            });
        }));
    }

    private void look() {
        long now = System.nanoTime();
        if (lease.lapsedNanos() != lapsed) { // what this node has observed without a majority is outdated
            lapsed = lease.lapsedNanos();
            leasedSince = now;
        }
        work.values().removeIf(CompletableFuture::isDone);
        Set<Long> unavailable = new HashSet<>();
        for (Member member : cluster.state().getMembers()) {
            long uid = member.uniqueAddress().longUid();
            if (member.uniqueAddress().equals(cluster.selfUniqueAddress()) || isGoing(member)) {
                continue;
            }
            if (!group.state().admits(uid)) {
                work.computeIfAbsent(uid, _ -> retire(member));
            } else if (!cluster.failureDetector().isAvailable(member.address())) {
                unavailable.add(uid);
                unavailableSince.putIfAbsent(uid, now);
                if (now - leasedSince >= scale.nanos(EntityLease.DURATION_MILLIS)) {
                    work.computeIfAbsent(uid, _ -> accuse(member, isLinkBroken(uid, now)));
                }
            }
        }
        unavailableSince.keySet().retainAll(unavailable);
    }

    /** Pekko removes these by itself. */
    private static boolean isGoing(Member member) {
        return member.status() == MemberStatus.down() || member.status() == MemberStatus.exiting();
    }

    /** A node that misses several members waits longer, so that it is downed first itself. */
    private boolean isLinkBroken(long uid, long now) {
        long waited = Math.min(now - leasedSince, now - unavailableSince.getOrDefault(uid, now));
        return cluster.selfMember().status() == MemberStatus.up()
                && waited >= unavailableSince.size() * scale.nanos(BROKEN_LINK_MILLIS);
    }

    private CompletableFuture<?> accuse(Member member, boolean linkBroken) {
        long uid = member.uniqueAddress().longUid();
        Roles roles = group.roles();
        Set<String> others = roles.electorate();
        group.state().members().stream().filter(each -> each.uid() == uid).forEach(each -> others.remove(each.id()));
        Predicate<Map<String, EntityLeaseVoter.Vote>> confirmed =
                votes -> roles.isMajority(linkBroken ? votes.keySet() : EntityLeaseVoter.agreeing(votes));
        return group.questions()
                .askAll(
                        others,
                        EntityLeaseVoter.SILENT,
                        new EntityLeaseVoter.Holder(uid),
                        scale.millis(ANSWER_MILLIS),
                        confirmed)
                .thenCompose(votes -> {
                    if (!confirmed.test(votes)) {
                        return CompletableFuture.completedFuture(null);
                    }
                    LOG.warn(
                            "{} is down: {} cannot reach it",
                            member.address(),
                            linkBroken ? "this node" : "a majority");
                    return group.propose(new LogCommand.Down(uid)).thenCompose(_ -> retire(member));
                });
    }

    /** A member that this node's state does not know may be new, so the state must be up to date. */
    private CompletableFuture<Void> retire(Member member) {
        long uid = member.uniqueAddress().longUid();
        boolean known = group.state().members().stream().anyMatch(each -> each.uid() == uid);
        CompletableFuture<Long> informed = known ? CompletableFuture.completedFuture(0L) : group.barrier();
        return informed.thenCompose(
                        _ -> group.state().admits(uid) ? CompletableFuture.completedFuture(null) : revoke(member))
                .exceptionally(failure -> {
                    LOG.debug("cannot remove {} yet: {}", member.address(), Failures.text(failure));
                    return null;
                });
    }

    private CompletableFuture<Void> revoke(Member member) {
        Roles roles = group.roles();
        EntityLeaseVoter.Holder holder =
                new EntityLeaseVoter.Holder(member.uniqueAddress().longUid());
        Predicate<Map<String, EntityLeaseVoter.Remainder>> enough = answers -> roles.isMajority(answers.keySet());
        return group.questions()
                .askAll(roles.electorate(), EntityLeaseVoter.REVOKE, holder, scale.millis(ANSWER_MILLIS), enough)
                .thenCompose(answers -> {
                    if (!enough.test(answers)) {
                        throw new IllegalStateException("only " + answers.keySet() + " have revoked its lease");
                    }
                    long left = answers.values().stream()
                            .mapToLong(EntityLeaseVoter.Remainder::millis)
                            .max()
                            .orElseThrow();
                    return CompletableFuture.runAsync(
                            () -> down(member), CompletableFuture.delayedExecutor(left, TimeUnit.MILLISECONDS));
                });
    }

    /** Pekko takes an address, which a new JVM may have by now. */
    private void down(Member member) {
        for (Member present : cluster.state().getMembers()) {
            if (present.uniqueAddress().equals(member.uniqueAddress())) {
                cluster.down(member.address());
            }
        }
    }
}
