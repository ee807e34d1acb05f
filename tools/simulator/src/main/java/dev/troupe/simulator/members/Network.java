package dev.troupe.simulator.members;

import static dev.troupe.simulator.members.Agenda.SECOND;

import dev.troupe.persistence.replication.raft.MemberLinks;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Delays and reorders messages, and drops those on a link that is cut. */
final class Network {
    private static final IOException REFUSED = new IOException("Connection refused");

    private final Scenario scenario;
    private final int[][] cuts;

    Network(Scenario scenario, int machines) {
        this.scenario = scenario;
        this.cuts = new int[machines][machines];
    }

    /** Cuts one direction for a while. */
    void cut(int from, int to, long nanos) {
        cuts[from][to]++;
        scenario.agenda.after(nanos, () -> cuts[from][to]--);
    }

    boolean connects(ControlMachine one, ControlMachine other) {
        return one.hasPower()
                && other.hasPower()
                && cuts[one.number][other.number] + cuts[other.number][one.number] == 0;
    }

    void send(ControlMachine from, ControlMachine to, JvmClock receiver, Runnable message) {
        if (cuts[from.number][to.number] == 0) {
            receiver.post(from.random.nextLong(scenario.limits.latency()), message);
        }
    }

    /** The JVM whose log has this address, if there is one. */
    @Nullable
    Jvm listening(String address) {
        return scenario.machine(address).jvm;
    }

    /** The requests of a process to members. */
    MemberLinks links(ControlMachine from, JvmClock clock) {
        return new MemberLinks() {
            @Override
            public CompletableFuture<byte[]> ask(String address, String group, byte[] question, Duration timeout) {
                return call(
                        address,
                        timeout,
                        log -> inGroup(log, group)
                                .thenCompose(_ -> log.listener().answer(question)));
            }

            @Override
            public CompletableFuture<?> append(String address, String group, byte[] entry, Duration timeout) {
                return queued(from, clock).thenCompose(_ -> call(address, timeout, log -> log.append(entry)));
            }

            @Override
            public String groupAt(String address) throws IOException {
                return clock.result(call(
                                address, Duration.ofSeconds(30), log -> CompletableFuture.completedFuture(group(log))))
                        .orElseThrow(() -> REFUSED);
            }

            private <T> CompletableFuture<T> call(
                    String address, Duration timeout, Function<ModelLog, CompletionStage<T>> request) {
                CompletableFuture<T> response = new CompletableFuture<>();
                ControlMachine to = scenario.machine(address);
                Jvm server = to.jvm;
                if (server != null
                        && from.breaks()) { // a slow member may get the request after those of the next start
                    scenario.agenda.after(0, from::kill);
                    server.clock.post(from.random.nextLong(8 * SECOND), () -> {
                        CompletionStage<T> _ = request.apply(server.log());
                    });
                } else if (server != null) {
                    send(
                            from,
                            to,
                            server.clock,
                            () -> request.apply(server.log())
                                    .whenComplete((result, failure) -> send(to, from, clock, () -> {
                                        if (failure == null) {
                                            response.complete(result);
                                        } else {
                                            response.completeExceptionally(failure);
                                        }
                                    })));
                } else if (connects(from, to)) {
                    send(to, from, clock, () -> response.completeExceptionally(REFUSED));
                }
                return clock.orTimeout(response, timeout);
            }

            @Override
            public void close() {
                // There are no connections.
            }
        };
    }

    /** Completes when a command has passed the queues of its sender. */
    private CompletableFuture<Void> queued(ControlMachine from, JvmClock clock) {
        long longest = Math.min(from.congestedUntil - scenario.now(), 5 * SECOND);
        return CompletableFuture.runAsync(
                () -> {}, longest > 0 ? task -> clock.post(from.random.nextLong(longest), task) : Runnable::run);
    }

    private static String group(ModelLog log) {
        return log.listener().flushed().state().group();
    }

    private static CompletableFuture<?> inGroup(ModelLog log, String group) {
        return group(log).equals(group)
                ? CompletableFuture.completedFuture(group)
                : CompletableFuture.failedFuture(new IOException("it is in another group"));
    }
}
