package dev.troupe.benchmarks.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.Watch;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Nodes that exist only in the API. Their pods run as soon as they are bound, by one request for each: so a
 * cluster has many nodes and pods without machines and containers.
 */
public final class SimulatedNodes implements AutoCloseable {
    /** The label of these nodes, for node selectors. */
    public static final String LABEL = "bench";

    /** The value of the label. */
    public static final String VALUE = "simulated";

    private static final String NODES = "/api/v1/nodes";
    private static final String PREFIX = "simulated-";
    private static final int WRITERS = 16;

    private final ApiClient client;
    private final String pods;
    private final int count;
    private final ExecutorService writers =
            Executors.newFixedThreadPool(WRITERS, Thread.ofVirtual().factory());
    private final Watch bound;

    private SimulatedNodes(ApiClient client, String pods, int count) throws IOException, InterruptedException {
        this.client = client;
        this.pods = pods;
        this.count = count;
        this.bound = Watch.open(client, pods, (name, line) -> event(line));
    }

    /**
     * Creates the nodes.
     *
     * @param pods the path of the pods to simulate: those of one namespace
     * @param count of nodes
     */
    public static SimulatedNodes open(ApiClient client, String pods, int count)
            throws IOException, InterruptedException {
        SimulatedNodes nodes = new SimulatedNodes(client, pods, count);
        for (int i = 0; i < count; i++) {
            client.ensure(NODES, node(PREFIX + i));
        }
        return nodes;
    }

    /** A node with room for every pod. */
    private static String node(String name) {
        return """
                {"apiVersion":"v1","kind":"Node","metadata":{"name":"%1$s",\
                "labels":{"%2$s":"%3$s","kubernetes.io/hostname":"%1$s"}},\
                "status":{"capacity":%4$s,"allocatable":%4$s,"nodeInfo":{"kubeletVersion":"simulated"},\
                "conditions":[{"type":"Ready","status":"True","reason":"Simulated"}]}}""".formatted(name, LABEL, VALUE, "{\"cpu\":\"1000\",\"memory\":\"1Ti\",\"pods\":\"100000\"}");
    }

    /** Waits until this many pods have started since the nodes were created. */
    public void awaitRun(int count, long timeoutMillis) throws InterruptedException {
        bound.awaitCount(count, timeoutMillis);
    }

    /** Does an agent's work; returns whether the pod runs. */
    private boolean event(String line) {
        JsonNode pod = Json.read(line).path("object");
        JsonNode metadata = pod.path("metadata");
        if (!pod.at("/spec/nodeName").asText().startsWith(PREFIX)) {
            return false;
        }
        String path = pods + '/' + metadata.path("name").asText();
        if (metadata.has("deletionTimestamp")) {
            write(() -> client.delete(path + "?gracePeriodSeconds=0"));
        } else if (pod.at("/status/phase").asText().equals("Pending")) {
            String status = Json.object().set("status", status(pod)).toString();
            write(() -> client.patch(path + "/status", status));
            return false;
        }
        return true;
    }

    private interface Request {
        void send() throws IOException, InterruptedException;
    }

    private void write(Request request) {
        writers.execute(() -> {
            try {
                request.send();
            } catch (IOException gone) {
                // The pod was deleted meanwhile, or has its status already.
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private static ObjectNode status(JsonNode pod) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        ObjectNode status = Json.object().put("phase", "Running");
        status.putArray("conditions")
                .addObject()
                .put("type", "Ready")
                .put("status", "True")
                .put("lastTransitionTime", now);
        ObjectNode container = status.putArray("containerStatuses").addObject();
        container
                .put("name", pod.at("/spec/containers/0/name").asText())
                .put("image", "none")
                .put("imageID", "")
                .put("ready", true)
                .put("restartCount", 0);
        container.putObject("state").putObject("running").put("startedAt", now);
        return status;
    }

    /** Deletes the nodes. */
    @Override
    public void close() throws IOException, InterruptedException {
        bound.close();
        writers.shutdownNow();
        for (int i = 0; i < count; i++) {
            client.delete(NODES + '/' + PREFIX + i);
        }
    }
}
