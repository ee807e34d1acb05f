package dev.troupe.simulator.cluster;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.UserInfo;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * A StatefulSet's update takes away at most {@code maxUnavailable} ready pods at a time. Pods that fail by themselves do not
 * count, because the controller may learn of them late.
 */
final class UpdateLimitInvariant {
    private static final String CONTROLLER =
            UserInfo.controller("statefulset-controller").user();

    private final World world;
    private final Journal journal;
    private final ResourceKey set;
    private final Set<String> ready = new HashSet<>();

    /** The pods that the controller has deleted while they were ready, and whose successors are not ready yet. */
    private final Set<String> takenAway = new TreeSet<>();

    UpdateLimitInvariant(World world, Journal journal, ResourceKey set) {
        this.world = world;
        this.journal = journal;
        this.set = set;
        journal.read(this::committed);
    }

    void restored() {
        ready.clear();
        takenAway.clear();
    }

    private void committed(JournalEntry row) {
        if (!row.key().resource().equals(Resources.PODS)) {
            return;
        }
        String name = row.key().name();
        if (row.exists()
                && !row.object().header().terminating()
                && row.object().asPod().status().isReady()) {
            ready.add(name);
            takenAway.remove(name);
        } else if (ready.remove(name) && row.event().by().user().equals(CONTROLLER)) {
            takenAway.add(name);
            check();
        }
    }

    private void check() {
        int limit = journal.feed()
                .find(set)
                .orElseThrow()
                .view()
                .at("/spec/updateStrategy/rollingUpdate/maxUnavailable")
                .asInt();
        if (takenAway.size() > limit) {
            world.violated("an update keeps to maxUnavailable", takenAway + " are more than " + limit);
        } else if (takenAway.size() > 1) {
            world.reached(RolloutPath.A_STATEFUL_SET_REPLACES_SEVERAL_PODS);
        }
    }
}
