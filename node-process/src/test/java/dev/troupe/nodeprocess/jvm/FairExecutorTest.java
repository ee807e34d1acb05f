package dev.troupe.nodeprocess.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FairExecutorTest {
    private static final int THREADS = 2;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** With the dispatcher of a node. */
    private final ActorTestKit actors = ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.default-dispatcher.fork-join-executor.parallelism-max = " + THREADS)
                    .withFallback(ConfigFactory.defaultApplication().withOnlyPath("pekko.actor.default-dispatcher")));

    private final Set<String> busyThreads = ConcurrentHashMap.newKeySet();
    private volatile boolean over;

    @AfterEach
    void stop() {
        over = true;
        actors.shutdownTestKit();
    }

    /** Its mailbox is never empty. */
    private Behavior<String> busy(CountDownLatch started) {
        return Behaviors.receive((context, message) -> {
            if (message.equals("first")) {
                busyThreads.add(Thread.currentThread().getName());
                started.countDown();
                started.await(); // so each has its own thread
            }
            if (!over) {
                context.getSelf().tell("next");
            }
            return Behaviors.same();
        });
    }

    @Test
    void busyActorsOnAllThreadsLeaveTimeForOtherWork() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(THREADS);
        for (int i = 0; i < THREADS; i++) {
            actors.spawn(busy(started)).tell("first");
        }
        assertThat(started.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        Set<String> servingThreads = new HashSet<>();
        // The pool has several queues for other threads, and each of these always uses the same one.
        for (int i = 0; i < 100; i++) {
            CompletableFuture<String> ranOn = new CompletableFuture<>();
            Thread.ofPlatform()
                    .start(() -> actors.system()
                            .executionContext()
                            .execute(() -> ranOn.complete(Thread.currentThread().getName())));

            assertThat(ranOn).succeedsWithin(LIMIT).asString().contains("pekko.actor.default-dispatcher");
            servingThreads.add(ranOn.join());
        }
        assertThat(servingThreads).as("not only a spare thread serves others").containsAnyElementsOf(busyThreads);
    }

    @Test
    void actorsThatNeverReturnDoNotTakeAllThreads() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(THREADS + 1);
        for (int i = 0; i <= THREADS; i++) {
            actors.system().executionContext().execute(() -> {
                started.countDown();
                while (!over) {
                    Thread.yield();
                }
            });
        }
        assertThat(started.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        CompletableFuture<String> answer = new CompletableFuture<>();
        actors.system().executionContext().execute(() -> answer.complete("served"));
        assertThat(answer).succeedsWithin(LIMIT);
    }
}
