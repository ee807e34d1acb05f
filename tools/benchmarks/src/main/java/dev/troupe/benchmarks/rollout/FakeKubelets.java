package dev.troupe.benchmarks.rollout;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Http2Client;
import dev.troupe.benchmarks.client.Http2Client.Call;
import io.vertx.core.http.HttpMethod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** The writes of all kubelets, as kwok fakes them: one makes a pod Ready, one removes it. Runs on the client's thread. */
final class FakeKubelets implements Progress.Kubelets {
    private static final int NOT_FOUND = 404;
    private static final int BYTE = 256;
    private static final String STATUS = """
            {"status":{"phase":"Running","hostIP":"192.0.2.1","hostIPs":[{"ip":"192.0.2.1"}],\
            "podIP":"@IP","podIPs":[{"ip":"@IP"}],"startTime":"@NOW","conditions":[\
            {"type":"Initialized","status":"True","lastTransitionTime":"@NOW"},\
            {"type":"Ready","status":"True","lastTransitionTime":"@NOW"},\
            {"type":"ContainersReady","status":"True","lastTransitionTime":"@NOW"},\
            {"type":"PodScheduled","status":"True","lastTransitionTime":"@NOW"}],\
            "containerStatuses":[{"name":"main","image":"none","imageID":"","ready":true,"started":true,\
            "restartCount":0,"state":{"running":{"startedAt":"@NOW"}}}]}}""";

    private final Http2Client client;
    private final String pods;
    private final int callers;
    private final Consumer<Throwable> failed;
    private final Queue<Write> waiting = new ArrayDeque<>();
    private int sending;
    private int sent;

    /** @param version 0 to remove the pod */
    private record Write(String pod, int version) {}

    /** @param callers the most requests at a time */
    FakeKubelets(Http2Client client, String pods, int callers, Consumer<Throwable> failed) {
        this.client = client;
        this.pods = pods;
        this.callers = callers;
        this.failed = failed;
    }

    /** How the addresses of a version's pods begin. */
    static String addressPrefix(int version) {
        return "10." + version;
    }

    @Override
    public void start(String pod, int version) {
        waiting.add(new Write(pod, version));
        sendNext();
    }

    @Override
    public void remove(String pod) {
        waiting.add(new Write(pod, 0));
        sendNext();
    }

    private void sendNext() {
        if (sending == callers || waiting.isEmpty()) {
            return;
        }
        sending++;
        int number = ++sent;
        client.exchange(number, call(waiting.remove(), number)).onComplete(result -> {
            // A pod may be deleted before it has started.
            if (result.failed()
                    && !(result.cause() instanceof ApiClient.Refused refused && refused.status() == NOT_FOUND)) {
                failed.accept(result.cause());
            }
            sending--;
            sendNext();
        });
    }

    private Call call(Write write, int number) {
        String path = pods + '/' + write.pod();
        if (write.version() == 0) {
            return new Call(HttpMethod.DELETE, path + "?gracePeriodSeconds=0", "");
        }
        String address = addressPrefix(write.version())
                + (number / BYTE / BYTE % 10)
                + '.'
                + (number / BYTE % BYTE)
                + '.'
                + (number % BYTE);
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return new Call(
                HttpMethod.PATCH,
                path + "/status",
                STATUS.replace("@IP", address).replace("@NOW", now));
    }
}
