package dev.troupe.apicommands.command;

import dev.troupe.api.GoDuration;
import dev.troupe.apicommands.upgrade.PackageFile;
import dev.troupe.apicommands.upgrade.RemoteNodes;
import dev.troupe.apicommands.upgrade.RollingUpgrade;
import dev.troupe.apicommands.upgrade.UpgradeProgress;
import dev.troupe.host.terminal.TerminalStream;
import dev.troupe.pki.client.Credentials;
import dev.troupe.protocol.node.UpgradeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe upgrade apply}, and {@code troupe upgrade rollback}. */
@Command(
        name = "apply",
        description = {
            "Installs a package on one node after the other, while pods keep running.",
            "Waits for a healthy cluster before each node, and stops at the first failure. A node that does not become"
                    + " ready goes back by itself. You can interrupt the command and repeat it."
        })
final class UpgradeApplyCommand implements Callable<Integer> {
    @Mixin
    private Common common = new Common();

    @Option(names = "--containerd", description = "Also updates containerd, from each machine's package sources.")
    private boolean containerd;

    @Option(
            names = "--sha256",
            paramLabel = "DIGEST",
            split = ",",
            description = "Refuses a package that has none of these digests.")
    private List<String> expected = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        List<PackageFile> files = common.read();
        for (PackageFile file : files) {
            if (!expected.isEmpty() && expected.stream().noneMatch(file.sha256()::equalsIgnoreCase)) {
                throw new IOException(
                        file.path() + " has the digest " + file.sha256() + ", not " + String.join(" or ", expected));
            }
        }
        return common.run(files, false, containerd);
    }

    /** {@code troupe upgrade rollback}. */
    @Command(
            name = "rollback",
            description =
                    "Takes the nodes that have this package back to their program before it, one after the other.")
    static final class Rollback implements Callable<Integer> {
        @Mixin
        private Common common = new Common();

        @Override
        public Integer call() throws IOException {
            return common.run(common.read(), true, false);
        }
    }

    private static final class Common {
        @Mixin
        private ClusterOptions selected = new ClusterOptions();

        @Parameters(
                paramLabel = "PACKAGE",
                arity = "1..*",
                description =
                        "The new version: a .deb, .rpm or .tar.gz file for each format and processor of the nodes.")
        private List<Path> paths = new ArrayList<>();

        @Option(names = "--node", paramLabel = "NAME", split = ",", description = "Only these nodes (default: all).")
        private List<String> nodes = new ArrayList<>();

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                description = "How long a node may take to become ready (default: 10m).")
        private String timeout = "10m";

        List<PackageFile> read() throws IOException {
            List<PackageFile> files = new ArrayList<>();
            for (Path path : paths) {
                files.add(PackageFile.read(path));
            }
            return files;
        }

        int run(List<PackageFile> files, boolean rollback, boolean containerd) throws IOException {
            UpgradeRequest request = new UpgradeRequest(
                    files.getFirst().sha256(),
                    rollback,
                    containerd,
                    GoDuration.parse(timeout).toSeconds());
            // On a node, the upgrade replaces this command's jars. A search that fails opens all of them now.
            ClassLoader.getSystemResource("no such resource");
            UpgradeProgress progress = new UpgradeProgress(
                    TerminalStream.messages(System.out),
                    InstantSource.system(),
                    pause -> LockSupport.parkNanos(pause.toNanos()));
            Credentials credentials = selected.credentialsOfMachines();
            try (RemoteNodes cluster = new RemoteNodes(credentials)) {
                new RollingUpgrade(cluster, files, request, progress).run(nodes);
            }
            return 0;
        }
    }
}
