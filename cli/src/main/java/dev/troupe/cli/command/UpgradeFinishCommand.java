package dev.troupe.cli.command;

import dev.troupe.apicommands.command.UpgradeCommand;
import dev.troupe.apicommands.upgrade.UpgradePreview;
import dev.troupe.apicommands.upgrade.UpgradeTarget;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code troupe upgrade finish}. */
@Command(
        name = "finish",
        description = {
            "Ends an upgrade after all nodes run the new version.",
            "Versions that do not know the database's present schema cannot start any more."
        })
public final class UpgradeFinishCommand implements Callable<Integer> {
    @Mixin
    private UpgradeCommand.Target target = new UpgradeCommand.Target();

    @Override
    public Integer call() throws IOException, SQLException {
        UpgradeTarget cluster = target.find();
        List<String> others = UpgradePreview.othersThanInstalled(cluster.facts());
        if (!others.isEmpty()) {
            throw new IOException("the upgrade is not complete: these nodes do not run the installed version: "
                    + String.join(", ", others));
        }
        cluster.finish();
        System.out.println("The upgrade is finished.");
        return 0;
    }
}
