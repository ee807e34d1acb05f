package dev.troupe.backup;

import dev.troupe.backup.store.BackupPlace;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.Programs;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs restic, version 0.14 or later, at a low priority. Secrets are passed in its environment.
 *
 * @param folder the repository's, in the place
 * @param cache for restic's index and temporary files; empty for no cache
 */
record Restic(BackupPlace place, String folder, BackupKey key, Optional<Path> cache) {
    static final String ARCHIVE = "volume.tar";

    private static final Duration LIMIT = Duration.ofDays(1);
    private static final int NOT_FOUND = 127;
    private static final int MAX_LINES = 4;
    private static final int MAX_LINE_LENGTH = 300;
    private static final String RESTIC = "restic \"$@\"";

    /** Only the data of a sparse file is read. The fixed header keeps equal content equal. */
    private static final String PACK = "tar -c -f - -C \"$FOLDER\" --format=gnu --sparse --dereference --mode=600"
            + " --owner=0 --group=0 --numeric-owner --mtime=@0 --transform='s,.*,volume,' \"./$NAME\" | " + RESTIC;

    private static final String UNPACK =
            RESTIC + " | tar -x -f - -C \"$FOLDER\" --touch --no-same-owner --transform=\"s/.*/$NAME/\" volume";

    /** Returns its output. */
    String run(List<String> arguments) throws IOException {
        return run(RESTIC, Map.of(), arguments);
    }

    /** Gives restic a tar archive of the file as its input. If this fails, restic may have stored a part. */
    void pack(Path file, List<String> arguments) throws IOException {
        run(PACK, Map.of("FOLDER", folderOf(file), "NAME", String.valueOf(file.getFileName())), arguments);
    }

    /** Extracts the file from restic's output. */
    void unpack(Path file, List<String> arguments) throws IOException {
        String replacement = String.valueOf(file.getFileName()).replaceAll("[\\\\&]", "\\\\$0");
        run(UNPACK, Map.of("FOLDER", folderOf(file), "NAME", replacement), arguments);
    }

    private static String folderOf(Path file) {
        return String.valueOf(file.toAbsolutePath().getParent());
    }

    private String run(String script, Map<String, String> variables, List<String> arguments) throws IOException {
        Subprocess.Result result = attempt(script, variables, arguments);
        if (!result.ok() && result.errors().contains("already locked")) {
            // This removes only the locks of processes that have ended, or have not renewed them for half an hour.
            attempt(RESTIC, Map.of(), List.of("unlock"));
            result = attempt(script, variables, arguments);
        }
        if (result.exitCode() == NOT_FOUND) {
            throw new IOException("backups of volumes need the programs restic and tar; install the package restic on"
                    + " this machine (" + cause(result) + ')');
        }
        if (!result.ok()) {
            throw new IOException("restic " + arguments.getFirst() + " failed in " + place + ": " + cause(result));
        }
        return result.output();
    }

    private Subprocess.Result attempt(String script, Map<String, String> variables, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("nice", "-n", "10", "ionice", "-t", "-c", "2", "-n", "7"));
        command.addAll(List.of("bash", "--norc", "-o", "pipefail", "-c", script, "troupe"));
        command.addAll(arguments);
        command.add(cache.isPresent() ? "--cleanup-cache" : "--no-cache");
        ProcessBuilder program = Programs.fetching(command);
        Map<String, String> environment = program.environment();
        environment.putAll(variables);
        environment.putAll(place.forRestic(folder));
        environment.putAll(Map.of("RESTIC_PASSWORD", key.identity(), "TZ", "UTC", "GOMAXPROCS", "1", "GOGC", "50"));
        if (cache.isPresent()) {
            DurableFiles.createDirectories(cache.get());
            environment.put("RESTIC_CACHE_DIR", cache.get().toString());
            environment.put("TMPDIR", cache.get().toString());
        }
        return Subprocess.run(program, "", LIMIT);
    }

    /** Its first and last complaints, without Go's stack traces. */
    private static String cause(Subprocess.Result result) {
        List<String> lines = result.errors()
                .lines()
                .filter(line ->
                        !line.isBlank() && !line.matches("(\t|github\\.com/|golang\\.org/|main\\.|runtime\\.).*"))
                .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_LENGTH)))
                .distinct()
                .toList();
        List<String> shown = new ArrayList<>(lines);
        if (shown.size() > MAX_LINES) {
            shown.subList(MAX_LINES / 2, shown.size() - MAX_LINES / 2).clear();
        }
        return shown.isEmpty() ? "exit code " + result.exitCode() : String.join("; ", shown);
    }
}
