package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.persistence.replication.MemberAdmission;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.simulator.Run;
import dev.troupe.simulator.Simulator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("background")
class MembersSimulatorTest {
    private static final long SEED_WITH_FIVE_MACHINES = 12;

    private final Simulator simulator = new MembersSimulator();

    @Test
    void oneSeedGivesOneTrace() {
        assertThat(trace(1)).isEqualTo(trace(1)).isNotEqualTo(trace(2));
    }

    /** Seeds find this only if four receivers crash in a row. */
    @Test
    void abandonedCopiesKeepANewMemberOutForTenSeconds() {
        Scenario scenario = new Scenario(new Run(1, Set.of(), null));
        ControlMachine founder = scenario.machines.getFirst();
        ControlMachine second = scenario.machines.get(1);
        byte[] open =
                ("copy-open \n{\"index\":-1,\"schema\":" + founder.installed + '}').getBytes(StandardCharsets.UTF_8);
        try {
            founder.start();
            scenario.advanceTo(5 * SECOND);
            for (int copy = 0; copy < 4; copy++) {
                Objects.requireNonNull(founder.jvm).log().listener().answer(open);
            }

            second.start();

            scenario.advanceTo(15 * SECOND);
            assertThat(second.jvm).isNull();
            scenario.advanceTo(20 * SECOND);
            assertThat(second.jvm).isNotNull();
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }

    @Test
    void aRequestToJoinThatArrivesAfterTheNodesRemovalIsRefused() {
        Scenario scenario = new Scenario(new Run(1, Set.of(), null));
        try {
            scenario.machines.forEach(ControlMachine::start);
            scenario.advanceTo(30 * SECOND);
            Jvm asked = Objects.requireNonNull(scenario.machines.getFirst().jvm);
            GroupMember gone = asked.group().state().members().getLast();
            var late = new MemberAdmission.Request(
                    "late", gone.name(), gone.address(), asked.group().rolesIndex());
            asked.group().propose(new LogCommand.Remove(gone.id()));
            scenario.advanceTo(35 * SECOND);

            asked.log().listener().answer(MemberAdmission.ADMIT.request("", late));
            scenario.advanceTo(40 * SECOND);

            assertThat(asked.group().state().wanted())
                    .noneMatch(member -> member.name().equals(gone.name()));
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, SEED_WITH_FIVE_MACHINES})
    void theLeadFollowsTheOldestNodeAfterAFailover(long seed) {
        Scenario scenario = new Scenario(new Run(seed, Set.of(), null));
        try {
            scenario.machines.forEach(ControlMachine::start);
            scenario.advanceTo(30 * SECOND);
            scenario.machines.getFirst().cutPower(10 * SECOND);
            scenario.advanceTo(70 * SECOND);

            assertThat(scenario.jvms().filter(jvm -> jvm.log().leads()))
                    .singleElement()
                    .matches(jvm -> jvm.gossip.isOldest());
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }

    /** Followers with hung disks answer heartbeats, as do those that get no entries. */
    @Test
    void aLeaderThatCommitsNothingStepsDownAfterTenSeconds() {
        Scenario scenario = new Scenario(new Run(1, Set.of(), null));
        try {
            scenario.machines.forEach(ControlMachine::start);
            scenario.advanceTo(30 * SECOND);
            Jvm leader =
                    scenario.jvms().filter(jvm -> jvm.log().leads()).findAny().orElseThrow();
            scenario.jvms().filter(jvm -> jvm != leader).forEach(jvm -> jvm.machine.hungUntil = 60 * SECOND);
            leader.group().propose(new LogCommand.Compact(0));

            scenario.advanceTo(40 * SECOND);
            assertThat(leader.log().leads()).isTrue();
            scenario.advanceTo(40 * SECOND + SECOND / 2);
            assertThat(leader.log().leads()).isFalse();
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }

    /** The present voters may know nothing of its last renewal, which can last 4.5 seconds. No seed finds this. */
    @Test
    void aMemberThatIsLostAfterAChangeOfTheVotersKeepsItsObjectsForTheLongestLease() {
        Scenario scenario = new Scenario(new Run(SEED_WITH_FIVE_MACHINES, Set.of(), null));
        try {
            scenario.machines.forEach(ControlMachine::start);
            scenario.advanceTo(30 * SECOND);
            Jvm leader =
                    scenario.jvms().filter(jvm -> jvm.log().leads()).findAny().orElseThrow();
            List<Jvm> followers = scenario.jvms().filter(jvm -> jvm != leader).toList();
            assertThat(leader.group().roles().voters()).hasSize(5);
            leader.group()
                    .propose(new LogCommand.Remove(followers.getFirst().group().self()));
            scenario.advanceTo(31 * SECOND);
            assertThat(leader.group().roles().voters()).hasSize(4);

            Jvm lost = followers.getLast();
            lost.machine.cutPower(60 * SECOND);

            List<Jvm> hosts = Objects.requireNonNull(leader.gossip.cluster()).members;
            scenario.advanceTo(34 * SECOND + SECOND / 2);
            assertThat(hosts).contains(lost);
            scenario.advanceTo(38 * SECOND);
            assertThat(hosts).doesNotContain(lost);
        } finally {
            scenario.agenda.close();
            scenario.shipping.close();
        }
    }

    private List<String> trace(long seed) {
        List<String> lines = new ArrayList<>();
        simulator.simulate(new Run(seed, Set.of(), lines::add));
        return lines;
    }
}
