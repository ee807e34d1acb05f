package dev.troupe.benchmarks;

import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.benchmarks.peer.H2Load;
import dev.troupe.benchmarks.peer.H2Load.Protocol;
import dev.troupe.benchmarks.peer.Nginx;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.Identity;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The same requests to the same backend through a node's Ingress proxy, and through nginx. */
@Command(
        name = "ingress",
        description = "Requests a second through an Ingress, and through nginx in its place, both with two threads.")
final class IngressBenchmark implements Callable<Integer> {
    private static final String HOST = "bench.example";
    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int BACKEND = 18_080;
    private static final int NGINX_HTTP = 18_081;
    private static final int NGINX_HTTPS = 18_443;

    /** A round with handshakes has this many times fewer requests. */
    private static final int REQUESTS_PER_HANDSHAKE = 25;

    private static final double NANOS_A_MICRO = 1_000;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final String NETWORKING = "/apis/networking.k8s.io/v1/namespaces/bench/ingresses";
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/bench/endpointslices";
    private static final String SERVICE = """
            {"apiVersion":"v1","kind":"Service","metadata":{"name":"web"},"spec":{"ports":[{"port":80}]}}""";
    private static final String SLICE = """
            {"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","addressType":"IPv4","metadata":{"name":"web",\
            "labels":{"kubernetes.io/service-name":"web"}},"ports":[{"port":%d}],"endpoints":[{"addresses":["%s"]}]}""";
    private static final String SECRET = """
            {"apiVersion":"v1","kind":"Secret","metadata":{"name":"web"},"type":"kubernetes.io/tls",\
            "stringData":{"tls.crt":"%s","tls.key":"%s"}}""";
    private static final String INGRESS = """
            {"apiVersion":"networking.k8s.io/v1","kind":"Ingress","metadata":{"name":"web"},"spec":{\
            "tls":[{"hosts":["%1$s"],"secretName":"web"}],"rules":[{"host":"%1$s",\
            "http":{"paths":[{"path":"/","pathType":"Prefix","backend":{"service":{"name":"web","port":{"number":80}}}}]}}]}}""";

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--rounds", defaultValue = "5", description = "The number of warm rounds.")
    private int rounds;

    @Option(
            names = "--warm-up",
            paramLabel = "N",
            defaultValue = "300000",
            description = "Requests of each protocol before its warm rounds.")
    private int warmUp;

    @Override
    public Integer call() throws Exception {
        int count = target.count(50_000);
        int callers = target.callers(32);
        Instant now = Instant.now();
        Identity identity = CertificateAuthority.create("bench", now).server(HOST, List.of(HOST), now);
        try (BenchCluster cluster = target.open()) {
            String address = cluster.address();
            long node = cluster.pid();
            try (Nginx _ = Nginx.answering(node, address, BACKEND);
                    Nginx nginx = Nginx.passing(node, address, BACKEND, NGINX_HTTP, NGINX_HTTPS, identity)) {
                prepare(cluster.client(), address, identity);
                H2Load ours = new H2Load(node, HOST, address, HTTP, HTTPS);
                H2Load theirs = new H2Load(node, HOST, address, NGINX_HTTP, NGINX_HTTPS);
                await(ours);
                await(theirs);
                Way troupe = new Way(ours, proxy(node), callers);
                Way peer = new Way(theirs, nginx.processes(), callers);
                System.out.println("ingress state=cold " + compare(troupe, peer, Protocol.PLAIN, count, 1));
                for (Protocol protocol : Protocol.values()) {
                    int divisor = protocol == Protocol.HANDSHAKE ? REQUESTS_PER_HANDSHAKE : 1;
                    // In several runs, because the JVM compiles much again after the first connections have ended.
                    for (int sent = 0; sent < warmUp; sent += count) {
                        troupe.run(protocol, count / divisor);
                    }
                    System.out.println(
                            "ingress state=warm " + compare(troupe, peer, protocol, count / divisor, rounds));
                }
            }
        }
        return 0;
    }

    /** With its keeper. The node has started them for this benchmark's Ingress. */
    private static List<ProcessHandle> proxy(long node) {
        List<ProcessHandle> found = ProcessHandle.of(node).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(process -> process.info().commandLine().orElse("").contains("ProxyMain"))
                .toList();
        if (found.isEmpty()) {
            throw new IllegalStateException("the node has ended, or its proxy is from an earlier run");
        }
        return found;
    }

    private static String compare(Way troupe, Way peer, Protocol protocol, int requests, int rounds)
            throws IOException, InterruptedException {
        List<Run> ours = new ArrayList<>();
        List<Run> theirs = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            ours.add(troupe.run(protocol, requests));
            theirs.add(peer.run(protocol, requests));
        }
        PairedMeasurement rates = new PairedMeasurement(
                ours.stream().map(Run::rate).toList(),
                theirs.stream().map(Run::rate).toList());
        PairedMeasurement times = new PairedMeasurement(
                ours.stream().map(Run::cpuMicros).toList(),
                theirs.stream().map(Run::cpuMicros).toList());
        return "protocol=" + protocol.name().toLowerCase(Locale.ROOT) + ' ' + rates.line("requests/s") + ' '
                + times.line("cpuMicros");
    }

    /**
     * A path of requests to the backend.
     *
     * @param processes those that forward them
     */
    private record Way(H2Load client, List<ProcessHandle> processes, int callers) {
        Run run(Protocol protocol, int wanted) throws IOException, InterruptedException {
            int requests = Math.max(wanted, callers);
            Duration before = processorTime();
            double rate = client.run(protocol, requests, callers);
            return new Run(rate, processorTime().minus(before).toNanos() / NANOS_A_MICRO / requests);
        }

        private Duration processorTime() {
            return processes.stream()
                    .flatMap(process -> process.info().totalCpuDuration().stream())
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    /** Requests a second, and the proxy's processor time for one. */
    private record Run(double rate, double cpuMicros) {}

    private static void prepare(ApiClient client, String address, Identity identity)
            throws IOException, InterruptedException {
        client.ensure("/api/v1/namespaces", Objects.namespace());
        client.ensure("/api/v1/namespaces/bench/services", SERVICE);
        client.ensure(SLICES, SLICE.formatted(BACKEND, address));
        client.ensure(
                "/api/v1/namespaces/bench/secrets",
                SECRET.formatted(
                        identity.certificatePem().replace("\n", "\\n"),
                        identity.keyPem().replace("\n", "\\n")));
        client.ensure(NETWORKING, INGRESS.formatted(HOST));
    }

    private static void await(H2Load server) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        while (true) {
            try {
                server.run(Protocol.TLS, 1, 1);
                return;
            } catch (IOException notYet) {
                if (System.nanoTime() - end > 0) {
                    throw notYet;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
            }
        }
    }
}
