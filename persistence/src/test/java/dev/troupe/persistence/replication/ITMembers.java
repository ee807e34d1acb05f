package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.troupe.api.ResourceKey;
import dev.troupe.host.file.FileTrees;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.persistence.database.EmbeddedPostgres;
import dev.troupe.persistence.journal.JournalException;
import dev.troupe.persistence.replication.raft.MemberChannels;
import dev.troupe.persistence.replication.raft.RaftOptions;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.LogCommand;
import dev.troupe.persistence.support.Entries;
import dev.troupe.persistence.support.Recorder;
import dev.troupe.persistence.support.TestNode;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.history.PointInTime;
import dev.troupe.protocol.history.SecretEncryption;
import dev.troupe.protocol.journal.EntryCodec;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** One group of three through its life. Each test leaves a, b and c as its voters. */
@Isolated("members that starve elect each other in circles")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ITMembers {
    private static final String SECRET_ROWS =
            "SELECT event_ser_manifest FROM event_journal WHERE starts_with(persistence_id, 'secrets/') ORDER BY ordering";

    private static final String FORGOTTEN_ROWS =
            "SELECT ordering FROM event_journal WHERE persistence_id = 'configmaps/default/forgotten'";

    private final TestMembers members = new TestMembers();

    ITMembers() throws IOException {}

    @AfterAll
    void stop() {
        members.close();
    }

    private static ResourceKey map(String name) {
        return new ResourceKey("configmaps", "default", name);
    }

    private static ResourceKey secret(String name) {
        return new ResourceKey("secrets", "default", name);
    }

    @Test
    @Order(1)
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // for a million rows
    void growsToFiveAndShrinksToThreeWhileAClientWrites() throws Exception {
        TestNode first = members.start("a");
        LongHistory.write(first, Integer.getInteger("troupe.members.rows", 3000));
        first.put(secret("early"), "hunter2");
        long from = first.put(map("early"), "from the single node").revision();
        Recorder watch = new Recorder();
        first.feed().subscribe(FeedFilter.of("configmaps"), from, watch);
        List<String> written = new CopyOnWriteArrayList<>();
        CountDownLatch done = new CountDownLatch(1);
        FutureTask<Boolean> writer = new FutureTask<>(() -> {
            for (int i = 0; !done.await(20, TimeUnit.MILLISECONDS); i++) {
                written.add("ADDED m" + i + "@" + first.put(map("m" + i), "x").revision());
            }
            return true;
        });
        Thread.startVirtualThread(writer);

        members.replicate();
        members.start("b");
        members.awaitRoles(1, 1);
        members.start("c");
        members.awaitRoles(3, 0);
        members.start("d");
        members.awaitRoles(3, 1);
        members.start("e");
        members.awaitRoles(5, 0);
        assertThat(members.differences("e", 5)).isEmpty();
        members.remove("e");
        members.remove("d");
        members.awaitRoles(3, 0);
        done.countDown();

        assertThat(writer.get()).isTrue();
        await().untilAsserted(() -> assertThat(watch.heard()).isEqualTo(written));
        assertThat(members.value("c", secret("early"))).isEqualTo("hunter2");
        assertThat(members.node("c").persistence().history().revisionAt(new PointInTime.Revision(from)))
                .isEqualTo(from);
        assertThat(members.differences("b", 3)).isEmpty();
        assertThatThrownBy(() -> members.start("e"))
                .hasStackTraceContaining("e was removed from the journal's members");
        EmbeddedPostgres.stopRunning(members.settings("e").directory().resolveSibling(""));
    }

    @Test
    @Order(2)
    void choosesTheCipherThatIsFastWithoutTheOptimizingCompiler() throws Exception {
        assertThat(members.suite("a")).isEqualTo("TLS_CHACHA20_POLY1305_SHA256");
    }

    @Test
    @Order(2)
    void refusesOneJobAndStoresTheOthers() {
        members.node("a").put(map("twice"), "first");
        TestNode other = members.node("b");
        List<CompletableFuture<Void>> jobs = Stream.of(
                        other.append(Entries.creation(map("twice"), "stale"), 1),
                        other.append(Entries.creation(map("huge"), "x".repeat(RaftOptions.MAX_ENTRY_BYTES)), 1),
                        other.append(Entries.creation(map("n".repeat(700)), "x"), 1),
                        other.append(
                                Entries.creation(map("largest"), "x".repeat(RaftOptions.MAX_ENTRY_BYTES - 1000)), 1))
                .map(CompletionStage::toCompletableFuture)
                .toList();

        assertThatThrownBy(jobs.get(0)::join).hasCauseInstanceOf(JournalException.Refused.class);
        assertThatThrownBy(jobs.get(1)::join).hasCauseInstanceOf(JournalException.Unwritable.class);
        assertThatThrownBy(jobs.get(2)::join).hasCauseInstanceOf(JournalException.Unwritable.class);
        jobs.get(3).join();
        members.awaitRoles(3, 0); // c need not be part of the majority that has the entry
        assertThat(members.value("c", map("twice"))).isEqualTo("first");
        assertThat(members.value("c", map("largest")).length()).isEqualTo(RaftOptions.MAX_ENTRY_BYTES - 1000);
    }

    @Test
    @Order(3)
    void aMemberThatWasAwayDuringAPurgeCopiesADatabase() throws Exception {
        TestNode node = members.node("a");
        node.put(secret("deleted"), "hunter2");
        SecretEncryption encryption = node.persistence().secretEncryption();
        assertThat(encryption.encryptAll()).succeedsWithin(TestMembers.TIMEOUT);
        members.stop("c");
        node.put(map("meanwhile"), "one");
        node.delete(secret("deleted"));
        assertThat(node.persistence().history().rotateSecretKey()).isPositive();
        assertThatThrownBy(encryption.encryptAll().toCompletableFuture()::join)
                .hasMessageContaining("the control node c has not confirmed the encryption");
        node.put(secret("late"), "hunter3");
        long compacted = node.put(map("meanwhile"), "two").revision();
        node.persistence().history().compact(compacted);
        for (int i = 0; i < 2; i++) {
            members.group("a").decide(new LogCommand.Fill(new byte[RaftOptions.SEGMENT_BYTES]));
        }
        node.put(map("after"), "x");
        for (String name : List.of("a", "b")) {
            await(name + " purges")
                    .atMost(TestMembers.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> !members.isInLog(name, "meanwhile"));
            await().untilAsserted(() -> assertThat(members.query(name, "SELECT swept FROM troupe_history"))
                    .containsExactly("" + compacted));
        }

        members.start("c");
        members.awaitExit("c");
        members.stop("b"); // the copy must not need a majority
        members.start("c");
        members.start("b");
        members.awaitRoles(3, 0);

        assertThat(members.value("c", secret("late"))).isEqualTo("hunter3");
        assertThat(members.node("c").persistence().history().extent().compacted())
                .isEqualTo(compacted);
        List<String> rows = members.query("a", SECRET_ROWS);
        assertThat(rows).contains(EntryCodec.ERASED).hasSize(3);
        for (String name : List.of("b", "c")) {
            await().untilAsserted(
                            () -> assertThat(members.query(name, SECRET_ROWS)).isEqualTo(rows));
        }
        members.node("c").put(map("from-c"), "x");
        assertThat(members.differences("c", 3)).isEmpty();
    }

    @Test
    @Order(4)
    void aMemberThatHasLostItsLogJoinsUnderANewId() throws Exception {
        String before = members.group("a").self();
        members.stop("a");
        assertThatThrownBy(() -> SurvivorRecovery.requireOthersStopped(
                        PersistenceSettings.from(members.config("a")), members.settings("a")))
                .hasMessageContaining("stop b and c first");
        FileTrees.delete(members.settings("a").directory());
        assertThatThrownBy(() -> SurvivorRecovery.requireOthersStopped(
                        PersistenceSettings.from(members.config("a")), members.settings("a")))
                .hasMessageContainingAll("still run", members.settings("b").address());
        members.certify("a", NodeIdentity.Role.CONTROL, Instant.now());

        members.start("a");
        members.awaitRoles(3, 0);

        assertThat(members.group("b").roles().voters())
                .contains(members.group("a").self())
                .doesNotContain(before);
        assertThat(members.differences("a", 3)).isEmpty();
    }

    @Test
    @Order(4)
    void aMemberWhoseAddressChangesReplacesItself() throws Exception {
        String before = members.group("c").self();
        long revision = members.node("c").put(map("moving"), "x").revision();
        members.stop("c");
        members.move("c");
        members.start("c");
        members.awaitRoles(3, 0);
        assertThat(members.group("b").roles().voters()).doesNotContain(before);
        assertThat(members.group("b").state().wanted())
                .extracting(GroupMember::address)
                .contains(members.settings("c").address())
                .hasSize(3);
        assertThat(members.node("c").put(map("moving"), "y").revision()).isEqualTo(revision + 1);
        assertThat(members.differences("c", 3)).isEmpty();
    }

    @Test
    @Order(4)
    void aMemberReturnsWithATornOrDamagedLogAndOnAFullDisk() throws Exception {
        new DamageDrill(members).run();
    }

    @Test
    @Order(5)
    void aMemberWhoseDatabaseRestartsAppliesTheLostEntriesAgain() throws Exception {
        members.node("b").put(map("unflushed"), "x");
        EmbeddedPostgres.killRunning(members.settings("b").directory().resolveSibling(""));
        members.awaitExit("b");

        members.start("b");
        members.awaitRoles(3, 0);

        assertThat(members.value("b", map("unflushed"))).isEqualTo("x");
        assertThat(members.differences("b", 3)).isEmpty();
    }

    @Test
    @Order(5)
    void aJoinThatEndsAtAnyStepIsRepeated() throws Exception {
        ReplicationSettings joining = members.settings("f");
        assertThat(members.group("a").decide(new LogCommand.Admit("f-admitted", "f", joining.address())))
                .isTrue();
        members.node("a").put(map("joining"), "admitted");

        members.startWithoutServing("f");
        members.stop("f");
        FileTrees.delete(joining.directory());
        members.node("a").put(map("joining"), "copied, but without a log");

        members.startWithoutServing("f");
        members.awaitRoles(3, 1);
        String listener = members.group("f").self();
        EmbeddedPostgres.killRunning(joining.directory().resolveSibling(""));
        members.awaitExit("f");
        members.node("a").put(map("joining"), "a listener");

        members.start("f");
        members.awaitRoles(3, 1);
        assertThat(members.group("a").roles().listeners()).containsExactly(listener);

        // The first request arrives once more.
        members.group("a").decide(new LogCommand.Admit("f-admitted", "f", joining.address()));
        members.awaitExit("f");
        members.start("f");
        members.awaitRoles(3, 1);
        assertThat(members.group("a").roles().listeners())
                .containsExactly(members.group("f").self())
                .doesNotContain(listener);
        assertThat(members.value("f", map("joining"))).isEqualTo("a listener");
        assertThat(members.differences("f", 4)).isEmpty();
        members.remove("f");
        members.awaitRoles(3, 0);
    }

    @Test
    @Order(6)
    void onlyControlNodesReachTheLog() throws Exception {
        String address = members.settings("a").address();
        members.certify("guest", NodeIdentity.Role.WORKER, Instant.now());
        try (MemberChannels channels = new MemberChannels(new RaftOptions(members.settings("guest")), _ -> {})) {
            assertThatThrownBy(() -> channels.groupAt(address)).isInstanceOf(IOException.class);

            members.certify("guest", NodeIdentity.Role.CONTROL, Instant.now());

            await("the next connection has the renewed certificate")
                    .ignoreExceptions()
                    .until(
                            () -> channels.groupAt(address),
                            members.group("a").state().group()::equals);
        }
    }

    @Test
    @Order(7)
    void allMembersForgetADeletedNameAtTheSameEntry() throws Exception {
        TestNode node = members.node("a");
        node.put(map("forgotten"), "first life");
        node.delete(map("forgotten"));
        long mark = node.put(map("mark"), "x").revision();
        await().atMost(TestMembers.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            node.persistence().history().compact(mark);
            node.persistence().forgetting().run();
            assertThat(members.query("a", FORGOTTEN_ROWS)).isEmpty();
        });
        members.group("b").catchUp();
        assertThat(members.query("b", FORGOTTEN_ROWS))
                .as("b has not removed it yet")
                .isNotEmpty();

        members.node("b").put(map("forgotten"), "second life");

        assertThat(members.value("c", map("forgotten"))).isEqualTo("second life");
        assertThat(members.differences("c", 3)).isEmpty();
    }

    @Test
    @Order(7)
    void aFinishedUpgradeReachesAllDatabases() throws Exception {
        members.query("b", "INSERT INTO finished_upgrade (schema_version) VALUES (1000) RETURNING 1");
        String newest = "SELECT max(schema_version) FROM finished_upgrade";

        for (String name : List.of("a", "c", "b")) {
            await().atMost(TestMembers.TIMEOUT).until(() -> members.query(name, newest), List.of("1000")::equals);
        }
        for (String name : List.of("a", "b", "c")) { // or none of them would start again
            members.query(name, "DELETE FROM finished_upgrade WHERE schema_version = 1000 RETURNING 1");
        }
    }

    @Test
    @Order(8)
    void verificationFindsAMemberWithOtherData() throws Exception {
        members.node("a").put(map("tampered"), "right");
        members.group("c").catchUp();
        String change =
                "UPDATE event_journal SET event_payload = convert_to(replace(convert_from(event_payload, 'UTF8'),"
                        + " '%s', '%s'), 'UTF8') WHERE persistence_id = 'configmaps/default/tampered' RETURNING 1";
        members.query("c", change.formatted("right", "wrong"));

        assertThat(members.differences("a", 3))
                .containsExactly("member c: its database has other objects than that of a");

        members.query("c", change.formatted("wrong", "right"));
    }

    @Test
    @Order(9)
    void aSurvivorKeepsWhatOnlyItsLogHas() throws Exception {
        new SurvivorDrill(members).run();
    }
}
