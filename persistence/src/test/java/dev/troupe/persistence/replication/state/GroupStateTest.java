package dev.troupe.persistence.replication.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class GroupStateTest {
    private GroupState state = new GroupState(
            "group",
            1,
            0,
            0,
            0,
            0,
            Stream.of("a", "b", "c")
                    .map(id -> GroupMember.admitted(id, id, id + ":1"))
                    .toList());

    private long number;

    /** Null if the entry has no effect, else whether it is accepted. */
    private @Nullable Boolean send(String member, long incarnation, LogCommand command) {
        GroupState received = state.received(new LogEntry(member, incarnation, ++number, command))
                .orElse(null);
        if (received == null) {
            return null;
        }
        Optional<GroupState> after = received.after(member, command);
        state = after.orElse(received);
        return after.isPresent();
    }

    @Test
    void ofTwoThatAccuseEachOtherTheFirstWins() {
        send("a", 1, new LogCommand.Enter(1, 11));
        send("b", 1, new LogCommand.Enter(1, 22));

        assertThat(send("a", 1, new LogCommand.Down(22))).isTrue();
        assertThat(send("b", 1, new LogCommand.Down(11))).isNull();

        assertThat(state.admits(11)).isTrue();
        assertThat(state.admits(22)).isFalse();
    }

    @Test
    void aNewJvmEndsTheOneBeforeAndIsNotHitByItsDown() {
        send("b", 1, new LogCommand.Enter(1, 22));
        send("b", 2, new LogCommand.Enter(1, 23));
        send("a", 1, new LogCommand.Down(22));

        assertThat(send("b", 1, new LogCommand.Compact(5))).isNull();
        assertThat(state.admits(22)).isFalse();
        assertThat(state.admits(23)).isTrue();
    }

    @Test
    void oneOfTwoFoundingsCountsAndEndsTheClusterBefore() {
        send("a", 1, new LogCommand.Enter(1, 11));

        assertThat(send("b", 1, new LogCommand.Found(1, 22))).isTrue();
        assertThat(send("c", 1, new LogCommand.Found(1, 33))).isFalse();
        assertThat(send("c", 1, new LogCommand.Enter(1, 33))).isFalse();
        assertThat(send("c", 1, new LogCommand.Enter(2, 33))).isTrue();

        assertThat(send("a", 1, new LogCommand.Compact(5))).isNull();
        assertThat(LongStream.of(11, 22, 33).filter(state::admits)).containsExactly(22L, 33L);
    }

    @Test
    void aNewMemberReplacesOneWithItsNameOrAddress() {
        assertThat(send("a", 1, new LogCommand.Admit("b2", "b", "c:1"))).isTrue();
        assertThat(send("a", 1, new LogCommand.Admit("a2", "a", "x:1")))
                .as("not the sender")
                .isFalse();

        assertThat(state.members()).extracting(GroupMember::id).containsExactly("a", "b2");
        assertThat(send("b", 1, new LogCommand.Compact(5))).isNull();
    }

    @Test
    void theLastMemberStays() {
        assertThat(send("a", 1, new LogCommand.Remove("b"))).isTrue();
        assertThat(send("a", 1, new LogCommand.Remove("c"))).isTrue();
        assertThat(send("a", 1, new LogCommand.Remove("a"))).isFalse();
    }
}
