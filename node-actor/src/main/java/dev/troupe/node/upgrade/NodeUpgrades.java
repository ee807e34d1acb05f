package dev.troupe.node.upgrade;

import dev.troupe.api.ApiException;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.FileDigest;
import dev.troupe.host.file.FileTrees;
import dev.troupe.protocol.node.PackageFormat;
import dev.troupe.protocol.node.UpgradeRequest;
import dev.troupe.protocol.node.UpgradeStatus;
import dev.troupe.protocol.node.UpgradeStatus.Job;
import dev.troupe.protocol.node.UpgradeStatus.Phase;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Begins upgrades of this node, and reports on them. The script {@code upgrade.sh} does the work, and describes the files
 * that both use. All methods block, and refuse with an {@link ApiException}.
 */
public final class NodeUpgrades {
    /** The free space that an upgrade needs for the unpacked package, the saved program and its files. */
    private static final long ROOM_GIB = 3;

    private static final long ROOM_BYTES = ROOM_GIB << 30;
    private static final int CONFLICT = 409;
    private static final String SCRIPT = "upgrade.sh";
    private static final String UPLOAD = "upload";
    private static final String NOT_INSTALLED = "it does not run as the service troupe from a package or an installed"
            + " archive, but from a checkout or in a local cluster; upgrade it by hand";

    private final Path data;
    private final Path directory;
    private final Path job;
    private final Path readyFile;
    private final Installer installer;
    private final SavedProgram previous;

    /**
     * @param data the node's data directory
     * @param readyFile which the node writes when it is ready
     */
    public NodeUpgrades(Path data, Path readyFile, Installer installer) {
        this.data = data;
        this.directory = data.resolve("upgrade");
        this.job = directory.resolve("job");
        this.readyFile = readyFile;
        this.installer = installer;
        this.previous = new SavedProgram(directory.resolve("previous"));
    }

    public synchronized UpgradeStatus status() throws IOException {
        Optional<PackageFormat> format = installer.format();
        if (format.isEmpty()) {
            return new UpgradeStatus(null, NOT_INSTALLED, "", false, null, null);
        }
        Job latest = job(); // first, because the script changes the rest before the job ends
        String problem = freeBytes() < ROOM_BYTES ? data + " has less than " + ROOM_GIB + " GiB free" : "";
        String[] installed = read(directory.resolve("installed")).split(" ", -1);
        boolean isKnown =
                installed.length == 2 && !installed[0].isEmpty() && installed[1].equals(installer.fingerprint());
        return new UpgradeStatus(
                format.get(),
                problem,
                isKnown ? installed[0] : "",
                isKnown && Files.isDirectory(directory.resolve("previous")),
                previous.version().orElse(null),
                latest);
    }

    private long freeBytes() throws IOException {
        return Files.getFileStore(data).getUsableSpace();
    }

    private @Nullable Job job() throws IOException {
        if (!Files.isDirectory(job)) {
            return null;
        }
        UpgradeRequest request = new UpgradeRequest(
                value("sha256"),
                Boolean.parseBoolean(value("rollback")),
                Boolean.parseBoolean(value("containerd")),
                Long.parseLong(value("timeout")));
        // The script may have ended between the first two questions.
        if (!phase().isFinal() && !installer.isRunning() && !phase().isFinal()) {
            String why = "the installer was stopped; systemctl start troupe-upgrade continues it";
            return new Job(value("id"), request, Phase.STUCK, why);
        }
        Phase phase = phase();
        return new Job(value("id"), request, phase, value("message"));
    }

    private Phase phase() throws IOException {
        return Phase.valueOf(value("phase").toUpperCase(Locale.ROOT));
    }

    private String value(String name) throws IOException {
        return read(job.resolve(name));
    }

