package dev.troupe.benchmarks;

import dev.troupe.host.process.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A PostgreSQL with its default settings, which runs as the user {@code troupe} and listens only on a socket in its folder.
 *
 * @param programs the directory of initdb, pg_ctl and pgbench
 */
record PgbenchDatabase(Path programs, Path folder) implements AutoCloseable {
    private static final Pattern RESULT = Pattern.compile("(?s)actually processed: (\\d+).*tps = ([\\d.]+)");

    /** The result of one run of pgbench. */
    record Run(long commits, double perSecond) {}

    /** Creates a database in an empty folder, and starts it. */
    static PgbenchDatabase start(Path programs, Path folder) throws IOException {
        PgbenchDatabase database = new PgbenchDatabase(programs, folder);
        Subprocess.output("chown", "troupe", folder.toString());
        database.run("initdb", "--no-sync", "-D", folder + "/data");
        database.run(
                "pg_ctl", "-w", "-D", folder + "/data", "-l", folder + "/log", "-o", "-h '' -k " + folder, "start");
        return database;
    }

    void createTables(int scale) throws IOException {
        run("pgbench", "-h", folder.toString(), "-i", "-q", "-s", Integer.toString(scale), "postgres");
    }

    Run pgbench(int clients, int seconds) throws IOException {
        String output = run("pgbench", "-h", folder.toString(), "-n", "-c" + clients, "-T" + seconds, "postgres");
        Matcher result = RESULT.matcher(output);
        if (!result.find()) {
            throw new IOException("pgbench has printed no rate: " + output);
        }
        return new Run(Long.parseLong(result.group(1)), Double.parseDouble(result.group(2)));
    }

    private String run(String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("setpriv", "--reuid=troupe", "--regid=troupe", "--clear-groups", "env", "-C", "/"));
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        return Subprocess.output(command, "");
    }

    @Override
    public void close() throws IOException {
        run("pg_ctl", "-D", folder + "/data", "-m", "immediate", "stop");
    }
}
