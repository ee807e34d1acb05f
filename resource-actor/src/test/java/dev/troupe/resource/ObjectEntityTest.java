package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.engine.ResourceStrategy;
import dev.troupe.protocol.object.LargeWork;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ObjectEntityTest extends EntityFixture {
    @Test
    void withoutAnObjectItAsksToStopAfterADryRunOrALateWakeUp() {
        ResourceKey key = new ResourceKey(KEY.resource(), KEY.namespace(), "never");
        ObjectNode object = configMap("first");
        object.withObjectProperty("metadata").put("name", key.name());
        TestProbe<ClusterSharding.ShardCommand> shard = testKit.createTestProbe();
        ActorRef<ObjectCommand> absent = testKit.spawn(entity(key, shard, ResourceStrategy.PASSIVE, null));
        written(ask(absent, "", new WriteRequest.Create(key, object, options().asDryRun())));
        shard.expectMessage(TIMEOUT, new ClusterSharding.Passivate<>(absent));
        absent.tell(ObjectCommand.Wake.INSTANCE);
        shard.expectMessage(TIMEOUT, new ClusterSharding.Passivate<>(absent));
    }

    /** Its sender has received no answer, because the shard was moving or the answer was lost. */
    @Test
    void aRequestThatIsSentAgainIsExecutedOnce() {
        StoredObject created = written(ask(entity, "one", new WriteRequest.Create(KEY, configMap("first"), options())));
        assertThat(created.header().uid()).isEqualTo("one");
        assertThat(written(ask(entity, "one", new WriteRequest.Create(KEY, configMap("first"), options()))))
                .isEqualTo(created);
        assertThat(ask(entity, "two", new WriteRequest.Create(KEY, configMap("first"), options())))
                .isInstanceOf(ObjectCommand.Refused.class);
        WriteRequest change = new WriteRequest.Update(KEY, "", configMap("second"), options());
        StoredObject changed = written(ask(entity, "three", change));
        assertThat(written(ask(entity, "three", change)).revision()).isEqualTo(changed.revision());
        testKit.stop(entity);
        ActorRef<ObjectCommand> elsewhere = testKit.spawn(entity(ResourceStrategy.PASSIVE, null));
        assertThat(written(ask(elsewhere, "one", new WriteRequest.Create(KEY, configMap("first"), options()))))
                .isEqualTo(changed);
    }

    @Test
    void itsObjectIsReadableWithoutAMessageUntilItIsDeleted() {
        StoredObject created = written(ask(new WriteRequest.Create(KEY, configMap("first"), options())));
        assertThat(readable.find(KEY)).isEqualTo(created);
        StoredObject changed = written(ask(new WriteRequest.Update(KEY, "", configMap("second"), options())));
        assertThat(readable.find(KEY)).isEqualTo(changed);
        ask(new WriteRequest.Delete(KEY, null, null, null, null, options()));
        assertThat(readable.find(KEY)).isNull();
    }

    @Test
    void theEntityOfAnEventAsksToStopAfterItsWrite() {
        ResourceKey key = new ResourceKey(Resources.EVENTS, "default", "started");
        TestProbe<ClusterSharding.ShardCommand> shard = testKit.createTestProbe();
        ActorRef<ObjectCommand> event = testKit.spawn(entity(key, shard, ResourceStrategy.PASSIVE, null));
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "Event");
        object.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());

        written(ask(event, "", new WriteRequest.Create(key, object, options())));

        shard.expectMessage(TIMEOUT, new ClusterSharding.Passivate<>(event));
    }

    /** A watch may show the change before the entity learns of its commit. */
    @Test
    void itsObjectIsNotReadableDuringAWrite() {
        ask(new WriteRequest.Create(KEY, configMap("first"), options()));
        journal.acknowledgement = new CompletableFuture<>();
        entity.tell(new ObjectCommand.Write(
                new WriteRequest.Update(KEY, "", configMap("second"), options()), "", replies.ref()));
        await().until(() -> journal.entries(KEY.path()) == 2);
        assertThat(readable.find(KEY)).isNull();

        journal.acknowledgement.complete(null);
        assertThat(written(replies.receiveMessage(TIMEOUT))).isEqualTo(readable.find(KEY));
    }

    /** In both cases another node may change the object. */
    @Test
    void itsObjectIsNotReadableWithoutALeaseOrAfterItsEnd() {
        ActorRef<ObjectCommand> passive = testKit.spawn(entity(ResourceStrategy.PASSIVE, null));
        ask(passive, "", new WriteRequest.Create(KEY, configMap("first"), options()));
        leased.set(false);
        assertThat(readable.find(KEY)).isNull();
        leased.set(true);
        assertThat(readable.find(KEY)).isNotNull();

        passive.tell(ObjectCommand.Stop.INSTANCE);
        replies.expectTerminated(passive, TIMEOUT);
        assertThat(readable.find(KEY)).isNull();
    }

    /** Its answer was late, and another client has written before it was sent again. */
    @Test
    void aRequestThatIsSentAgainDoesNotRevertTheNextOne() {
        ask(entity, "one", new WriteRequest.Create(KEY, configMap("first"), options()));
        WriteRequest change = new WriteRequest.Update(KEY, "", configMap("second"), options());
        StoredObject changed = written(ask(entity, "two", change));
        StoredObject next =
                written(ask(entity, "three", new WriteRequest.Update(KEY, "", configMap("third"), options())));
        assertThat(written(ask(entity, "two", change))).isEqualTo(changed);
        entity.tell(new ObjectCommand.Read(replies.ref()));
        assertThat(replies.receiveMessage(TIMEOUT)).isEqualTo(new ObjectCommand.Found(next));
    }

    /** Clients give up after three seconds, and a message to a shard that moves may be lost more than once. */
    @Test
    void onlyAJsonPatchIsSentOnce() {
        Duration left = Duration.ofSeconds(60);
        assertThat(EntityRequest.attempt(new WriteRequest.Create(KEY, configMap("first"), options()), left))
                .isEqualTo(Duration.ofMillis(500));
        assertThat(EntityRequest.attempt(null, left)).isEqualTo(Duration.ofMillis(500));
        assertThat(EntityRequest.attempt(
                        new WriteRequest.Patch(KEY, "", WriteRequest.PatchType.JSON, new byte[0], options()), left))
                .isEqualTo(left);
    }

    /** A refused write requests the shard to stop the entity; another write may arrive before that happens. */
    @Test
    void whoIsToldToStopWhileItClaimsAnswersFirst() {
        ActorRef<ObjectCommand> claiming = testKit.spawn(entity(new Claiming(claims, claimed, freed), null));
        claiming.tell(new ObjectCommand.Write(
                new WriteRequest.Create(KEY, configMap("first"), options()), "", replies.ref()));
        claiming.tell(ObjectCommand.Stop.INSTANCE);
        replies.expectNoMessage();
        claimed.complete(Map.of("/data/port", "80"));
        assertThat(replies.receiveMessage(TIMEOUT))
                .isInstanceOfSatisfying(
                        ObjectCommand.Answered.class,
                        answer -> assertThat(answer.written()
                                        .object()
                                        .tree()
                                        .at("/data/port")
                                        .asText())
                                .isEqualTo("80"));
        replies.expectTerminated(claiming, TIMEOUT);
    }

    @Test
    void answersADeletionWhenItsValuesAreFree() {
        claimed.complete(Map.of("/data/port", "80"));
        ActorRef<ObjectCommand> claiming = testKit.spawn(entity(new Claiming(claims, claimed, freed), null));
        written(ask(claiming, "", new WriteRequest.Create(KEY, configMap("first"), options())));
        WriteRequest delete = new WriteRequest.Delete(KEY, null, null, null, null, options());
        claiming.tell(new ObjectCommand.Write(delete, "", replies.ref()));
        replies.expectNoMessage();
        freed.complete(true);
        assertThat(replies.receiveMessage(TIMEOUT)).isInstanceOf(ObjectCommand.Answered.class);
    }

    /** Others must neither wait for its thread, nor change the object meanwhile. */
    @Test
    void readsAreAnsweredDuringASlowDecision() {
        CountDownLatch end = new CountDownLatch(1);
        ActorRef<ObjectCommand> slow = testKit.spawn(entity(new Slow(end), null));
        slow.tell(new ObjectCommand.Write(
                new WriteRequest.Create(KEY, configMap("first"), options()), "", replies.ref()));
        slow.tell(new ObjectCommand.Write(
                new WriteRequest.Create(KEY, configMap("second"), options()), "", replies.ref()));
        slow.tell(new ObjectCommand.Read(replies.ref()));
        assertThat(replies.receiveMessage(TIMEOUT)).isInstanceOf(ObjectCommand.Refused.class);
        end.countDown();
        assertThat(written(replies.receiveMessage(TIMEOUT)).tree().at("/data/k").asText())
                .isEqualTo("first");
        assertThat(replies.receiveMessage(TIMEOUT)).isInstanceOf(ObjectCommand.Refused.class);
    }

    @Test
    void writesOfALargeObjectAreNotDecidedOnTheThreadsOfActors() {
        List<String> threads = new CopyOnWriteArrayList<>();
        ActorRef<ObjectCommand> large = testKit.spawn(entity(
                new ResourceStrategy() {
                    @Override
                    public List<String> warnings(@Nullable JsonNode before, JsonNode next) {
                        threads.add(Thread.currentThread().getName());
                        return List.of();
                    }
                },
                null));

        written(ask(large, "", new WriteRequest.Create(KEY, configMap("x".repeat(LargeWork.BYTES)), options())));
        written(ask(large, "", new WriteRequest.Update(KEY, "", configMap("small"), options())));
        written(ask(large, "", new WriteRequest.Update(KEY, "", configMap("small again"), options())));

        assertThat(threads).map("troupe-large-decisions"::equals).containsExactly(true, true, false);
    }

    @Test
    void aWriteThatCannotReachAnotherNodeIsRefused() {
        ObjectNode large = configMap("é".repeat(1_100_000));

        assertThat(WriteSize.checked(new WriteRequest.Create(KEY, large, options())))
                .isBetween(2_200_000L, 2_201_000L);
        assertThatThrownBy(() -> WriteSize.checked(new WriteRequest.Create(KEY, large, options(), large)))
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(413));
    }

    @Test
    void aWriteWithManyValuesIsRefusedWhileAnotherOneWaits() {
        ObjectNode many = configMap("");
        IntStream.range(0, 20_000).forEach(i -> Json.child(many, "data").put("k" + i, ""));
        WriteRequest large = new WriteRequest.Create(KEY, many, options());
        WriteRequest small = new WriteRequest.Create(KEY, configMap(""), options());
        TreeBudget budget = new TreeBudget(1 << 20);
        CompletableFuture<String> first = new CompletableFuture<>();
        Supplier<CompletionStage<String>> send = () -> CompletableFuture.completedFuture("sent");

        assertThat(budget.admit(large, () -> first)).isNotDone();
        assertThat(budget.admit(large, send))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        ApiException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(429));
        assertThat(budget.admit(small, send)).isCompletedWithValue("sent");
        first.completeExceptionally(new IllegalStateException());
        assertThat(budget.admit(large, send)).isCompletedWithValue("sent");
    }

    private record Slow(CountDownLatch end) implements ResourceStrategy {
        @Override
        public boolean isSlow() {
            return true;
        }

        @Override
        public void prepareCreate(ObjectNode object, Instant now) {
            try {
                end.await();
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
