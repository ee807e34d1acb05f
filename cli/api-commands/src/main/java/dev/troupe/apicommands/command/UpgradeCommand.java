package dev.troupe.apicommands.command;

import dev.troupe.apicommands.access.ClusterDirectory;
import dev.troupe.apicommands.access.NodeDirectories;
import dev.troupe.apicommands.upgrade.ChangedIngresses;
import dev.troupe.apicommands.upgrade.UpgradeFacts;
import dev.troupe.apicommands.upgrade.UpgradePreview;
import dev.troupe.apicommands.upgrade.UpgradeTarget;
import dev.troupe.host.terminal.TerminalStream;
import dev.troupe.pki.client.Credentials;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code troupe upgrade}. */
@Command(
        name = "upgrade",
        description = "Plans an upgrade, installs it on all nodes, takes it back, or finishes it.",
        subcommands = {UpgradeCommand.Plan.class, UpgradeApplyCommand.class, UpgradeApplyCommand.Rollback.class})
public final class UpgradeCommand implements Callable<Integer> {
    private static final int USAGE = 2;

    @Override
    public Integer call() {
        System.err.println("troupe upgrade plan|apply|rollback|finish");
        return USAGE;
    }

    /** Selects the cluster. */
    public static final class Target {
        @Mixin
        private ClusterOptions selected = new ClusterOptions();

        @Mixin
        private LayoutOptions machine = new LayoutOptions();

        public UpgradeTarget find() throws IOException {
            NodeDirectories layout = machine.layout();
            Optional<ClusterDirectory> local = selected.local(layout);
            if (local.isPresent()) {
                return ThisMachine.get().upgradeTarget(local.get());
            }
            Credentials credentials = selected.search(layout).find().credentials();
            return selected.isOf(layout)
                    ? ThisMachine.get().upgradeTarget(layout, credentials)
                    : new UpgradeTarget.Remote(credentials);
        }
    }

    /** {@code troupe upgrade plan}. */
    @Command(
            name = "plan",
            description = {
                "Compares the running cluster with the installed version, and changes nothing.",
                "Shows the versions of the nodes, the steps of an upgrade, what would be migrated, what clients notice,"
                        + " and whether you can go back."
            })
    public static final class Plan implements Callable<Integer> {
        @Mixin
        private Target target = new Target();

        @Override
        public Integer call() throws IOException, SQLException {
            UpgradeTarget cluster = target.find();
            UpgradeFacts facts = cluster.facts();
            UpgradePreview.lines(facts).forEach(TerminalStream.messages(System.out));
            if (!facts.retiredNodes().isEmpty()) {
                ChangedIngresses.lines(cluster.credentials()).forEach(TerminalStream.messages(System.out));
            }
            return 0;
        }
    }
}
