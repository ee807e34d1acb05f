package dev.troupe.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairQueuesTest {
    private static final QueueSettings ONE_EACH = new QueueSettings(64, 1, 100);
    private static final long GREEDY = 5L << 1;
    private static final long MODEST = 6L << 1;

    private final AtomicLong nanos = new AtomicLong();
    private final List<String> started = new ArrayList<>();

    private FairQueues queues(QueueSettings settings, int seats) {
        return new FairQueues(nanos::get, settings, seats, Integer.MAX_VALUE);
    }

    private SeatRequest enter(FairQueues queues, long flow, int seats, String name) {
        return Objects.requireNonNull(queues.enter(flow, seats, () -> started.add(name)));
    }

    private void pass(int millis) {
        nanos.addAndGet(millis * 1_000_000L);
    }

    @Test
    void aModestFlowOvertakesAGreedyOne() {
        FairQueues queues = queues(ONE_EACH, 1);
        SeatRequest first = enter(queues, GREEDY, 1, "first");
        assertThat(first.waited).isFalse();
        for (int i = 0; i < 50; i++) {
            assertThat(enter(queues, GREEDY, 1, "greedy").waited).isTrue();
        }
        pass(10);
        enter(queues, MODEST, 1, "modest");
        pass(10);
        queues.leave(first);
        assertThat(started).containsExactly("modest");
        queues.leave(first);
        assertThat(started).as("left twice").hasSize(1);
    }

    /**
     * 200 connections of one client list again and again; each list has five seats for a second. The figure does not depend
     * on the speed of any machine: how many lists start between the arrival and the start of another client's request.
     */
    @ParameterizedTest
    @ValueSource(ints = {8, 49, 300})
    void hardlyAnyLongRequestStartsBeforeThatOfAnotherFlow(int limit) {
        FairQueues queues = queues(new QueueSettings(128, 6, 50), limit);
        PriorityQueue<Ending> endings = new PriorityQueue<>(Comparator.comparingLong(Ending::nanos));
        Random random = new Random(17);
        int[] lists = new int[1];
        Runnable[] list = new Runnable[1];
        list[0] = () -> {
            SeatRequest[] self = new SeatRequest[1];
            Runnable start = () -> {
                lists[0]++;
                long end = nanos.get() + 800_000_000 + random.nextInt(400_000_000);
                endings.add(new Ending(end, () -> {
                    queues.leave(self[0]);
                    list[0].run();
                }));
            };
            self[0] = enter(queues, 0x1234_5678_9abc_def0L, 5, start);
            if (!self[0].waited) {
                start.run();
            }
        };
        for (int i = 0; i < 200; i++) {
            list[0].run();
        }
        int peak = 0;
        for (int modest = 0; modest < 100; modest++) {
            for (int i = 0; i < 50; i++) {
                next(endings);
            }
            int before = lists[0];
            AtomicBoolean begun = new AtomicBoolean();
            SeatRequest request =
                    Objects.requireNonNull(queues.enter(0x0fed_cba9_8765_4321L + modest, 1, () -> begun.set(true)));
            while (request.waited && !begun.get()) {
                next(endings);
            }
            peak = Math.max(peak, lists[0] - before);
            queues.leave(request);
        }
        assertThat(peak).isLessThanOrEqualTo(1);
    }

    @Test
    void flowsThatAlwaysComeBackDoNotStarveALongQueue() {
        FairQueues queues = queues(ONE_EACH, 1);
        int[] greedy = new int[1];
        SeatRequest[] served = new SeatRequest[1];
        for (int i = 0; i < 100; i++) {
            SeatRequest[] self = new SeatRequest[1];
            self[0] = enter(queues, GREEDY, 1, () -> {
                greedy[0]++;
                served[0] = self[0];
            });
            served[0] = self[0].waited ? served[0] : self[0];
        }
        SeatRequest[] modest = new SeatRequest[2];
        for (int round = 0; round < 150; round++) {
            for (int i = 0; i < modest.length; i++) {
                int index = i;
                if (modest[i] == null) {
                    modest[i] = enter(queues, MODEST + 2L * i, 1, () -> served[0] = modest[index]);
                }
            }
            pass(10);
            SeatRequest ended = served[0];
            for (int i = 0; i < modest.length; i++) {
                modest[i] = modest[i] == ended ? null : modest[i];
            }
            queues.leave(ended);
        }
        assertThat(greedy[0]).isBetween(40, 60);
    }

    private record Ending(long nanos, Runnable action) {}

    private void next(PriorityQueue<Ending> endings) {
        Ending ending = endings.remove();
        nanos.set(ending.nanos());
        ending.action().run();
    }

    private SeatRequest enter(FairQueues queues, long flow, int seats, Runnable start) {
        return Objects.requireNonNull(queues.enter(flow, seats, start));
    }

    @Test
    void flowsGetEqualPartsWhateverTheirRequestsCost() {
        FairQueues queues = queues(new QueueSettings(64, 1, 1000), 4);
        List<SeatRequest> served = new ArrayList<>();
        int[] seatMillis = new int[2];
        for (int i = 0; i < 400; i++) {
            for (int flow = 0; flow < 2; flow++) {
                int index = flow;
                int seats = flow == 0 ? 4 : 1;
                SeatRequest[] self = new SeatRequest[1];
                self[0] = queues.enter(flow == 0 ? GREEDY : MODEST, seats, () -> {
                    served.add(self[0]);
                    seatMillis[index] += 5 * seats;
                });
                if (!Objects.requireNonNull(self[0]).waited) {
                    served.add(self[0]);
                }
            }
        }
        for (int round = 0; round < 150; round++) {
            pass(5);
            List<SeatRequest> ended = List.copyOf(served);
            served.clear();
            ended.forEach(queues::leave);
        }
        assertThat((double) seatMillis[0] / seatMillis[1]).isBetween(0.7, 1.5);
    }

    @Test
    void fullQueuesRefuseAndLevelsWithoutQueuesDoSoAtOnce() {
        FairQueues queues = queues(new QueueSettings(1, 1, 2), 1);
        SeatRequest first = enter(queues, GREEDY, 1, "first");
        SeatRequest second = enter(queues, GREEDY, 1, "second");
        enter(queues, GREEDY, 1, "third");
        assertThat(queues.enter(GREEDY, 1, () -> {})).isNull();
        assertThat(queues.cancel(second)).isTrue();
        assertThat(queues.cancel(first)).as("it is served").isFalse();
        queues.leave(first);
        assertThat(started).containsExactly("third");

        FairQueues none = queues(QueueSettings.NONE, 2);
        enter(none, GREEDY, 1, "one");
        assertThat(none.enter(GREEDY, 2, () -> {})).isNull();
        enter(none, GREEDY, 1, "two");
        assertThat(none.enter(GREEDY, 1, () -> {})).isNull();
        assertThat(none.usage()).isEqualTo(new FairQueues.Usage(2, 2, 0, 2));
    }

    @Test
    void aRequestThatNeedsMoreSeatsThanThereAreIsServedAlone() {
        FairQueues queues = queues(ONE_EACH, 2);
        SeatRequest small = enter(queues, GREEDY, 1, "small");
        SeatRequest wide = enter(queues, MODEST, 5, "wide");
        assertThat(wide.waited).isTrue();
        queues.leave(small);
        assertThat(started).containsExactly("wide");
        assertThat(enter(queues, GREEDY, 1, "later").waited).isTrue();
        queues.limit(6);
        assertThat(started).containsExactly("wide", "later");
    }

    @Test
    void fewWideRequestsAreWorkedOnAtTheSameTime() {
        FairQueues queues = new FairQueues(nanos::get, ONE_EACH, 100, 1);
        SeatRequest list = enter(queues, GREEDY, 5, "list");
        SeatRequest next = enter(queues, GREEDY, 5, "next");
        assertThat(next.waited).isTrue();
        assertThat(enter(queues, MODEST, 1, "small").waited).isFalse();
        queues.worked(list);
        queues.worked(list);
        assertThat(started).containsExactly("next");
        assertThat(queues.usage().usedSeats())
                .as("the client still reads the first list")
                .isEqualTo(11);
        enter(queues, GREEDY, 5, "last");
        queues.leave(list);
        assertThat(started).hasSize(1);
        queues.leave(next);
        assertThat(started).containsExactly("next", "last");
    }

    @Test
    void aHandHasDifferentQueuesAndHandsRarelyAgree() {
        long seed = Long.getLong("troupe.random.seed", 1);
        Random random = new Random(seed);
        QueueSettings settings = new QueueSettings(128, 6, 50);
        int[] used = new int[128];
        int same = 0;
        int[] fixed = settings.hand(random.nextLong());
        for (int i = 0; i < 20_000; i++) {
            int[] hand = settings.hand(random.nextLong());
            assertThat(IntStream.of(hand).distinct().count()).as("seed " + seed).isEqualTo(6);
            for (int queue : hand) {
                used[queue]++;
            }
            same += IntStream.of(fixed).allMatch(queue -> IntStream.of(hand).anyMatch(other -> other == queue)) ? 1 : 0;
        }
        assertThat(same).as("seed " + seed).isLessThanOrEqualTo(1);
        assertThat(Arrays.stream(used).min().orElseThrow()).as("seed " + seed).isGreaterThan(700);
        assertThat(Arrays.stream(used).max().orElseThrow()).as("seed " + seed).isLessThan(1200);
    }
}
