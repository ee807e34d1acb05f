package dev.troupe.benchmarks.operations;

import dev.troupe.consistencytests.machine.MachineLimits;
import dev.troupe.consistencytests.machine.TestMachine;
import dev.troupe.host.process.Subprocess;
import dev.troupe.kubectl.KubectlProgram;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Gives the cluster a month's work, in periods. The machines are sampled between them, when the passing objects are gone.
 *
 * @param reportFile is rewritten after each period
 */
record Ageing(OperatedCluster cluster, Duration duration, Path reportFile) {
    /** The memory that the manual requires, and half of the disk that it recommends. */
    static final MachineLimits LIMITS = new MachineLimits(1700, 20);

    private static final String DIRECTORY = TestMachine.SHARED + "/age";

    private static final String SETTINGS = """
            troupe.backup.place = "/mnt/shared"
            troupe.backup { interval = 3m, retention = 10m }
            troupe.persistence.history { retention = 10m, compact-every = 1m }
            troupe.persistence.embedded.vacuum-every = 1m
            troupe.keep-deleted { secrets = 5m, volumes = 5m }
            troupe.registry { enabled = true, keep-unused = 1m, keep-newest-tags = 10, keep-deleted = 1h }
            troupe.node.image-maximum-gc-age = 5m
            troupe.certificates { acme-server = "https://192.168.133.1:14000/dir", acme-ca-file = "/mnt/shared/age/acme.crt" }
            """;

    /** Writes the scripts, and returns the settings for new nodes. */
    String prepare() throws IOException, InterruptedException {
        for (String name : List.of("work.sh", "sample.sh", "lasting.yaml", "round.yaml", "kind.yaml")) {
            Files.writeString(directory().resolve("age-" + name), OperatedCluster.resource("age-" + name));
        }
        if (!Files.exists(directory().resolve("acme.crt"))) {
            work("create_acme_files");
        }
        return SETTINGS;
    }

    /** Fails at the end if a round of work has failed, or a figure still grows. */
    void run() throws IOException, InterruptedException {
        AgeReport report = new AgeReport();
        List<String> lines = new ArrayList<>();
        Process acme = script("serve_acme")
                .redirectErrorStream(true)
                .redirectOutput(directory().resolve("acme.log").toFile())
                .start();
        try {
            work("begin");
            Instant end = Instant.now();
            for (int period = 0; period < AgeReport.SAMPLES; period++) {
                end = end.plus(duration.dividedBy(AgeReport.SAMPLES));
                long seconds = Instant.now().until(end).toSeconds();
                lines.addAll(
                        work("period " + (period + 1) + ' ' + seconds).lines().toList());
                cluster.note("period " + (period + 1) + " has ended, after " + Collections.frequency(lines, "round")
                        + " rounds in all");
                sample(period, report);
            }
        } finally {
            acme.destroy();
        }
        work("end");
        int failed = Collections.frequency(lines, "failed");
        if (failed > 0 || !report.growing().isEmpty()) {
            throw new IOException("there were " + failed + " failures in " + Collections.frequency(lines, "round")
                    + " rounds, and these figures in " + reportFile + " still grow: " + report.growing());
        }
    }

    private void sample(int period, AgeReport report) throws IOException {
        List<TestMachine> machines = cluster.machines().all();
        for (String function : List.of("idle", "sizes")) {
            List<String> outputs = machines.parallelStream()
                    .map(each -> each.run("bash", DIRECTORY + "/age-sample.sh", function, Integer.toString(period + 1)))
                    .toList();
            for (int i = 0; i < machines.size(); i++) {
                report.add(period, machines.get(i).name(), outputs.get(i));
            }
        }
        try (PrintStream out = new PrintStream(reportFile.toFile(), StandardCharsets.UTF_8)) {
            report.print(period + 1, out);
        }
    }

    private String work(String arguments) throws IOException, InterruptedException {
        Subprocess.Result result = Subprocess.run(script(arguments), "", duration.plus(OperatedCluster.TIMEOUT));
        if (!result.ok()) {
            throw new IOException(arguments + " has failed; see work.log in " + directory() + ": " + result.said());
        }
        return result.output();
    }

    private ProcessBuilder script(String arguments) throws IOException, InterruptedException {
        String command = "ip netns exec " + cluster.machines().lan() + " bash age-work.sh " + arguments;
        ProcessBuilder builder =
                new ProcessBuilder(command.split(" ")).directory(directory().toFile());
        builder.environment().put("KUBECTL", KubectlProgram.matching().toString());
        builder.environment()
                .put("KUBECONFIG", cluster.running().file(OperatedCluster.ADMIN).toString());
        return builder;
    }

    private Path directory() throws IOException {
        return Files.createDirectories(cluster.running().file(DIRECTORY));
    }
}
