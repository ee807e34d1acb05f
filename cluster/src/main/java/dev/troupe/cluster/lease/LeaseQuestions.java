package dev.troupe.cluster.lease;

import dev.troupe.api.Failures;
import dev.troupe.persistence.replication.JournalGroup;
import dev.troupe.persistence.replication.Topic;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the votes on the leases of nodes between the members of a replicated journal. Messages of actors would share one queue and
 * one connection with all requests to entities. Thread-safe.
 */
public final class LeaseQuestions {
    /** The role of the members that answer them. */
    public static final String ROLE = "lease-questions";

    private static final Logger LOG = LoggerFactory.getLogger(LeaseQuestions.class);
    private static final Topic<Renewals, Agreement> TOPIC = new Topic<>("node-leases", Renewals.class, Agreement.class);

    private final Voters voters;
    private final LocalVote vote;
    private volatile @Nullable JournalGroup group;

    /**
     * The nodes that ask.
     *
     * @param workers for each, how many milliseconds longer than usual it may wait before its next request
     */
    record Renewals(List<String> members, Map<String, Long> workers) {}

    /** @param votes false from a listener, which only needs the heartbeats of the workers */
    record Agreement(boolean votes, Set<String> nodes) {}

    public LeaseQuestions(Voters voters, LocalVote vote) {
        this.voters = voters;
        this.vote = vote;
    }

    /** This node has become a member. */
    public void open(JournalGroup joined) {
        joined.questions().answer(TOPIC, this::decide);
        group = joined;
    }

    /** Whether all control nodes answer them. */
    boolean areUnderstood() {
        return group != null && voters.allHave(ROLE);
    }

    /** This node's vote. */
    Agreement decide(Renewals renewals) {
        Set<String> agreed = new HashSet<>();
        for (String member : renewals.members()) {
            if (voters.isReachableMember(member) && vote.agrees(member)) {
                agreed.add(member);
            }
        }
        renewals.workers().forEach((worker, slower) -> {
            if (!voters.isMember(worker) && vote.agreesToWorker(worker, Duration.ofMillis(slower))) {
                agreed.add(worker);
            }
        });
        return new Agreement(voters.includeSelf(), agreed);
    }

    /**
     * Asks each member once; completes when all have answered or failed.
     *
     * @param counted receives the nodes to which a voter agrees
     */
    CompletableFuture<Void> ask(Renewals renewals, Duration timeout, Consumer<Set<String>> counted) {
        JournalGroup asked = Objects.requireNonNull(group);
        Set<String> members = asked.roles().electorate();
        asked.state().wanted().forEach(member -> members.add(member.id()));
        return CompletableFuture.allOf(members.stream()
                .map(member -> asked.questions()
                        .ask(member, TOPIC, renewals, timeout)
                        .whenComplete((answer, failure) -> {
                            if (failure != null) {
                                LOG.debug("{} does not vote on leases: {}", member, Failures.text(failure));
                            } else if (answer.votes()) {
                                counted.accept(answer.nodes());
                            }
                        }))
                .toArray(CompletableFuture[]::new));
    }
}
