package dev.troupe.benchmarks.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.ClusterAccess;
import dev.troupe.benchmarks.client.Http2Client;
import dev.troupe.benchmarks.client.WatchLines;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The life of one Deployment in the namespace of a {@link RolloutCluster}. Run its phases in their order. */
public final class RolloutRound implements AutoCloseable {
    private static final int TIMEOUT_MINUTES = 30;
    private static final int QUIET_MILLIS = 1000;
    private static final int QUIET_WRITES = 5;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final String DEPLOYMENT = """
            {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,\
            "selector":{"matchLabels":{"app":"%1$s"}},"template":{"metadata":{"labels":{"app":"%1$s"}},\
            "spec":{"nodeSelector":{"bench":"%3$s"},"tolerations":[{"key":"bench","operator":"Exists"}],%4$s}}}}""";
    private static final String CONTAINERS = """
            "containers":[{"name":"main","image":"%s%d","ports":[{"containerPort":8080}],\
            "resources":{"requests":{"cpu":"100m","memory":"100Mi"}}}]""";

    private final ApiClient setup;
    private final Http2Client client;
    private final String namespace;
    private final String pods;
    private final String slices;
    private final String deployments;
    private final int count;
    private final Progress progress;
    private final List<WatchLines> watches;
    private final CompletableFuture<Long> failure = new CompletableFuture<>();
    private volatile Goal goal = new Goal(-1, 1, new CompletableFuture<>());

    /** The phases of a round. */
    public enum Phase {
        CREATE,
        UPDATE,
        DELETE
    }

    /**
     * What a phase took.
     *
     * @param writes all of the cluster until it is at rest again, by its resource versions
     * @param sliceWrites those of the Service's EndpointSlices
     */
    public record Result(double seconds, long writes, int sliceWrites) {}

    private record Goal(int count, int version, CompletableFuture<Long> reachedNanos) {}

    RolloutRound(ClusterAccess access, String namespace, int count, int callers)
            throws IOException, InterruptedException {
        this.setup = new ApiClient(access);
        this.namespace = namespace;
        this.pods = "/api/v1/namespaces/" + namespace + "/pods";
        this.slices = "/apis/discovery.k8s.io/v1/namespaces/" + namespace + "/endpointslices";
        this.deployments = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        this.count = count;
        awaitRest();
        String podList = setup.get(pods);
        String sliceList = setup.get(slices);
        this.client = new Http2Client(access);
        this.progress = new Progress(new FakeKubelets(client, pods, callers, failure::completeExceptionally));
        this.watches = List.of(
                WatchLines.open(client, pods, podList, this::podEvent, failure::completeExceptionally),
                WatchLines.open(client, slices, sliceList, this::sliceEvent, failure::completeExceptionally));
    }

    private void podEvent(String line) {
        progress.pod(line);
        checkGoal();
    }

    private void sliceEvent(String line) {
        progress.slice(line);
        checkGoal();
    }

    private void checkGoal() {
        Goal now = goal;
        if (progress.hasOnly(now.count(), now.version())) {
            now.reachedNanos().complete(System.nanoTime());
        }
    }

    /**
     * Runs a phase, and waits until the cluster is at rest.
     *
     * @throws IOException if a request or a watch fails
     */
    public Result run(Phase phase) throws IOException, InterruptedException {
        long revision = revision();
        int sliceWrites = progress.sliceWrites();
        goal = new Goal(phase == Phase.DELETE ? 0 : count, phase == Phase.UPDATE ? 2 : 1, new CompletableFuture<>());
        String containers = CONTAINERS.formatted(Progress.IMAGE, goal.version());
        String path = deployments + '/' + Progress.NAME;
        long begin = System.nanoTime();
        switch (phase) {
            case CREATE -> setup.create(deployments, DEPLOYMENT.formatted(Progress.NAME, count, namespace, containers));
            case UPDATE -> setup.patch(path, "{\"spec\":{\"template\":{\"spec\":{" + containers + "}}}}");
            case DELETE -> setup.delete(path + "?propagationPolicy=Background");
        }
        long end;
        try {
            end = failure.applyToEither(goal.reachedNanos(), nanos -> nanos).get(TIMEOUT_MINUTES, TimeUnit.MINUTES);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(phase + " has stopped at " + progress + ": " + e, e);
        }
        long writes = awaitRest() - revision;
        return new Result((end - begin) / NANOS_PER_SECOND, writes, progress.sliceWrites() - sliceWrites);
    }

    /** Statuses and Events may follow the last pod. Returns the revision at rest. */
    private long awaitRest() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIMEOUT_MINUTES);
        long before = revision();
        while (System.nanoTime() - deadline < 0) {
            Thread.sleep(QUIET_MILLIS);
            long now = revision();
            if (now - before < QUIET_WRITES) {
                return now;
            }
            before = now;
        }
        throw new IOException("the cluster does not come to rest");
    }

    private long revision() throws IOException, InterruptedException {
        return Long.parseLong(ApiClient.revision(setup.get("/api/v1/namespaces/" + namespace + "/secrets")));
    }

    /**
     * Compares lists with what the last phase should have left.
     *
     * @throws IOException if they differ
     */
    public void check() throws IOException, InterruptedException {
        Set<String> listed = listPods();
        int endpoints = 0;
        for (JsonNode slice : Json.read(setup.get(slices)).path("items")) {
            for (JsonNode endpoint : slice.path("endpoints")) {
                endpoints++;
                String pod = endpoint.at("/targetRef/name").asText()
                        + ' '
                        + endpoint.at("/addresses/0").asText();
                require(listed.remove(pod) && endpoint.at("/conditions/ready").asBoolean(), "endpoint " + endpoint);
            }
        }
        require(listed.isEmpty() && endpoints == goal.count(), endpoints + " endpoints, not all pods have one");
        if (goal.count() > 0) {
            JsonNode status =
                    Json.read(setup.get(deployments + '/' + Progress.NAME)).path("status");
            for (String field : List.of("replicas", "updatedReplicas", "availableReplicas")) {
                require(status.path(field).asInt() == count, "the Deployment's status is " + status);
            }
        }
    }

    /** Each as its name and its address. */
    private Set<String> listPods() throws IOException, InterruptedException {
        Set<String> listed = new HashSet<>();
        String next = "";
        do {
            JsonNode page = Json.read(
                    setup.get(pods + "?limit=500&continue=" + URLEncoder.encode(next, StandardCharsets.UTF_8)));
            for (JsonNode pod : page.path("items")) {
                String name = pod.at("/metadata/name").asText();
                require(
                        pod.at("/spec/containers/0/image").asText().equals(Progress.IMAGE + goal.version())
                                && pod.at("/status/phase").asText().equals("Running"),
                        "the pod " + name + " is old or does not run");
                listed.add(name + ' ' + pod.at("/status/podIP").asText());
            }
            next = page.at("/metadata/continue").asText();
        } while (!next.isEmpty());
        return listed;
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException("the end state is wrong: " + otherwise);
        }
    }

    @Override
    public void close() {
        watches.forEach(WatchLines::stop);
        client.close();
    }
}
