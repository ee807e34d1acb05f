package dev.troupe.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.persistence.replication.TimeoutScale;
import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.GroupState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EntityLeaseVoterTest {
    private static final EntityLeaseVoter.Holder FIRST = new EntityLeaseVoter.Holder(11);

    private long millis;
    private GroupState state = state(1, 11, 22);
    private final EntityLeaseVoter voter =
            new EntityLeaseVoter(() -> state, new TimeoutScale(1), () -> millis * 1_000_000, 0);

    private static GroupState state(long epoch, long... uids) {
        List<GroupMember> members = LongStream.of(uids)
                .mapToObj(uid -> new GroupMember("m" + uid, "m" + uid, "", false, 1, 1, uid, false))
                .toList();
        return new GroupState("group", epoch, 0, 0, 0, 0, members);
    }

    private boolean renews(long uid, long at) {
        millis = at;
        return voter.renew(new EntityLeaseVoter.Renewal(uid, 1500, 0)).yes();
    }

    @Test
    void theWaitCountsFromTheLastRenewalAndNotFromTheRevocation() {
        assertThat(renews(11, 10_000)).isTrue();
        millis = 11_500;

        assertThat(voter.revoke(FIRST).millis()).isEqualTo(250);

        assertThat(renews(11, 11_600)).as("although its state is behind").isFalse();
        assertThat(renews(22, 11_600)).isTrue();
    }

    @Test
    void itAssumesThatTheJvmBeforeItHasJustRenewedForTheLongestTime() {
        millis = 500;
        assertThat(voter.revoke(FIRST).millis()).isEqualTo(4250);
        assertThat(renews(22, 4700)).isFalse();
        assertThat(renews(22, 4750)).isTrue();
    }

    @Test
    void aNewClusterWaitsForTheLeasesOfTheOneBefore() {
        renews(11, 10_000);
        state = state(2, 33);

        assertThat(renews(11, 10_100)).isFalse();
        assertThat(renews(33, 11_700)).isFalse();
        assertThat(renews(33, 11_750)).isTrue();
    }

    @Test
    void aNodeThatStillAsksIsNotSilent() {
        renews(11, 10_000);
        renews(22, 10_700);
        assertThat(voter.isSilent(FIRST).yes()).isFalse();
        millis = 10_750;
        assertThat(voter.isSilent(FIRST).yes()).isTrue();
    }

    @Test
    void aMajorityOfFormerVotersGrantsNothing() {
        Roles three = new Roles(Set.of("a", "b", "c"), Set.of(), Set.of());
        Roles five = new Roles(Set.of("a", "b", "c", "d", "e"), Set.of(), Set.of());
        EntityLeaseVoter.Vote informed = new EntityLeaseVoter.Vote(true, five);
        EntityLeaseVoter.Vote uninformed = new EntityLeaseVoter.Vote(true);

        assertThat(EntityLeaseVoter.grant(Map.of("a", uninformed, "b", uninformed), three))
                .isTrue();
        assertThat(EntityLeaseVoter.grant(Map.of("a", uninformed, "b", informed), three))
                .isFalse();
        assertThat(EntityLeaseVoter.grant(Map.of("a", uninformed, "b", informed, "c", informed), three))
                .isTrue();
    }

    @Test
    void aVoterThatHasHeardNobodyAccusesNobody() {
        renews(11, 10_000);
        millis = 20_000;
        assertThat(voter.isSilent(FIRST).yes()).isFalse();
        renews(22, 20_000);
        renews(22, 20_700);
        assertThat(voter.isSilent(FIRST).yes()).isFalse();
        millis = 20_750;
        assertThat(voter.isSilent(FIRST).yes()).isTrue();
    }

    @Test
    void aShortRenewalDoesNotEndALongOne() {
        millis = 10_000;
        voter.renew(new EntityLeaseVoter.Renewal(11, 4500, 0));
        renews(11, 10_500);
        assertThat(voter.revoke(FIRST).millis()).isEqualTo(4250);
    }
}
