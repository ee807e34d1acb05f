package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.resource.plan.ObjectEngine;
import dev.troupe.resource.plan.ResourceStrategy;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import dev.troupe.testkit.RecordedEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An entity with a controller, and a journal that can fail on request. */
class ObjectEntityTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final ResourceKey KEY = new ResourceKey("configmaps", "default", "settings");

    private final ActorTestKit testKit = ActorTestKit.create();
    private final FailingJournal journal = new FailingJournal();
    private final ManualClock clock = new ManualClock();
    private final TestProbe<String> told = testKit.createTestProbe();
    private final TestProbe<ObjectCommand.Reply> replies = testKit.createTestProbe();
    private final CompletableFuture<Map<String, String>> claimed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> freed = new CompletableFuture<>();
    private final AtomicInteger claims = new AtomicInteger();
    private final AtomicBoolean leased = new AtomicBoolean(true);
    private final ReadableObjects readable = new ReadableObjects(leased::get);
    private final ActorRef<ObjectCommand> entity = testKit.spawn(entity(ResourceStrategy.PASSIVE, this::telling));

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    private Behavior<ObjectCommand> entity(ResourceStrategy rules, @Nullable Controller controller) {
        return entity(KEY, testKit.createTestProbe(), rules, controller);
    }

    private Behavior<ObjectCommand> entity(
            ResourceKey key,
            TestProbe<ClusterSharding.ShardCommand> shard,
            ResourceStrategy rules,
            @Nullable Controller controller) {
        KindDefinition kind = Kinds.builtIn().get(key.resource());
        ObjectEngine engine = new ObjectEngine(kind, rules, () -> "uid-1");
        InMemoryCluster cluster = new InMemoryCluster(clock);
        Controller.Context context = new Controller.Context(cluster, cluster, new RecordedEvents(), clock);
        ActiveKind active = new ActiveKind(kind, engine, controller, () -> context);
        return ObjectEntity.create(
                new EntityContext<>(Region.PASSIVE.typeKey(), key.path(), shard.ref()),
                new EntityHost(resource -> active, journal, leased::get, clock, new ExecutedWrites(), readable));
    }

    /** A controller that forwards the content of its object. */
    private Behavior<Controller.SelfChanged> telling(ResourceKey key, Controller.Context context) {
        return Behaviors.receiveMessage(changed -> {
            told.ref().tell(changed.object().tree().at("/data/k").asText());
            return Behaviors.same();
        });
    }

    private WriteOptions options() {
        return new WriteOptions(
                new UserInfo("alice", List.of()),
                false,
                "test",
                false,
                FieldValidation.STRICT,
                clock.instant().plusSeconds(60));
    }

    private static ObjectNode configMap(String value) {
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        object.putObject("metadata").put("name", KEY.name()).put("namespace", KEY.namespace());
        object.putObject("data").put("k", value);
        return object;
    }

    private ObjectCommand.Reply ask(WriteRequest request) {
        return ask(entity, "", request);
    }

    private ObjectCommand.Reply ask(ActorRef<ObjectCommand> receiver, String id, WriteRequest request) {
        receiver.tell(new ObjectCommand.Write(request, id, replies.ref()));
        return replies.receiveMessage(PATIENCE);
    }

    private static StoredObject written(ObjectCommand.Reply reply) {
        assertThat(reply).isInstanceOf(ObjectCommand.Answered.class);
        return ((ObjectCommand.Answered) reply).written().object();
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

        shard.expectMessage(PATIENCE, new ClusterSharding.Passivate<>(event));
    }

    /** A watch may show the change before the entity learns of its commit. */
    @Test
    void itsObjectIsNotReadableDuringAWrite() {
        ask(new WriteRequest.Create(KEY, configMap("first"), options()));
        journal.acknowledgement = new CompletableFuture<>();
        entity.tell(new ObjectCommand.Write(
                new WriteRequest.Update(KEY, "", configMap("second"), options()), "", replies.ref()));
        await().until(() ->
                journal.last(KEY.path()).toCompletableFuture().join().number() == 2);
        assertThat(readable.find(KEY)).isNull();

        journal.acknowledgement.complete(null);
        assertThat(written(replies.receiveMessage(PATIENCE))).isEqualTo(readable.find(KEY));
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
        replies.expectTerminated(passive, PATIENCE);
        assertThat(readable.find(KEY)).isNull();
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
        assertThat(replies.receiveMessage(PATIENCE)).isEqualTo(new ObjectCommand.Found(next));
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

    @Test
    void aFailedWriteLeavesTheObjectAController() {
        assertThat(ask(new WriteRequest.Create(KEY, configMap("first"), options())))
                .isInstanceOf(ObjectCommand.Answered.class);
        told.expectMessage(PATIENCE, "first");

        journal.failNextWrite.set(true);
        assertThat(ask(new WriteRequest.Update(KEY, "", configMap("lost"), options())))
                .isInstanceOf(ObjectCommand.Refused.class);
        told.expectMessage(PATIENCE, "first"); // the entity has read its last entry again

        assertThat(ask(new WriteRequest.Update(KEY, "", configMap("second"), options())))
                .isInstanceOf(ObjectCommand.Answered.class);
        told.expectMessage(PATIENCE, "second");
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
        assertThat(replies.receiveMessage(PATIENCE)).isInstanceOf(ObjectCommand.Refused.class);
        assertThat(replies.receiveMessage(PATIENCE))
                .isInstanceOfSatisfying(
                        ObjectCommand.Found.class,
                        found -> assertThat(found.object().tree().at("/data/k").asText())
                                .isEqualTo("first"));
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
        assertThat(replies.receiveMessage(PATIENCE))
                .isInstanceOfSatisfying(
                        ObjectCommand.Answered.class,
                        answer -> assertThat(answer.written()
                                        .object()
                                        .tree()
                                        .at("/data/port")
                                        .asText())
                                .isEqualTo("80"));
        replies.expectTerminated(claiming, PATIENCE);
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
        assertThat(replies.receiveMessage(PATIENCE)).isInstanceOf(ObjectCommand.Answered.class);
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
        assertThat(replies.receiveMessage(PATIENCE)).isInstanceOf(ObjectCommand.Refused.class);
        end.countDown();
        assertThat(written(replies.receiveMessage(PATIENCE))
                        .tree()
                        .at("/data/k")
                        .asText())
                .isEqualTo("first");
        assertThat(replies.receiveMessage(PATIENCE)).isInstanceOf(ObjectCommand.Refused.class);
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
