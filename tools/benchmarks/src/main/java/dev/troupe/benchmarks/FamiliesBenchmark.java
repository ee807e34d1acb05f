package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Iperf;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.cli.local.LocalNetwork;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** TCP between the same two pods on two nodes, by IPv6 and by IPv4 in turns. */
@Command(name = "families", description = "IPv6 against IPv4 through the overlay: gigabits a second, and their ratio.")
final class FamiliesBenchmark implements Callable<Integer> {
    private static final List<Integer> STREAMS = List.of(1, 8);

    @Option(names = "--rounds", defaultValue = "5", description = "The number of measurements of each, in turns.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "The duration of each measurement.")
    private int seconds;

    @Option(
            names = "--vtep",
            defaultValue = "kernel",
            description = "What forwards packets between nodes: kernel or user.")
    private String vtep = "kernel";

    @Override
    public Integer call() throws Exception {
        LocalNetwork both = new LocalNetwork(
                "10.17.0.0/16,fd17::/56", LocalNetwork.USUAL.nodePrefix(), "10.96.0.0/12,fd96::/108", vtep);
        try (BenchCluster cluster = BenchCluster.openWith(2, both)) {
            cluster.loadImage();
            List<String> server = OverlayBenchmark.pods(cluster).getLast();
            List<String> nodes = cluster.nodeNames();
            try (Iperf v4 = Iperf.serve(
                            cluster.podNamespace(nodes.getLast()),
                            server.get(0),
                            cluster.podNamespace(nodes.getFirst()));
                    Iperf v6 = v4.at(server.get(1))) {
                for (int streams : STREAMS) {
                    PairedMeasurement comparison = PairedMeasurement.inTurns(
                            rounds, () -> v6.gigabits(streams, seconds), () -> v4.gigabits(streams, seconds));
                    System.out.println("families ours=IPv6 peer=IPv4 vtep=" + vtep + " streams=" + streams + ' '
                            + comparison.line("gbit/s"));
                }
            }
        }
        return 0;
    }
}
