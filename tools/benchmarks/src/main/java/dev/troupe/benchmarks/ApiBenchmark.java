package dev.troupe.benchmarks;

import dev.troupe.api.codec.ProtobufEncoder;
import dev.troupe.benchmarks.client.ApiClient;
import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.JvmUse;
import dev.troupe.benchmarks.measure.Load;
import dev.troupe.benchmarks.measure.NodeProcesses;
import dev.troupe.benchmarks.measure.Part;
import dev.troupe.benchmarks.measure.RequestCost;
import dev.troupe.benchmarks.peer.DiskFlushes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates, reads, patches, lists and deletes ConfigMaps; every acknowledged write has been flushed to the disk. */
@Command(
        name = "api",
        description =
                "ConfigMaps a second, what each request costs the node, and how many durable writes that is for each flush of"
                        + " the same disk.")
final class ApiBenchmark implements Callable<Integer> {
    private static final int FLUSHES = 500;
    private static final int LISTED = 500;
    private static final int LISTS = 50;
    private static final int LIST_CALLERS = 4;
    private static final double MICROS_PER_MILLI = 1000;

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(
            names = "--rounds",
            defaultValue = "1",
            description = "The number of rounds; the first one of a new cluster and client is the slowest.")
    private int rounds;

    @Option(names = "--protobuf", description = "Also compares responses in protobuf with those in JSON.")
    private boolean protobuf;

    @Override
    public Integer call() throws Exception {
        int count = target.count(3000);
        int callers = target.callers(32);
        try (BenchCluster cluster = target.open()) {
            ApiClient client = cluster.client();
            client.ensure("/api/v1/namespaces", Objects.namespace());
            for (int round = 1; round <= rounds; round++) {
                double flushes = DiskFlushes.perSecond(cluster.data(), FLUSHES);
                System.out.println("api n=" + count + " c=" + callers + " round=" + round + ' '
                        + round(client, cluster.processes(), count, callers, flushes));
            }
            if (protobuf) {
                compareFormats(client, count, callers).forEach(System.out::println);
            }
        }
        return 0;
    }

    /** One kind of request: its rate and latencies, and what it costs the node's JVM. */
    record Step(String name, Load.Result result, RequestCost cost) {
        String line() {
            return result.line(name) + ' ' + cost.line(name);
        }
    }

    /** The steps of a round, in order. */
    record Crud(List<Step> steps) {
        String line() {
            return steps.stream().map(Step::line).collect(Collectors.joining(" "));
        }

        int requests() {
            return steps.stream()
                    .mapToInt(step -> step.result().latencies().count())
                    .sum();
        }
    }

    /** Creates, reads, patches, lists and deletes this many objects. */
    static Crud crud(ApiClient client, NodeProcesses node, int count, int callers)
            throws IOException, InterruptedException {
        List<Step> steps = new ArrayList<>();
        for (Requests requests : requests(client, count, callers)) {
            JvmUse before = JvmUse.of(node);
            Load.Result result = requests.send();
            steps.add(
                    new Step(requests.name(), result, RequestCost.between(before, JvmUse.of(node), requests.count())));
        }
        return new Crud(steps);
    }

    /** Requests of one kind, which are still to be sent. */
    record Requests(String name, int count, int callers, Load.Operation operation) {
        Load.Result send() throws InterruptedException {
            return Load.run(count, callers, operation);
        }
    }

    /** The requests of a round, to be sent in this order. */
    static List<Requests> requests(ApiClient client, int count, int callers) {
        String maps = Objects.MAPS + '/';
        String prefix = Objects.prefix();
        return List.of(
                new Requests("create", count, callers, i -> client.create(Objects.MAPS, Objects.map(prefix + i))),
                new Requests("get", count, callers, i -> client.get(maps + prefix + i)),
                new Requests("patch", count, callers, i -> client.patch(maps + prefix + i, patch(i))),
                new Requests("list", LISTS, LIST_CALLERS, i -> client.read(Objects.MAPS)),
                new Requests("delete", count, callers, i -> client.delete(maps + prefix + i)));
    }

    private static String patch(int number) {
        return "{\"data\":{\"more\":\"v" + number + "\"}}";
    }

    /** Reads objects and lists in both formats in turn; the second turn shows them warm. */
    static List<String> compareFormats(ApiClient client, int count, int callers) throws Exception {
        String prefix = Objects.prefix();
        Load.run(LISTED, callers, i -> client.create(Objects.MAPS, Objects.map(prefix + i)))
                .demand();
        List<String> lines = new ArrayList<>();
        for (int turn = 1; turn <= 2; turn++) {
            for (String format : List.of(ApiClient.JSON, ProtobufEncoder.MEDIA_TYPE)) {
                ApiClient reader = client.accepting(format);
                Load.Result get = Load.run(count, callers, i -> reader.read(Objects.MAPS + '/' + prefix + i % LISTED))
                        .demand();
                Load.Result list = Load.run(LISTS, callers, i -> reader.read(Objects.MAPS + "?resourceVersion=0"))
                        .demand();
                lines.add("api " + format + " turn=" + turn + " listBytes=" + reader.read(Objects.MAPS) + ' '
                        + get.line("get") + ' ' + list.line("list"));
            }
        }
        Load.run(LISTED, callers, i -> client.delete(Objects.MAPS + '/' + prefix + i));
        return lines;
    }

    private static String round(ApiClient client, NodeProcesses node, int count, int callers, double flushes)
            throws IOException, InterruptedException {
        double before = node.cpuMillis(Part.JVM) + node.cpuMillis(Part.DATABASE);
        Crud crud = crud(client, node, count, callers);
        double cpu = node.cpuMillis(Part.JVM) + node.cpuMillis(Part.DATABASE) - before;
        return crud.line()
                + String.format(
                        Locale.ROOT,
                        " cpuMicrosPerRequest=%.0f diskFlushes/s=%.0f createsPerFlush=%.1f",
                        cpu * MICROS_PER_MILLI / crud.requests(),
                        flushes,
                        crud.steps().getFirst().result().rate() / flushes);
    }
}
