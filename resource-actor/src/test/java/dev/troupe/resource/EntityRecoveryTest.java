package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.testkit.Metrics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.junit.jupiter.api.Test;

/** How an entity starts, and how it continues after a failed write. */
class EntityRecoveryTest extends EntityFixture {
    @Test
    void createsAnObjectWithANewNameWithoutReadingTheJournal() {
        journal.assumesNew.set(true);
        journal.failNextRead.set(true);
        written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        assertThat(journal.failNextRead).isTrue();
    }

    /** The node's memory does not know the names that were deleted long ago, nor the last writes of a node that failed. */
    @Test
    void findsTheEarlierEntriesOfANameThatSeemedNew() {
        journal.assumesNew.set(true);
        written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        ActorRef<ObjectCommand> second = testKit.spawn(entity(ResourceStrategy.PASSIVE, null));
        assertThat(ask(second, "", new WriteRequest.Create(KEY, configMap("second"), options())))
                .isInstanceOfSatisfying(
                        ObjectCommand.Refused.class,
                        refused -> assertThat(Json.read(refused.status())
                                        .path("reason")
                                        .asText())
                                .isEqualTo("AlreadyExists"));
        written(ask(second, "", new WriteRequest.Delete(KEY, null, null, null, null, options())));
        ActorRef<ObjectCommand> third = testKit.spawn(entity(ResourceStrategy.PASSIVE, null));
        written(ask(third, "", new WriteRequest.Create(KEY, configMap("third"), options())));
    }

    /** Otherwise the existing object would lose its values. */
    @Test
    void allocatesNothingForAnObjectThatExists() {
        written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        journal.assumesNew.set(true);
        ActorRef<ObjectCommand> claiming = testKit.spawn(entity(new Claiming(claims, claimed, freed), null));
        assertThat(ask(claiming, "", new WriteRequest.Create(KEY, configMap("second"), options())))
                .isInstanceOf(ObjectCommand.Refused.class);
        assertThat(claims).hasValue(0);
    }

    @Test
    void aFailedWriteLeavesTheObjectAController() {
        assertThat(ask(new WriteRequest.Create(KEY, configMap("first"), options())))
                .isInstanceOf(ObjectCommand.Answered.class);
        told.expectMessage(TIMEOUT, "first");

        journal.failNextWrite.set(true);
        assertThat(ask(new WriteRequest.Update(KEY, "", configMap("lost"), options())))
                .isInstanceOf(ObjectCommand.Refused.class);
        told.expectMessage(TIMEOUT, "first"); // the entity has read its last entry again

        assertThat(ask(new WriteRequest.Update(KEY, "", configMap("second"), options())))
                .isInstanceOf(ObjectCommand.Answered.class);
        told.expectMessage(TIMEOUT, "second");
    }

    /** Another node may have written meanwhile, and the database is still away. */
    @Test
    void afterAFailedWriteItsMessagesWaitForTheLastEntry() {
        ask(new WriteRequest.Create(KEY, configMap("first"), options()));
        journal.failNextWrite.set(true);
        journal.failNextRead.set(true);
        entity.tell(new ObjectCommand.Write(
                new WriteRequest.Update(KEY, "", configMap("lost"), options()), "", replies.ref()));
        entity.tell(new ObjectCommand.Read(replies.ref()));
        assertThat(replies.receiveMessage(TIMEOUT)).isInstanceOf(ObjectCommand.Refused.class);
        assertThat(replies.receiveMessage(TIMEOUT))
                .isInstanceOfSatisfying(
                        ObjectCommand.Found.class,
                        found -> assertThat(found.object().tree().at("/data/k").asText())
                                .isEqualTo("first"));
    }

