package dev.troupe.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.troupe.simulator.cluster.ClusterSimulator;
import dev.troupe.simulator.cluster.RolloutSimulator;
import dev.troupe.simulator.cluster.VolumeSimulator;
import dev.troupe.simulator.members.MembersSimulator;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The seeds that have found a fault keep all invariants. */
@Tag("background")
class FailedSeedsTest {
    /** A controller that spins, three restorations that revive pods, a replacement that looks old, and a start in a dead sandbox. */
    static final List<Long> CLUSTER =
            List.of(18L, 1798633821318L, 1798633821383L, 1798633821600L, 1798901709460L, 1799100441582L);

    static final List<Long> MEMBERS = List.of(
            397L,
            405L,
            645L,
            871L,
            1467L,
            2203L,
            2378L,
            1798633661527L,
            1798692036698L,
            1798924704439L,
            1798924709710L);

    /**
     * A move that separates a pod's volumes, undos to discarded data, a backup of half a group, a standby copy that seems old,
     * a restored move that deletes later writes, a snapshot of what a volume has left behind, a promotion that undo overlooks,
     * a report that a restoration takes back unseen, a lost volume that counts as restored already, and a request that
     * outlives a restoration.
     */
    static final List<Long> VOLUMES = List.of(
            9L,
            11L,
            14L,
            38L,
            74L,
            1798873348798L,
            1798874177594L,
            1798874177721L,
            1798884547797L,
            1798885905585L,
            1798931507751L,
            1799103401867L);

    /**
     * A restart that counts as the next change, a change that is blamed for nodes that were cut off, a clock that hides a dead node,
     * and a backup from a time that another restoration has taken back.
     */
    static final List<Long> ROLLOUTS = List.of(1798744473386L, 1798750968270L, 1798874197093L, 1798924703975L);

    @Test
    void cluster() {
        assertPass(new ClusterSimulator(), CLUSTER);
    }

    /** The two schedulers meet only without these faults of the seed. */
    @Test
    void aPodThatTwoSchedulersLeaveWithoutItsClaimIsReplaced() {
        assertThatNoException()
                .isThrownBy(() -> new ClusterSimulator().simulate(new Run(1799122013218L, Set.of(1, 3), null)));
    }

    @Test
    void members() {
        assertPass(new MembersSimulator(), MEMBERS);
    }

    @Test
    void volumes() {
        assertPass(new VolumeSimulator(), VOLUMES);
    }

    @Test
    void rollouts() {
        assertPass(new RolloutSimulator(), ROLLOUTS);
    }

    static Search assertPass(Simulator simulator, List<Long> seeds) {
        List<String> reports = new ArrayList<>();
        Search search = new Search(simulator, reports::add);
        seeds.forEach(search::run);
        assertThat(reports).isEmpty();
        return search;
    }
}
