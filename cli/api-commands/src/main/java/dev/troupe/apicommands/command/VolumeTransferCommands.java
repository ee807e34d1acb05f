package dev.troupe.apicommands.command;

import dev.troupe.apicommands.volume.ArchiveExport;
import dev.troupe.apicommands.volume.ArchiveImport;
import dev.troupe.apicommands.volume.TransferClaim;
import dev.troupe.apicommands.volume.VolumeClient;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.pki.client.RestClient;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code troupe volume import} and {@code export}. */
abstract class VolumeTransferCommands implements Callable<Integer> {
    @Mixin
    private VolumeOperationCommands.Target target = new VolumeOperationCommands.Target();

    @Option(
            names = "--run-as",
            paramLabel = "UID",
            description =
                    "Works as this user and group, for namespaces that forbid root. Imported files then belong to it.")
    private long user;

    abstract void run(TransferClaim claim, long runAs) throws IOException, InterruptedException;

    @Override
    public Integer call() throws IOException, InterruptedException {
        String name = VolumeClient.claimName(target.claim);
        try (RestClient api = VolumeCommand.client(target.cluster)) {
            run(
                    new TransferClaim(
                            api, target.namespace(), name, line -> System.err.println(TerminalText.line(line))),
                    user);
        }
        return 0;
    }

    @Command(
            name = "import",
            description = "Unpacks a tar archive into a claim that no pod uses, completely or not at all.",
            mixinStandardHelpOptions = true)
    static final class Import extends VolumeTransferCommands {
        @Option(
                names = {"-f", "--filename"},
                paramLabel = "FILE",
                description = "The archive, which may be gzipped (default: standard input).")
        private String file = "-";

        @Option(
                names = "--replace",
                description =
                        "Deletes the files that the volume has, once the whole archive has arrived. A snapshot keeps them, so other volumes than local ones need --no-snapshot.")
        private boolean replace;

        @Option(names = "--no-snapshot", description = "Replaces the files without a snapshot, so it cannot be undone.")
        private boolean noSnapshot;

        @Option(
                names = "--recover",
                description = "Only finishes or reverses an interrupted import, and reads no archive.")
        private boolean recover;

        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "The node of a new volume (default: the scheduler chooses one).")
        private @Nullable String node;

        @Override
        void run(TransferClaim claim, long runAs) throws IOException, InterruptedException {
            if (recover) {
                if (replace || node != null || !file.equals("-")) {
                    throw new IllegalArgumentException(
                            "--recover imports nothing, so it takes no option of an import except --no-snapshot");
                }
                new ArchiveImport(claim, runAs).recover(snapshotOrNot());
                return;
            }
            if (file.equals("-") && System.console() != null) {
                throw new IllegalArgumentException("an archive cannot be read from a terminal. Add -f FILE");
            }
            try (InputStream archive =
                    file.equals("-") ? new FileInputStream(FileDescriptor.in) : new FileInputStream(file)) {
                new ArchiveImport(claim, runAs).run(archive, oldFiles(), UndoCommand.given("--node", node));
            }
        }

        private ArchiveImport.OldFiles oldFiles() {
            return replace ? snapshotOrNot() : ArchiveImport.OldFiles.REFUSE;
        }

        private ArchiveImport.OldFiles snapshotOrNot() {
            return noSnapshot ? ArchiveImport.OldFiles.REPLACE_WITHOUT_SNAPSHOT : ArchiveImport.OldFiles.REPLACE;
        }
    }

    @Command(
            name = "export",
            description = "Writes the files of a claim as a tar archive.",
            mixinStandardHelpOptions = true)
    static final class Export extends VolumeTransferCommands {
        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                description = "A new file, which only you can read (default: standard output).")
        private String file = "-";

        @Override
        void run(TransferClaim claim, long runAs) throws IOException, InterruptedException {
            ArchiveExport export = new ArchiveExport(claim, runAs);
            if (file.equals("-")) {
                if (System.console() != null) {
                    throw new IllegalArgumentException("an archive cannot be written to a terminal. Add -o FILE");
                }
                export.run(new FileOutputStream(FileDescriptor.out)); // System.out would hide a full disk
            } else if (Files.exists(Path.of(file))) {
                throw new IllegalArgumentException(file + " exists already");
            } else {
                DurableFiles.write(Path.of(file).toAbsolutePath(), DurableFiles.Access.PRIVATE, out -> {
                    try {
                        export.run(out);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new IOException("the export was interrupted", e);
                    }
                });
            }
        }
    }
}
