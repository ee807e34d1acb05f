package dev.troupe.apiserver.flowcontrol;

import dev.troupe.api.DefaultFlowControl;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;

/** Measures what flow control costs a request that need not wait, without server and network. */
@Command(name = "flow-control", description = "Flow control of a request, compared with the parsing of a small object.")
public final class FlowControlBenchmark implements Callable<Integer> {
    private static final int ROUNDS = 9;
    private static final int CALLS = 200_000;

    private static final String OBJECT = """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"web","labels":{"app":"web"}},\
            "data":{"text":"%s"}}""".formatted("x".repeat(440));

    @Override
    public Integer call() throws Exception {
        FlowConfiguration flows =
                FlowConfiguration.EMPTY.next(new HashMap<>(DefaultFlowControl.all()), 600, System::nanoTime);
        // Nearly the last schema matches, so that all others are tried before.
        UserInfo caller = new UserInfo("bob", List.of("developers", "system:authenticated"));
        RequestInfo request = RequestInfo.of(HttpMethod.GET, "/api/v1/namespaces/web/pods/a", Query.parse(null));
        Supplier<?> pass = () -> {
            FlowConfiguration.Route route = flows.route(request, caller);
            FairQueues queues = route.level().queues();
            queues.leave(Objects.requireNonNull(
                    queues.enter(FlowHash.of(17, route.schema().name(), caller.user()), 1, () -> {})));
            return route;
        };
        Callable<PairedMeasurement> rounds =
                () -> PairedMeasurement.inTurns(ROUNDS, () -> nanos(pass), () -> nanos(() -> Json.read(OBJECT)));
        rounds.call(); // The JVM compiles the code meanwhile.
        System.out.println("flow-control " + rounds.call().line("ns"));
        return 0;
    }

    private static double nanos(Supplier<?> call) {
        long begin = System.nanoTime();
        for (int i = 0; i < CALLS; i++) {
            Objects.requireNonNull(call.get());
        }
        return (System.nanoTime() - begin) / (double) CALLS;
    }
}
