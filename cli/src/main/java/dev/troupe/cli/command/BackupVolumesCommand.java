package dev.troupe.cli.command;

import dev.troupe.backup.Archive;
import dev.troupe.backup.VolumeBackup;
import dev.troupe.cli.backup.VolumeImport;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code troupe backup volumes}. */
@Command(name = "volumes", description = "Lists the backups of volumes in a backup target, also of deleted ones.")
public final class BackupVolumesCommand implements Callable<Integer> {
    private static final String FORMAT = "%-8s  %-20s  %-8s  %-40s  %s%n";

    @Parameters(
            paramLabel = "TARGET",
            arity = "0..1",
            description = "A directory or s3://BUCKET/PREFIX (default: this node's backup target).")
    private @Nullable String target;

    @Mixin
    private ArchiveOptions options = new ArchiveOptions();

    @Override
    public Integer call() throws IOException {
        try (Archive archive = options.open(target)) {
            List<VolumeBackup> backups = archive.volumes().list();
            if (backups.isEmpty()) {
                // A wrong key or target has its own message.
                archive.existingFulls();
                System.err.println(archive + " has no backups of volumes");
                return 0;
            }
            System.out.printf(FORMAT, "ID", "TIME", "SIZE", "VOLUME", "CLAIM");
            backups.stream()
                    .sorted(Comparator.comparing(VolumeBackup::claim))
                    .forEach(backup -> System.out.printf(
                            FORMAT,
                            backup.id(),
                            backup.time().truncatedTo(ChronoUnit.SECONDS),
                            VolumeImport.size(backup),
                            backup.volume(),
                            backup.claim()));
            return 0;
        }
    }
}
