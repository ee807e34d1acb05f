package dev.troupe.node.pod;

import dev.troupe.node.plan.ObservedPodState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Exits that the runtime has announced but does not show yet. containerd publishes an exit before its CRI service has
 * processed it: for some milliseconds a listing still shows the container as running. Confined to its actor.
 */
final class PendingExits {
    private static final Duration FIRST_CHECK = Duration.ofMillis(5);
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private final Set<String> ids = new HashSet<>();
    private Duration next = FIRST_CHECK;

    /** @param id of a container or a sandbox */
    void add(String id) {
        ids.add(id);
        next = FIRST_CHECK;
    }

    /** How long to wait before observing again; empty if all announced exits are visible. */
    Optional<Duration> after(ObservedPodState seen) {
        ids.removeIf(id -> !runs(id, seen));
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        Duration delay = next;
        if (delay.compareTo(LONGEST_WAIT) > 0) {
            // After this much time it was no race: the listing every ten seconds decides.
            ids.clear();
            return Optional.empty();
        }
        next = next.multipliedBy(2);
        return Optional.of(delay);
    }

    private static boolean runs(String id, ObservedPodState seen) {
        return seen.instances().stream().anyMatch(instance -> instance.id().equals(id) && instance.running())
                || seen.sandboxes().stream().anyMatch(sandbox -> sandbox.id().equals(id) && sandbox.ready());
    }
}
