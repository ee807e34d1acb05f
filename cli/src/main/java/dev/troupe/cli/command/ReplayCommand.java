package dev.troupe.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.history.HistoryClient;
import dev.troupe.cli.history.StatePrinter;
import dev.troupe.cli.history.StoryLine;
import dev.troupe.host.terminal.TerminalText;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code troupe replay}. */
@Command(
        name = "replay",
        description =
                "Shows the cluster at a point in time, or the events between two points in time; or verifies the journal.",
        footer = {
            "",
            "A TIME is a revision, a timestamp (2026-11-25T15:00:00Z, 2026-11-25) or how long ago (10m, 2h, 7d)."
        })
public final class ReplayCommand implements Callable<Integer> {
    /** The exit code of a verification that found differences. */
    private static final int DIFFERENT = 4;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--at", paramLabel = "TIME", description = "Prints every object as it was at this time.")
    private @Nullable String at;

    @Option(names = "--from", paramLabel = "TIME", description = "Prints the events from this time on.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "Prints the events until this time.")
    private @Nullable String to;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "table, yaml or json.")
    private String format = "";

    @Option(
            names = "--verify",
            description =
                    "Replays the whole journal and compares the result with its rows and the live objects, and the control nodes' databases with each other.")
    private boolean verify;

    @Override
    public Integer call() throws IOException {
        boolean between = from != null || to != null;
        if ((at != null ? 1 : 0) + (between ? 1 : 0) + (verify ? 1 : 0) > 1) {
            throw new IllegalArgumentException("use one of --at, --from with --to, and --verify");
        }
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            if (verify) {
                return verify(client);
            }
            if (between) {
                Map<String, String> query = new LinkedHashMap<>();
                put(query, "from", from);
                put(query, "to", to);
                tell(client, query, format);
            } else {
                state(client);
            }
        }
        return 0;
    }

    private int verify(HistoryClient client) throws IOException {
        AtomicReference<@Nullable JsonNode> verdict = new AtomicReference<>();
        client.lines("verify", Map.of(), line -> {
            if (format.equals("json")) {
                System.out.println(line);
            } else if (!line.has("verified")) {
                System.out.println(TerminalText.line(line.path("object").asText() + ", revision "
                        + line.path("revision").asLong() + ": "
                        + line.path("what").asText()));
            }
            verdict.set(line);
        });
        JsonNode last = verdict.get();
        if (last == null || !last.has("verified")) {
            throw new IOException("the cluster ended the verification without a result");
        }
        int members = last.path("members").asInt();
        long differences = last.path("differences").asLong();
        System.err.println(last.path("rows").asLong() + " rows up to revision "
                + last.path("verified").asLong() + " and "
                + last.path("objects").asLong()
                + " live objects at revision " + last.path("live").asLong()
                + (members > 1 ? ", on " + members + " members: " : ": ")
                + (differences == 0 ? "no differences" : differences + " differences"));
        return differences == 0 ? 0 : DIFFERENT;
    }

    private void state(HistoryClient client) throws IOException {
        StatePrinter printer = StatePrinter.of(format, System.out);
        Map<String, String> query = new LinkedHashMap<>();
        put(query, "at", at);
        AtomicBoolean first = new AtomicBoolean(true);
        client.lines("replay", query, line -> {
            if (first.getAndSet(false)) {
                System.err.println(
                        "the cluster at revision " + line.path("revision").asLong());
            } else {
                printer.accept(line);
            }
        });
        printer.end();
    }

    /** Prints events; JSON is printed as received, one event a line. False if there are none. */
    static boolean tell(HistoryClient client, Map<String, String> query, String format) throws IOException {
        boolean json = format.equals("json");
        if (!json && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": events are printed as text or json");
        }
        AtomicBoolean first = new AtomicBoolean(true);
        AtomicBoolean told = new AtomicBoolean();
        client.lines("events", query, line -> {
            if (!first.getAndSet(false)) {
                told.set(true);
                System.out.println(json ? line.toString() : StoryLine.of(line));
            } else if (line.path("compacted").asLong() > 0 && !query.containsKey("from")) {
                System.err.println(beginning(line));
            }
        });
        return told.get();
    }

    private static String beginning(JsonNode head) {
        return "history before revision " + head.path("compacted").asLong()
                + " has been compacted: only the last change of each object before it is left";
    }

    static void put(Map<String, String> query, String name, @Nullable String value) {
        if (value != null) {
            query.put(name, value);
        }
    }
}
