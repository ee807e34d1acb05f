package dev.troupe.apicommands.command;

import dev.troupe.api.IpRanges;
import dev.troupe.apicommands.access.Administrator;
import dev.troupe.apicommands.network.AddedFamily;
import dev.troupe.apicommands.network.NetworkAdministration;
import dev.troupe.apicommands.network.NetworkReport;
import dev.troupe.protocol.network.ClusterNetwork;
import java.io.IOException;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code troupe network}. */
@Command(
        name = "network",
        description = "Shows the cluster's address ranges and each node's part, and changes the network.",
        mixinStandardHelpOptions = true,
        subcommands = {NetworkCommand.Add.class, EncryptionCommands.Encrypt.class, EncryptionCommands.RotateKeys.class})
public final class NetworkCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws IOException {
        NetworkAdministration network = of(new ClusterOptions());
        System.out.print(NetworkReport.of(network.present(), network.nodes()));
        return 0;
    }

    /** @param given the options of a subcommand */
    NetworkAdministration of(ClusterOptions given) throws IOException {
        return new NetworkAdministration(new Administrator(given.after(cluster).credentials()));
    }

    /** {@code troupe network add}. */
    @Command(
            name = "add",
            description = "Adds the other address family to a running cluster, for good. Running pods and existing"
                    + " Services keep their addresses.",
            mixinStandardHelpOptions = true)
    static final class Add implements Callable<Integer> {
        @ParentCommand
        private NetworkCommand parent = new NetworkCommand();

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Option(
                names = "--pod-network-cidr",
                paramLabel = "CIDR",
                required = true,
                description = "The new address range of pods, such as fd17::/56.")
        private String pods = "";

        @Option(
                names = "--service-cidr",
                paramLabel = "CIDR",
                required = true,
                description = "The new address range of Services, such as fd96::/108.")
        private String services = "";

        @Option(
                names = "--node-cidr-mask-size",
                paramLabel = "BITS",
                description = "The prefix length of each node's part of the new range (default: 64 for IPv6, 24 for"
                        + " IPv4).")
        private @Nullable Integer nodePrefix;

        @Override
        public Integer call() throws IOException {
            AddedFamily added = new AddedFamily(
                    IpRanges.parse(pods),
                    IpRanges.parse(services),
                    nodePrefix == null ? OptionalInt.empty() : OptionalInt.of(nodePrefix));
            ClusterNetwork now = parent.of(cluster).change(added::to);
            System.out.printf(
                    "The cluster has the ranges %s for pods and %s for Services.%n"
                            + "New pods get an address of each family. troupe network shows which nodes have followed.%n",
                    now.pods(), now.services());
            return 0;
        }
    }
}
