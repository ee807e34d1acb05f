package dev.troupe.nodeprocess.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.testkit.Metrics;
import java.util.concurrent.CountDownLatch;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MailboxMetricsTest {
    private static final int MESSAGES = 5;

    private final ActorTestKit testKit = ActorTestKit.create();
    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch finish = new CountDownLatch(1);

    @AfterEach
    void stop() {
        finish.countDown();
        testKit.shutdownTestKit();
    }

    /** Passes messages on to a child that is busy with the first one. */
    private Behavior<String> agent() {
        return Behaviors.setup(context -> {
            ActorRef<String> worker = context.spawn(Behaviors.receiveMessage(this::handle), "worker");
            return Behaviors.receiveMessage(message -> {
                worker.tell(message);
                return Behaviors.same();
            });
        });
    }

    private Behavior<String> handle(String message) throws InterruptedException {
        begun.countDown();
        finish.await();
        return Behaviors.same();
    }

    private static double waiting() {
        return Metrics.value("troupe_mailbox_messages", "actors", "node-agent");
    }

    @Test
    void countsWhatWaitsForAnActorAndItsChildren() throws InterruptedException {
        MailboxMetrics.follow(testKit.system());
        ActorRef<String> agent = testKit.system().systemActorOf(agent(), "node-agent", Props.empty());
        for (int i = 0; i < MESSAGES; i++) {
            agent.tell("work");
        }
        begun.await();
        await().until(() -> waiting() == MESSAGES - 1);
        finish.countDown();
        await().until(() -> waiting() == 0);
        assertThat(Metrics.value("troupe_mailbox_messages", "actors", "scheduler"))
                .as("no scheduler runs here")
                .isZero();
    }
}
