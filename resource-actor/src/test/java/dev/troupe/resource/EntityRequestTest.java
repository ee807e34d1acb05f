package dev.troupe.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import dev.troupe.resource.ObjectCommand.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class EntityRequestTest {
    private static final ActorTestKit KIT = ActorTestKit.create();
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Reply ANSWER = new ObjectCommand.Refused(new byte[0]);

    private final TestProbe<ShardingEnvelope<ObjectCommand>> region = KIT.createTestProbe();
    private volatile Instant now = Instant.EPOCH;
    private final InstantSource clock = () -> now;

    @AfterAll
    static void stop() {
        KIT.shutdownTestKit();
    }

    private CompletionStage<Reply> read(Duration limit) {
        return new EntityRequest(
                        KIT.system(), region.ref(), new ResourceKey("pods", "a", "b"), null, now.plus(limit), clock)
                .start();
    }

    private ActorRef<Reply> nextSender() {
        return ((ObjectCommand.Read) region.receiveMessage().message()).replyTo();
    }

    @Test
    void isSentAgainAndStillAcceptsTheFirstAnswer() {
        CompletionStage<Reply> result = read(PATIENCE);
        ActorRef<Reply> first = nextSender();
        nextSender();
        first.tell(ANSWER);
        assertThat(result).succeedsWithin(PATIENCE).isSameAs(ANSWER);
    }

    @Test
    void waitsTwoSecondsForTheLeaseOfTheEntitysNode() {
        CompletionStage<Reply> result = read(PATIENCE);
        nextSender().tell(new ObjectCommand.Unsure());
        ActorRef<Reply> second = nextSender();
        assertThat(result).isNotDone();
        now = now.plusSeconds(2);
        second.tell(new ObjectCommand.Unsure());
        assertThat(result).succeedsWithin(PATIENCE).isInstanceOf(ObjectCommand.Unsure.class);
    }

    @Test
    void failsAtItsDeadline() {
        assertThat(read(Duration.ZERO))
                .failsWithin(PATIENCE)
                .withThrowableThat()
                .withMessageContaining("did not answer in time");
    }
}
