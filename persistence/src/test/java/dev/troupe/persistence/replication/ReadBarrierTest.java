package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.persistence.replication.plan.Roles;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadBarrierTest {
    private static final Roles THREE = new Roles(Set.of("a", "b", "c"), Set.of("d"), Set.of());

    private static ReadBarrier.ReadIndex leader(long term, long index) {
        return new ReadBarrier.ReadIndex(term, THREE, index);
    }

    private static ReadBarrier.ReadIndex follower(long term) {
        return new ReadBarrier.ReadIndex(term, null, 0);
    }

    @Test
    void aLeaderAndOneOtherVoterAreEnough() {
        assertThat(ReadBarrier.confirmed(Map.of("a", leader(3, 70), "b", follower(3))))
                .hasValue(70);
    }

    @Test
    void aLeaderAloneOrWithAListenerIsNot() {
        assertThat(ReadBarrier.confirmed(Map.of("a", leader(3, 70)))).isEmpty();
        assertThat(ReadBarrier.confirmed(Map.of("a", leader(3, 70), "d", follower(3))))
                .isEmpty();
    }

    @Test
    void aDeposedLeaderIsNotBelieved() {
        assertThat(ReadBarrier.confirmed(Map.of("a", leader(3, 70), "b", follower(4))))
                .isEmpty();
        assertThat(ReadBarrier.confirmed(Map.of("a", leader(3, 70), "b", follower(4), "c", leader(4, 90))))
                .hasValue(90);
    }

    @Test
    void whileVotersChangeBothMajoritiesCount() {
        Roles joint = new Roles(Set.of("a", "b", "c"), Set.of(), Set.of("a", "b"));
        ReadBarrier.ReadIndex leader = new ReadBarrier.ReadIndex(3, joint, 70);
        assertThat(ReadBarrier.confirmed(Map.of("a", leader, "c", follower(3)))).isEmpty();
        assertThat(ReadBarrier.confirmed(Map.of("a", leader, "b", follower(3)))).hasValue(70);
    }
}
