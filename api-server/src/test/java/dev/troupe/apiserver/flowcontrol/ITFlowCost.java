package dev.troupe.apiserver.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.DefaultFlowControl;
import dev.troupe.api.Json;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import io.vertx.core.http.HttpMethod;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Flow control costs a request that need not wait less than half of the parsing of a small object, in a JVM that has optimized both. */
@Tag("optimized")
final class ITFlowCost {
    private static final int LEAST_ROUNDS = 100;
    private static final int MOST_ROUNDS = 2000;
    private static final int CALLS = 5000;

    private static final String OBJECT = """
            {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","namespace":"web","labels":{"app":"web"}},\
            "data":{"text":"%s"}}""".formatted("x".repeat(440));

    @Test
    void aRequestThatNeedNotWaitCostsLessThanHalfOfTheParsingOfItsBody() {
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

        // The fastest rounds count: the others shared the processor, or ran before the code was compiled.
        long passing = Long.MAX_VALUE;
        long parsing = Long.MAX_VALUE;
        for (int round = 0; round < LEAST_ROUNDS || (round < MOST_ROUNDS && passing >= parsing / 2); round++) {
            passing = Math.min(passing, nanos(pass));
            parsing = Math.min(parsing, nanos(() -> Json.read(OBJECT)));
        }
        System.out.println("flow control: " + passing + " ns for each request; parsing: " + parsing + " ns");
        assertThat(passing).isLessThan(parsing / 2);
    }

    private static long nanos(Supplier<?> call) {
        long begin = System.nanoTime();
        for (int i = 0; i < CALLS; i++) {
            Objects.requireNonNull(call.get());
        }
        return (System.nanoTime() - begin) / CALLS;
    }
}