    /** The object may exist: the entity has not checked. */
    @Test
    void afterARefusedCreateOfANameThatSeemedNewItStopsAndAnswersNothingElse() {
        written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        journal.assumesNew.set(true);
        TestProbe<ClusterSharding.ShardCommand> shard = testKit.createTestProbe();
        ActorRef<ObjectCommand> second = testKit.spawn(entity(KEY, shard, ResourceStrategy.PASSIVE, null));
        ObjectNode invalid = configMap("second");
        Json.child(invalid, "data").put("no key", "");

        assertThat(refusal(ask(second, "", new WriteRequest.Create(KEY, invalid, options())))
                        .code())
                .isEqualTo(422);
        shard.expectMessage(TIMEOUT, new ClusterSharding.Passivate<>(second));
        second.tell(new ObjectCommand.Read(replies.ref()));
        assertThat(replies.receiveMessage(TIMEOUT)).isInstanceOf(ObjectCommand.Unsure.class);
        assertThat(ask(second, "", new WriteRequest.Update(KEY, "", configMap("third"), options())))
                .isInstanceOf(ObjectCommand.Unsure.class);
    }

    @Test
    void writesThatWaitedForAFailedOneAreExecutedBeforeItStops() {
        ActorRef<ObjectCommand> claiming = testKit.spawn(entity(new Claiming(claims, claimed, freed), null));
        for (String value : List.of("lost", "second")) {
            claiming.tell(new ObjectCommand.Write(
                    new WriteRequest.Create(KEY, configMap(value), options()), "", replies.ref()));
        }
        claiming.tell(ObjectCommand.Stop.INSTANCE);
        claiming.tell(new ObjectCommand.Read(replies.ref()));
        assertThat(refusal(replies.receiveMessage(TIMEOUT)).code()).isEqualTo(404); // so the others are in the stash

        journal.failNextWrite.set(true);
        claimed.complete(Map.of("/data/port", "80"));

        assertThat(refusal(replies.receiveMessage(TIMEOUT)).code()).isEqualTo(503);
        assertThat(written(replies.receiveMessage(TIMEOUT)).tree().at("/data/k").asText())
                .isEqualTo("second");
        replies.expectTerminated(claiming, TIMEOUT);
    }

    @Test
    void duringAnOutageWritesAreRefusedAndTheObjectStaysReadable() {
        StoredObject created = written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        journal.outage = new IllegalStateException("the database is away");

        ApiException refusal = refusal(ask(new WriteRequest.Update(KEY, "", configMap("lost"), options())));
        assertThat(refusal.code()).isEqualTo(503);
        assertThat(refusal.text()).contains("was not written");
        assertThat(readable.find(KEY)).isEqualTo(created);
        assertThat(journal.entries(KEY.path())).isEqualTo(1);
    }

    @Test
    void messagesBeyondTheStashAreCountedAndTheEntityGoesOn() {
        EntityFailures.logDroppedMessages(testKit.system());
        written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        CompletableFuture<Void> commit = new CompletableFuture<>();
        journal.acknowledgement = commit;
        entity.tell(new ObjectCommand.Write(
                new WriteRequest.Update(KEY, "", configMap("second"), options()), "", replies.ref()));
        await().until(() -> journal.entries(KEY.path()) == 2);
        double before = failures();

        for (int i = 0; i < 4096 + 20; i++) {
            entity.tell(ObjectCommand.Wake.INSTANCE);
        }
        await().until(() -> failures() >= before + 20);
        commit.completeExceptionally(new IllegalStateException("the connection broke"));

        ApiException refusal = refusal(replies.receiveMessage(TIMEOUT));
        assertThat(refusal.code()).isEqualTo(503);
        assertThat(refusal.text()).contains("may have been stored").doesNotContain("not written");
        await().until(() -> readable.find(KEY) != null);
        journal.acknowledgement = CompletableFuture.completedFuture(null);
        written(ask(new WriteRequest.Update(KEY, "", configMap("third"), options())));
    }

    private static double failures() {
        return Metrics.value("troupe_failures", "component", "entity");
    }

    private static ApiException refusal(ObjectCommand.Reply reply) {
        assertThat(reply).isInstanceOf(ObjectCommand.Refused.class);
        return ((ObjectCommand.Refused) reply).refusal();
    }
}
