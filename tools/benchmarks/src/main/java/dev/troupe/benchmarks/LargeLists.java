package dev.troupe.benchmarks;

import static dev.troupe.benchmarks.ScaleBenchmark.print;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.client.ClusterAccess;
import dev.troupe.benchmarks.client.Http2Client;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Bystander;
import dev.troupe.benchmarks.measure.ControlNodeUse;
import dev.troupe.benchmarks.measure.LiveHeap;
import dev.troupe.benchmarks.measure.Load;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;

/** Lists very many pods in JSON and in protobuf, and observes the node's memory meanwhile. */
final class LargeLists {
    private static final List<String> FORMATS = List.of(ApiClient.JSON, "application/vnd.kubernetes.protobuf");
    private static final int CALLERS = 32;
    private static final int LISTS = 4;
    private static final double BYTES_A_MIB = 1 << 20;

    private LargeLists() {}

    static void measure(BenchCluster cluster, int pods)
            throws IOException, InterruptedException, GeneralSecurityException {
        cluster.client().ensure("/api/v1/namespaces", Objects.namespace());
        String prefix = Objects.prefix();
        try (Http2Client client = new Http2Client(ClusterAccess.read(cluster.kubeconfig()))) {
            client.run(pods, CALLERS, i -> new Http2Client.Call(HttpMethod.POST, Objects.PODS, pod(prefix + i)));
        }
        print("scale pods=%d liveHeap.MiB=%.0f", pods, LiveHeap.bytes(cluster.pid()) / BYTES_A_MIB);
        for (String format : FORMATS) {
            list(cluster, format);
        }
    }

    /** Several at once: a node that built each in memory would grow by their sum. */
    private static void list(BenchCluster cluster, String format)
            throws IOException, InterruptedException, GeneralSecurityException {
        ControlNodeUse.resetPeak(cluster.pid());
        double before = ControlNodeUse.peakMebibytes(cluster.pid());
        try (Http2Client client = new Http2Client(ClusterAccess.read(cluster.kubeconfig()), format);
                Bystander bystander =
                        new Bystander(cluster.client(), cluster.nodeNames().getFirst(), Objects.MAPS)) {
            Load.Result lists = client.run(LISTS, LISTS, _ -> new Http2Client.Call(HttpMethod.GET, Objects.PODS, ""));
            print(
                    "scale format=%s lists=%d lists.s=%.1f list.MiB=%.0f residentGrowth.MiB=%.0f %s",
                    format,
                    LISTS,
                    lists.seconds(),
                    client.received() / BYTES_A_MIB / LISTS,
                    ControlNodeUse.peakMebibytes(cluster.pid()) - before,
                    bystander.line());
        }
    }

    /** For a scheduler that does not exist, so that nothing else happens. */
    private static String pod(String name) {
        return Objects.homelessPod(name).replace("\"spec\":{", "\"spec\":{\"schedulerName\":\"none\",");
    }
}
