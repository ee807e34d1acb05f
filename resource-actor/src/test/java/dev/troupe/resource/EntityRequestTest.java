package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.FieldValidation;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.node.LocalNodeLease;
import dev.troupe.protocol.node.NodeLease;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.object.WriteResponse;
import dev.troupe.resource.ObjectCommand.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class EntityRequestTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Reply ANSWER = new ObjectCommand.Refused(new byte[0]);

    private static final ResourceKey KEY = new ResourceKey("pods", "a", "b");

    private final WriteResponseCache executed = new WriteResponseCache();
    private final TestProbe<ShardingEnvelope<ObjectCommand>> region = KIT.createTestProbe();
    private volatile boolean nodeLost;
    private volatile boolean leased = true;
    private volatile Instant now = Instant.EPOCH;
    private final InstantSource clock = () -> now;

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private CompletionStage<Reply> read(Duration limit) {
        return start(null, limit);
    }

    private CompletionStage<Reply> start(@Nullable WriteRequest request, Duration limit) {
        return new EntityRequest(
                        KIT.system(),
                        region.ref(),
                        KEY,
                        request,
                        new RequestStart(10, () -> nodeLost, Set.of()),
                        () -> leased,
                        executed,
                        now.plus(limit),
                        clock)
                .start();
    }

    /** Answers a write after this number of its messages; returns the message. A JSON patch is sent only once. */
    private ObjectCommand.Write answerWriteAfter(int messages) {
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", KEY.name());
        WriteOptions options = new WriteOptions(
                new UserInfo("alice", List.of()), false, "test", false, FieldValidation.STRICT, now.plus(TIMEOUT));
        WriteRequest.PatchType type = messages == 1 ? WriteRequest.PatchType.JSON : WriteRequest.PatchType.MERGE;
        CompletionStage<Reply> result = start(new WriteRequest.Patch(KEY, "", type, new byte[0], options), TIMEOUT);
        ObjectCommand.Write write = (ObjectCommand.Write)
                region.receiveSeveralMessages(messages).getFirst().message();
        WriteResponse response = new WriteResponse(StoredObject.of(KEY, pod), WriteResponse.Outcome.CREATED, List.of());
        executed.add(write.id(), response, now);
        write.replyTo().tell(new ObjectCommand.Answered(response));
        assertThat(result).succeedsWithin(TIMEOUT);
        return write;
    }

    @Test
    void aWriteThatCannotReachAnotherNodeIsNotSent() {
        WriteOptions options = WriteOptions.internal("test", now);
        WriteRequest patch =
                new WriteRequest.Patch(KEY, "", WriteRequest.PatchType.MERGE, new byte[4_000_001], options);

        assertThatThrownBy(() -> start(patch, TIMEOUT)).hasMessageContaining("Request entity too large");
    }

    @Test
    void theResponseToAnOnlyMessageIsNotKept() {
        assertThat(executed.answer(answerWriteAfter(1), null)).isNull();
    }

    @Test
    void theResponseIsKeptForAFurtherMessage() {
        assertThat(executed.answer(answerWriteAfter(2), null)).isNotNull();
    }

    /** The first message of a patch gets no answer, and the object then has this revision. */
    private CompletionStage<Reply> patchAtLostNode(long revision) {
        nodeLost = true;
        WriteOptions options = new WriteOptions(
                new UserInfo("alice", List.of()), false, "test", false, FieldValidation.STRICT, now.plus(TIMEOUT));
        CompletionStage<Reply> result =
                start(new WriteRequest.Patch(KEY, "", WriteRequest.PatchType.MERGE, new byte[0], options), TIMEOUT);
        assertThat(region.receiveMessage().message()).isInstanceOf(ObjectCommand.Write.class);
        ObjectNode pod = Json.object().put("apiVersion", "v1").put("kind", "Pod");
        pod.putObject("metadata").put("name", KEY.name());
        WriteResponse stored = new WriteResponse(StoredObject.of(KEY, pod), WriteResponse.Outcome.CREATED, List.of());
        nextSender().tell(new ObjectCommand.Found(stored.at(revision).object()));
        return result;
    }

    @Test
    void aWriteThatALostNodeMayHaveStoredIsNotExecutedAgain() {
        assertThat(patchAtLostNode(11))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("may have been stored");
    }

    @Test
    void aWriteThatALostNodeHasNotStoredIsSentAgain() {
        CompletionStage<Reply> result = patchAtLostNode(10);
        ObjectCommand command;
        do {
            command = region.receiveMessage().message();
        } while (command instanceof ObjectCommand.Read);
        ((ObjectCommand.Write) command).replyTo().tell(ANSWER);
        assertThat(result).succeedsWithin(TIMEOUT).isSameAs(ANSWER);
    }

    private ActorRef<Reply> nextSender() {
        return ((ObjectCommand.Read) region.receiveMessage().message()).replyTo();
    }

    @Test
    void isSentAgainAndStillAcceptsTheFirstAnswer() {
        CompletionStage<Reply> result = read(TIMEOUT);
        ActorRef<Reply> first = nextSender();
        nextSender();
        first.tell(ANSWER);
        assertThat(result).succeedsWithin(TIMEOUT).isSameAs(ANSWER);
    }

    @Test
    void waitsTwoSecondsForTheLeaseOfTheEntitysNode() {
        CompletionStage<Reply> result = read(TIMEOUT);
        nextSender().tell(new ObjectCommand.Unsure());
        ActorRef<Reply> second = nextSender();
        assertThat(result).isNotDone();
        now = now.plusSeconds(2);
        second.tell(new ObjectCommand.Unsure());
        assertThat(result).succeedsWithin(TIMEOUT).isInstanceOf(ObjectCommand.Unsure.class);
    }

    @Test
    void withoutAMajorityItDoesNotWaitForItsDeadline() {
        leased = false;
        CompletionStage<Reply> result = read(TIMEOUT);
        nextSender();
        now = now.plusSeconds(2);
        assertThat(result)
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("cannot reach most control nodes");
    }

    @Test
    void aMajorityThatStaysAwayIsReportedWithoutRetries() {
        AtomicLong nanos = new AtomicLong();
        NodeLease lease = new LocalNodeLease(nanos::get);
        nanos.set(Duration.ofSeconds(8).toNanos());
        assertThat(EntityRequest.withoutLease(lease, "").passesSoon()).isTrue();
        nanos.incrementAndGet();
        ApiException refusal = EntityRequest.withoutLease(lease, "");
        assertThat(refusal.code()).isEqualTo(503);
        assertThat(refusal.passesSoon()).isFalse();
        assertThat(refusal.retryAfterSeconds()).as("for the node's own steps").isPositive();
    }

    /** The first of this many messages of a patch gets an answer. */
    private CompletionStage<Reply> answerFirstOf(int messages, Reply reply) {
        WriteOptions options = new WriteOptions(
                new UserInfo("alice", List.of()), false, "test", false, FieldValidation.STRICT, now.plus(TIMEOUT));
        WriteRequest.PatchType type = messages == 1 ? WriteRequest.PatchType.JSON : WriteRequest.PatchType.MERGE;
        CompletionStage<Reply> result = start(new WriteRequest.Patch(KEY, "", type, new byte[0], options), TIMEOUT);
        ((ObjectCommand.Write)
                        region.receiveSeveralMessages(messages).getFirst().message())
                .replyTo()
                .tell(reply);
        return result;
    }

    @Test
    void aWriteIsSaidToBeNotWrittenOnlyIfNoFurtherMessageCarriesIt() {
        Reply notWritten = ObjectCommand.Refused.of(EntityFailures.notWritten(KEY, new IllegalStateException("away")));
        assertThat(answerFirstOf(1, notWritten)).succeedsWithin(TIMEOUT).isSameAs(notWritten);
        assertThat(answerFirstOf(2, notWritten))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("may have been stored")
                .withMessageNotContaining("not written");
    }

    @Test
    void failsAtItsDeadline() {
        assertThat(read(Duration.ZERO))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("did not answer in time");
    }
}
