package dev.troupe.persistence.replication.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The next change of roles, one member at a time. Members that are not wanted leave, new ones become listeners, and listeners
 * get a vote if that leads to three or five voters. A voter never loses its vote just because it is away.
 *
 * @param wanted the members that were admitted and not removed
 * @param live the members that answer
 * @param serving those of them that have caught up and work as control nodes
 */
public record RolePlan(Set<String> wanted, Set<String> live, Set<String> serving) {
    private static final List<Integer> SIZES = List.of(3, 5);

    /** @param leader hands the lead over before it leaves */
    public Optional<Roles> next(Roles roles, String leader) {
        if (!roles.formerVoters().isEmpty()) {
            return Optional.empty();
        }
        // A removed member needs the log until it has handed its objects over.
        Stream<Roles> removals = Stream.concat(roles.voters().stream(), roles.listeners().stream())
                .filter(member -> !wanted.contains(member) && !serving.contains(member) && !member.equals(leader))
                .sorted()
                .map(roles::without);
        Stream<Roles> additions = wanted.stream()
                .filter(member -> live.contains(member) && !roles.contains(member))
                .sorted()
                .map(roles::withListener);
        return Stream.of(removals, additions, promotion(roles).stream())
                .flatMap(changes -> changes)
                .filter(changed -> changed.isMajority(live))
                .findFirst();
    }

    private Optional<Roles> promotion(Roles roles) {
        List<String> candidates = roles.listeners().stream()
                .filter(member -> wanted.contains(member) && serving.contains(member))
                .sorted()
                .toList();
        int voters = roles.voters().size();
        return SIZES.stream().anyMatch(size -> voters < size && voters + candidates.size() >= size)
                ? Optional.of(roles.withVoter(candidates.getFirst()))
                : Optional.empty();
    }

    /** Whether no change is left, even if all wanted members serve. */
    public static boolean isSettled(Roles roles, Set<String> wanted) {
        return !roles.voters().isEmpty()
                && roles.formerVoters().isEmpty()
                && new RolePlan(wanted, wanted, wanted).next(roles, "").isEmpty();
    }
}
