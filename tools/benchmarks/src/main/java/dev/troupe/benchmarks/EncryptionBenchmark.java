package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.Iperf;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.benchmarks.peer.HandMadeOverlay;
import dev.troupe.cli.local.LocalNetwork;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** TCP from a pod to one on another node through the encrypted overlay, against plain WireGuard made by hand. */
@Command(
        name = "encryption",
        description = "Gigabits a second from pod to pod in an encrypted cluster, and their ratio to plain WireGuard.")
final class EncryptionBenchmark implements Callable<Integer> {
    private static final List<Integer> STREAMS = List.of(1, 8);

    @Option(names = "--rounds", defaultValue = "5", description = "The number of measurements of each, in turns.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "The duration of each measurement.")
    private int seconds;

    @Override
    public Integer call() throws Exception {
        try (BenchCluster cluster =
                        BenchCluster.openWith(2, LocalNetwork.USUAL.by("kernel").encrypted(true));
                HandMadeOverlay byHand = HandMadeOverlay.create()) {
            String implementation = byHand.usePlainWireGuard();
            cluster.loadImage();
            String server = OverlayBenchmark.pods(cluster).getLast().getFirst();
            List<String> nodes = cluster.nodeNames();
            try (Iperf ours = Iperf.serve(
                            cluster.podNamespace(nodes.getLast()), server, cluster.podNamespace(nodes.getFirst()));
                    Iperf peer = Iperf.serve(byHand.podNamespace(2), byHand.podAddress(2), byHand.podNamespace(1))) {
                for (int streams : STREAMS) {
                    PairedMeasurement comparison = PairedMeasurement.inTurns(
                            rounds, () -> ours.gigabits(streams, seconds), () -> peer.gigabits(streams, seconds));
                    System.out.println("encryption wireguard=" + implementation + " streams=" + streams + ' '
                            + comparison.line("gbit/s"));
                }
            }
        }
        return 0;
    }
}
