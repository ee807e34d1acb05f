package dev.troupe.benchmarks;

import dev.troupe.benchmarks.cluster.BenchCluster;
import dev.troupe.benchmarks.measure.PairedMeasurement;
import dev.troupe.node.adapter.ContainerdSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Sends a file into a container and a volume, and out again. Each figure is for the whole command, with its start. */
@Command(name = "streams", description = "Megabytes per second of exec, kubectl cp, and volume import and export.")
final class StreamsBenchmark implements Callable<Integer> {
    private static final String WEB_SOCKET = "$kubectl exec $input streams --";
    private static final String SPDY = "KUBECTL_REMOTE_COMMAND_WEBSOCKETS=false " + WEB_SOCKET;
    private static final String CTR = "ctr -a $socket -n k8s.io tasks exec --fifo-dir $PWD --exec-id $$ $container";

    /**
     * dd counts the bytes, because ctr does not always pass the end of its input on. The shell keeps the standard output open, at whose end
     * containerd would end the input too.
     */
    private static final String RECEIVE = " sh -c \"dd of=/dev/null bs=50000 count=$blocks iflag=fullblock; exit\""
            + " <source/data 2>&1 | grep -x \"$blocks+0 records in\"";

    private static final String SEND = " dd if=/dev/zero bs=50000 count=$blocks | wc -c | grep -x ${megabytes}000000";

    @Mixin
    private BenchmarkOptions target = new BenchmarkOptions();

    @Option(names = "--rounds", defaultValue = "3", description = "How often each pair runs, in turns.")
    private int rounds;

    @Option(names = "--parts", split = ",", defaultValue = "exec,cp,volume", description = "exec, cp or volume.")
    private List<String> parts = List.of();

    @Override
    public Integer call() throws Exception {
        try (BenchCluster cluster = target.open();
                ClusterShell shell = new ClusterShell(target.count(1000))) {
            shell.set("KUBECONFIG", cluster.kubeconfig());
            shell.renewFile();
            startPod(cluster, shell);
            if (parts.contains("exec")) {
                measureExec(shell, "webSocket", WEB_SOCKET);
                measureExec(shell, "spdy", SPDY);
            }
            if (parts.contains("cp")) {
                measureCopies(shell);
            }
            shell.run("$kubectl delete pod streams --now");
            if (parts.contains("volume")) {
                measureVolume(shell);
            }
        }
        return 0;
    }

    private static void startPod(BenchCluster cluster, ClusterShell shell) throws IOException {
        cluster.loadImage();
        shell.run("$kubectl run streams --image=" + BenchCluster.IMAGE + " -- sleep 86400");
        shell.run("$kubectl wait pod streams --for=condition=Ready --timeout=2m");
        String id = shell.run("$kubectl get pod streams -o jsonpath={.status.containerStatuses[0].containerID}");
        shell.set("container", id.replace("containerd://", ""));
        shell.set(
                "socket",
                ContainerdSettings.ofThisHost(cluster.data().resolve("containerd"))
                        .socket());
    }

    private void measureExec(ClusterShell shell, String name, String exec) throws Exception {
        shell.set("blocks", shell.run("echo $((megabytes * 20))"));
        shell.set("input", "-i");
        compare(name + "In", () -> shell.rate(exec + RECEIVE), () -> shell.rate(CTR + RECEIVE));
        shell.set("input", "");
        compare(name + "Out", () -> shell.rate(exec + SEND), () -> shell.rate(CTR + SEND));
    }

    private void measureCopies(ClusterShell shell) throws Exception {
        compare("cpIn", () -> copyIn(shell), () -> copyOnHost(shell, ""));
        compare("cpOut", () -> copyOut(shell, "$kubectl cp streams:/tmp/data copy/data"), () -> copyOnHost(shell, ""));
    }

    private static double copyIn(ClusterShell shell) throws IOException {
        shell.run("$kubectl exec streams -- rm -f /tmp/data");
        return shell.rate("$kubectl cp source/data streams:/tmp/data");
    }

    /** An import ends when its files are on the disk, so its peer flushes them too. */
    private void measureVolume(ClusterShell shell) throws Exception {
        shell.set("claim", shell.newClaim());
        compare("import", () -> importIntoNewClaim(shell), () -> copyOnHost(shell, "; sync copy/data"));
        compare(
                "export",
                () -> copyOut(shell, "$troupe volume export pvc/$claim | tar -C copy -x"),
                () -> copyOnHost(shell, ""));
        shell.run("$kubectl delete pvc $claim");
    }

    private static double importIntoNewClaim(ClusterShell shell) throws IOException {
        shell.run("$kubectl delete pvc $claim");
        shell.set("claim", shell.newClaim());
        return shell.rate("tar -C source -c . | $troupe volume import pvc/$claim");
    }

    private static double copyOnHost(ClusterShell shell, String flush) throws IOException {
        return copyOut(shell, "tar -C source -c . | tar -C copy -x" + flush);
    }

    /** @param script writes {@code copy/data} */
    private static double copyOut(ClusterShell shell, String script) throws IOException {
        shell.run("mkdir copy");
        double rate = shell.rate(script);
        shell.run("cmp source/data copy/data; rm -r copy");
        return rate;
    }

    private void compare(String name, PairedMeasurement.Measurement ours, PairedMeasurement.Measurement peer)
            throws Exception {
        System.out.println("streams " + name + ' '
                + PairedMeasurement.inTurns(rounds, ours, peer).line("MB/s"));
    }
}