    private static String read(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip();
        } catch (NoSuchFileException none) {
            return "";
        }
    }

    /** A new file for a package of this size. The caller deletes it. */
    public synchronized Path inbox(long bytes) throws IOException {
        requireIdle();
        if (bytes > freeBytes() - ROOM_BYTES / 2) {
            throw ApiException.tooLarge("the package has " + bytes + " bytes, too many for " + data);
        }
        DurableFiles.createDirectories(directory);
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        try (DirectoryStream<Path> interrupted = Files.newDirectoryStream(directory, UPLOAD + '*')) {
            for (Path file : interrupted) {
                Files.deleteIfExists(file);
            }
        }
        return Files.createTempFile(directory, UPLOAD, "");
    }

    /** Begins to install the package in a file of {@link #inbox}. Nothing changes before {@link #proceed}. */
    public synchronized void install(UpgradeRequest request, Path received) throws IOException {
        UpgradeStatus status = requireIdle();
        if (!Files.exists(received)) {
            throw conflict("another command sends a package to this node");
        }
        String digest = FileDigest.sha256(received);
        if (!digest.equals(request.sha256())) {
            throw ApiException.badRequest(
                    "the package that has arrived has the digest " + digest + ", not " + request.sha256());
        }
        Path draft = draft(request, status);
        DurableFiles.createDirectories(draft.resolve("new"));
        String name = "troupe" + Objects.requireNonNull(status.format()).suffix();
        DurableFiles.rename(received, draft.resolve("new").resolve(name));
        begin(draft);
    }

    /** Begins to reinstall the program that the requested package replaced. Nothing changes before {@link #proceed}. */
    public synchronized void rollBack(UpgradeRequest request) throws IOException {
        UpgradeStatus status = requireIdle();
        if (!status.installed().equals(request.sha256()) || !status.canGoBack()) {
            throw conflict("this node has not kept a program from before this package");
        }
        begin(draft(request, status));
    }

    private UpgradeStatus requireIdle() throws IOException {
        UpgradeStatus status = status();
        if (status.busy()) {
            throw conflict("another upgrade of this node is in progress");
        }
        if (!status.problem().isEmpty()) {
            throw conflict(status.problem());
        }
        return status;
    }

    private Path draft(UpgradeRequest request, UpgradeStatus status) throws IOException {
        Path draft = directory.resolve("job.new");
        FileTrees.delete(draft);
        DurableFiles.createDirectories(draft);
        write(draft.resolve("id"), UUID.randomUUID());
        write(draft.resolve("sha256"), request.sha256());
        write(draft.resolve("rollback"), request.rollback());
        write(draft.resolve("containerd"), request.containerd());
        write(draft.resolve("timeout"), request.timeoutSeconds());
        write(draft.resolve("before"), status.installed());
        write(draft.resolve("ready-file"), readyFile);
        write(draft.resolve("phase"), "checking");
        try (InputStream script = Objects.requireNonNull(NodeUpgrades.class.getResourceAsStream(SCRIPT))) {
            DurableFiles.write(draft.resolve(SCRIPT), DurableFiles.Access.PRIVATE, script.readAllBytes());
        }
        return draft;
    }

    private static void write(Path file, Object value) throws IOException {
        DurableFiles.write(file, DurableFiles.Access.PRIVATE, value + "\n");
    }

    private void begin(Path draft) throws IOException {
        installer.stop(); // that of the last job may still be tidying up
        if (Files.exists(job)) {
            Path ended = directory.resolve("job.old");
            FileTrees.delete(ended);
            DurableFiles.rename(job, ended);
            FileTrees.delete(ended);
        }
        DurableFiles.rename(draft, job);
        installer.start(job.resolve(SCRIPT));
    }

    /** Lets a prepared job install its package and restart the node. */
    public synchronized void proceed(String id) throws IOException {
        signal(id, "proceed");
    }

    /** Ends a job that has not begun to install. */
    public synchronized void cancel(String id) throws IOException {
        signal(id, "cancel");
    }

    private void signal(String id, String signal) throws IOException {
        if (id.isEmpty() || !id.equals(value("id"))) {
            throw conflict("the latest upgrade of this node is not " + id);
        }
        write(job.resolve("signal"), signal);
    }

    private static ApiException conflict(String why) {
        return new ApiException(CONFLICT, "Conflict", why, "", "", "", List.of(), 0);
    }
}
