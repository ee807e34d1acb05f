package dev.troupe.benchmarks;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.fleet.Fleet;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What runs on a fleet: Services with a Deployment each, and one more whose endpoints the benchmark changes. */
final class FleetLoad {
    private static final String SERVICES = "/api/v1/namespaces/bench/services";
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/bench/deployments";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/bench/endpointslices";
    private static final ResourceKey CHANGED = new ResourceKey(Resources.ENDPOINT_SLICES, Objects.NAMESPACE, "changed");
    private static final int FULL_SLICE = 100;
    private static final int CALLERS = 8;
    private static final int DEPLOYMENTS_AT_ONCE = 10;
    private static final int STARTING_PODS = 300;
    private static final Duration PACE = Duration.ofMillis(250);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    private static final Duration QUICK_POLL_INTERVAL = Duration.ofMillis(20);

    private final ApiClient client;
    private final Fleet fleet;
    private final int services;
    private int pods;
    private int changes;

    FleetLoad(ApiClient client, Fleet fleet, int services) {
        this.client = client;
        this.fleet = fleet;
        this.services = services;
    }

    /** Creates the objects, without pods. */
    void create() throws IOException, InterruptedException {
        client.ensure("/api/v1/namespaces", Objects.namespace());
        Load.run(services, CALLERS, i -> {
                    client.create(SERVICES, service("app-" + i, "{\"app\":\"app-" + i + "\"}"));
                    client.create(DEPLOYMENTS, deployment("app-" + i));
                })
                .demand();
        client.create(SERVICES, service(CHANGED.name(), "null"));
        client.create(SLICES, """
                {"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","metadata":{"name":"%1$s",\
                "labels":{"kubernetes.io/service-name":"%1$s"}},"addressType":"IPv4","ports":[{"port":80}],\
                "endpoints":[%2$s]}""".formatted(CHANGED.name(), endpoints()));
    }

    /** Shares this many pods among the Deployments, as fast as the fleet starts them; returns when all are Ready. */
    void scaleTo(int total) throws IOException, InterruptedException {
        int before = pods;
        for (int i = 0; i < services; i++) {
            if (i % DEPLOYMENTS_AT_ONCE == 0) {
                Waiting.until("containers", pods - STARTING_PODS, PACE, fleet::containers);
            }
            client.patch(DEPLOYMENTS + "/app-" + i, "{\"spec\":{\"replicas\":" + share(total, i) + "}}");
            pods += share(total, i) - share(before, i);
        }
        awaitPods();
    }

    private int share(int total, int deployment) {
        return total / services + (deployment < total % services ? 1 : 0);
    }

    /** Asks the workers first, which costs the control node nothing. */
    void awaitPods() throws IOException, InterruptedException {
        Waiting.until("containers", pods, POLL_INTERVAL, fleet::containers);
        Waiting.until("Ready pods", pods, POLL_INTERVAL, this::readyPods);
    }

    private long readyPods() throws IOException, InterruptedException {
        long ready = 0;
        for (JsonNode deployment : Json.read(client.get(DEPLOYMENTS)).path("items")) {
            ready += deployment.at("/status/readyReplicas").asLong();
        }
        return ready;
    }

    /** Changes one endpoint of a full slice; returns when every worker has the change. */
    void changeEndpoint() throws IOException, InterruptedException {
        changes++;
        String changed = client.patch(SLICES + '/' + CHANGED.name(), "{\"endpoints\":[" + endpoints() + "]}");
        long revision = Long.parseLong(ApiClient.revision(changed));
        Waiting.until(
                "workers with the change", fleet.size(), QUICK_POLL_INTERVAL, () -> fleet.having(CHANGED, revision));
    }

    private String endpoints() {
        return IntStream.range(0, FULL_SLICE)
                .mapToObj(i -> """
                        {"addresses":["192.0.2.%1$d"],"conditions":{"ready":%2$b,"serving":%2$b,"terminating":false},\
                        "nodeName":"worker-%1$d","targetRef":{"kind":"Pod","namespace":"bench","name":"changed-%1$d"}}""".formatted(i + 1, i >= changes % FULL_SLICE))
                .collect(Collectors.joining(","));
    }

    private static String service(String name, String selector) {
        return """
                {"apiVersion":"v1","kind":"Service","metadata":{"name":"%s"},\
                "spec":{"selector":%s,"ports":[{"port":80}]}}""".formatted(name, selector);
    }

    /** Without variables for Services: those of 2,000 would be half a megabyte for each simulated container. */
    private static String deployment(String name) {
        return """
                {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"%1$s"},"spec":{"replicas":0,\
                "selector":{"matchLabels":{"app":"%1$s"}},"template":{"metadata":{"labels":{"app":"%1$s"}},\
                "spec":{"nodeSelector":{"%2$s":"%3$s"},"enableServiceLinks":false,"automountServiceAccountToken":false,\
                "containers":[{"name":"main","image":"app:1",\
                "resources":{"requests":{"cpu":"200m","memory":"800Mi"}}}]}}}}""".formatted(name, Fleet.LABEL, Fleet.VALUE);
    }
}
