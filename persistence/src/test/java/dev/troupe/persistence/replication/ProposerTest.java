package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.persistence.database.Migrations;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.protocol.node.ClusterVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProposerTest {
    @Test
    void sendsNoCommandThatAMemberMayBeUnableToRead() {
        List<byte[]> sent = new ArrayList<>();
        AtomicReference<ClusterVersion> version = new AtomicReference<>(new ClusterVersion(2));
        Proposer proposer = new Proposer(
                new MemberFiles.MemberIdentity("group", "a", 1),
                (entry, _) -> CompletableFuture.completedFuture(sent.add(entry)),
                version::get,
                new TimeoutScale(1),
                MemberClock.SYSTEM);

        assertThat(proposer.propose(new LogCommand.Compact(1)).exceptionNow())
                .hasMessageContaining("troupe upgrade finish");
        assertThat(sent).isEmpty();

        version.set(Migrations.guaranteedBy(0));
        assertThat(proposer.propose(new LogCommand.Compact(1))).isNotDone();
        assertThat(sent).hasSize(1);
    }

    @Test
    void eachCommandAfterTheFirstReleaseNamesItsFeature() {
        assertThat(LogCommand.class.getPermittedSubclasses())
                .filteredOn(type -> Stream.of(type.getDeclaredMethods())
                        .noneMatch(method -> method.getName().equals("feature")))
                .extracting(Class::getSimpleName)
                .containsExactlyInAnyOrder(
                        "Append Enter Found Down Admit Remove Compact Forget AddKey DeleteEvents FinishUpgrade Fill"
                                .split(" "));
    }
}
