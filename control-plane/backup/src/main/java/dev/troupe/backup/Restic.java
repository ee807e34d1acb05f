package dev.troupe.backup;

import dev.troupe.api.Failures;
import dev.troupe.backup.store.BackupTarget;
import dev.troupe.backup.store.ResticLocation;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs restic, version 0.14 or later, at a low priority. Secrets are passed in its environment.
 *
 * @param directory the repository's, in the place
 * @param cache for restic's index and temporary files; empty for no cache
 */
record Restic(BackupTarget place, String directory, BackupKey key, Optional<Path> cache) {
    static final String ARCHIVE = "volume.tar";

    private static final Logger LOG = LoggerFactory.getLogger(Restic.class);
    private static final Duration LIMIT = Duration.ofDays(1);
    private static final Duration UNLOCK_LIMIT = Duration.ofMinutes(2);
    private static final int NOT_FOUND = 127;
    private static final int MAX_LINES = 4;
    private static final int MAX_LINE_LENGTH = 300;
    private static final String RESTIC = "exec $low restic \"$@\"";

    /**
     * Inside Troupe's service, restic would have five times the weight of all pods, however nice it is. In a scope beside
     * them, it has a quarter of their weight.
     */
    private static final String PRIORITY = """
            low='systemd-run --scope --quiet --collect --slice=-.slice -p CPUWeight=25 -p IOWeight=25 -p MemorySwapMax=0'
            [[ -w /run/systemd/system && $(type -P restic) ]] && $low true || low='nice -n 5 ionice -t -c 2 -n 7'
            """;

    private static final String UNPACK =
            RESTIC + " | tar -x -f - -C \"$FOLDER\" --touch --no-same-owner --transform=\"s/.*/$NAME/\" volume";

    @FunctionalInterface
    interface Call<T> {
        T run() throws IOException;
    }

    /** restic has done nothing, because another one has a lock. */
    static final class Locked extends IOException {
        private static final long serialVersionUID = 1L;

        private Locked(String message) {
            super(message);
        }
    }

    /** Returns its output. Unlike {@link #start} and {@link #unpack}, this gets past stale locks by itself. */
    String run(List<String> arguments) throws IOException {
        return despiteStaleLocks(() -> run(RESTIC, Map.of(), arguments));
    }

    ResticPipe start(List<String> arguments) throws IOException {
        Runnable afterKill = arguments.contains("--no-lock") ? () -> {} : this::removeStaleLocks;
        return new ResticPipe(program(RESTIC, Map.of(), arguments), result -> failure(arguments, result), afterKill);
    }

    /** Extracts the file from restic's output, and returns it. */
    Path unpack(Path file, List<String> arguments) throws IOException {
        String replacement = String.valueOf(file.getFileName()).replaceAll("[\\\\&]", "\\\\$0");
        run(UNPACK, Map.of("FOLDER", directoryOf(file), "NAME", replacement), arguments);
        return file;
    }

    private static String directoryOf(Path file) {
        return String.valueOf(file.toAbsolutePath().getParent());
    }

    private String run(String script, Map<String, String> variables, List<String> arguments) throws IOException {
        Subprocess.Result result = Subprocess.run(program(script, variables, arguments), "", LIMIT);
        if (!result.ok()) {
            throw failure(arguments, result);
        }
        return result.output();
    }

    <T> T despiteStaleLocks(Call<T> call) throws IOException {
        try {
            return call.run();
        } catch (Locked e) {
            removeStaleLocks();
            return call.run();
        }
    }

    /** Removes the locks of this machine's processes that have ended, and all that were not renewed for half an hour. */
    private void removeStaleLocks() {
        try {
            Subprocess.Result result = Subprocess.run(program(RESTIC, Map.of(), List.of("unlock")), "", UNLOCK_LIMIT);
            if (!result.ok()) {
                LOG.warn("cannot remove stale locks in {}: {}", place, cause(result));
            }
        } catch (IOException e) {
            LOG.warn("cannot remove stale locks in {}: {}", place, Failures.text(e));
        }
    }

    private IOException failure(List<String> arguments, Subprocess.Result result) {
        if (result.exitCode() == NOT_FOUND) {
            return new IOException("backups of volumes need the programs restic and tar; install the package restic on"
                    + " this machine (" + cause(result) + ')');
        }
        String message = "restic " + arguments.getFirst() + " failed in " + place + ": " + cause(result);
        return result.errors().contains("already locked") ? new Locked(message) : new IOException(message);
    }

    private ProcessBuilder program(String script, Map<String, String> variables, List<String> arguments)
            throws IOException {
        List<String> command =
                new ArrayList<>(List.of("bash", "--norc", "-o", "pipefail", "-c", PRIORITY + script, "troupe"));
        ResticLocation location = place.forRestic(directory);
        command.addAll(arguments);
        command.addAll(location.options());
        command.add(cache.isPresent() ? "--cleanup-cache" : "--no-cache");
        ProcessBuilder program = Programs.fetching(command);
        Map<String, String> environment = program.environment();
        environment.putAll(variables);
        environment.putAll(location.environment());
        environment.putAll(Map.of("RESTIC_PASSWORD", key.identity(), "TZ", "UTC", "GOMAXPROCS", "1", "GOGC", "50"));
        if (cache.isPresent()) {
            DurableFiles.createDirectories(cache.get());
            environment.put("RESTIC_CACHE_DIR", cache.get().toString());
            environment.put("TMPDIR", cache.get().toString());
        }
        return program;
    }

    /** Its first and last problems, without Go's stack traces. */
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
