package dev.troupe.apicommands.command;

import dev.troupe.protocol.network.ClusterNetwork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The subcommands of {@code troupe network} for encryption. */
final class EncryptionCommands {
    private EncryptionCommands() {}

    /** {@code troupe network encrypt}. */
    @Command(
            name = "encrypt",
            description =
                    "Switches the encryption of packets between nodes on or off. Pods keep running; packets between"
                            + " nodes are lost until all nodes have followed.",
            mixinStandardHelpOptions = true)
    static final class Encrypt implements Callable<Integer> {
        @ParentCommand
        private NetworkCommand parent = new NetworkCommand();

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "on|off", description = "Whether packets are encrypted.")
        private String state = "";

        @Override
        public Integer call() throws IOException {
            if (!state.equals("on") && !state.equals("off")) {
                throw new IllegalArgumentException("network encrypt " + state + ": must be on or off");
            }
            boolean on = state.equals("on");
            parent.of(cluster)
                    .change(network ->
                            network.with(on ? ClusterNetwork.Encryption.WIREGUARD : ClusterNetwork.Encryption.NONE));
            System.out.println("Encryption is switched " + state + ". troupe network shows which nodes have followed.");
            return 0;
        }
    }

    /** {@code troupe network rotate-keys}. */
    @Command(
            name = "rotate-keys",
            description = "Makes nodes replace their WireGuard keys. A node that is away does so when it is back.",
            mixinStandardHelpOptions = true)
    static final class RotateKeys implements Callable<Integer> {
        @ParentCommand
        private NetworkCommand parent = new NetworkCommand();

        @Mixin
        private ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "NODE", description = "The nodes (default: all that have a key).")
        private List<String> names = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            parent.of(cluster).retireKeys(names, node -> System.out.println("node/" + node + " replaces its key"));
            return 0;
        }
    }
}
