package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.ChangePrinter;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.apicommands.history.StatePrinter;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.VerificationError;
import dev.troupe.protocol.history.VerificationResult;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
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
        footer = {"", Moment.HELP})
public final class ReplayCommand implements Callable<Integer> {
    /** The exit code of a verification that found differences. */
    private static final int DIFFERENT = 4;

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "--at", paramLabel = "MOMENT", description = "Prints every object as it was at this time.")
    private @Nullable String at;

    @Option(names = "--from", paramLabel = "MOMENT", description = "Prints the events from this time on.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "MOMENT", description = "Prints the events until this time.")
    private @Nullable String to;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "table, yaml or json.")
    private String format = "";

    @Option(
            names = "--verify",
            description =
                    "Replays the whole journal and compares the result with its rows and the live objects, and the control nodes' databases with each other.")
    private boolean verify;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only this namespace and its objects.")
    private @Nullable String namespace;

    @Mixin
    private HistoryFilters filters = new HistoryFilters();

    @Override
    public Integer call() throws IOException {
        boolean between = from != null || to != null;
        if ((at != null ? 1 : 0) + (between ? 1 : 0) + (verify ? 1 : 0) > 1) {
            throw new IllegalArgumentException("use one of --at, --from with --to, and --verify");
        }
        if (verify && (namespace != null || filters.isAnyGiven())) {
            throw new IllegalArgumentException("--verify checks the whole journal, and takes no filter");
        }
        if (filters.onlyPeople() && !between) {
            throw new IllegalArgumentException("--people selects changes; use it with --from");
        }
        HistoryQuery query = filters.query()
                .text("namespace", namespace)
                .moment("at", at, "revision")
                .moment("from", from, "after")
                .moment("to", to, "upTo");
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            if (verify) {
                return verify(client);
            }
            if (between) {
                ChangePrinter.print(client, query, format);
            } else {
                state(client, query);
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
                VerificationError error = Json.as(line, VerificationError.class);
                System.out.println(
                        TerminalText.line(error.object() + ", revision " + error.revision() + ": " + error.what()));
            }
            verdict.set(line);
        });
        JsonNode last = verdict.get();
        if (last == null || !last.has("verified")) {
            throw new IOException("the cluster ended the verification without a result");
        }
        VerificationResult result = Json.as(last, VerificationResult.class);
        long differences = result.differences();
        System.err.println(result.rows() + " rows up to revision " + result.revision() + " and " + result.objects()
                + " live objects at revision " + result.liveRevision()
                + (result.members() > 1 ? ", on " + result.members() + " members: " : ": ")
                + (differences == 0 ? "no differences" : differences + " differences"));
        return differences == 0 ? 0 : DIFFERENT;
    }

    private void state(HistoryClient client, HistoryQuery query) throws IOException {
        StatePrinter printer = StatePrinter.of(format, System.out);
        query.get(
                client,
                "replay",
                head -> System.err.println(
                        "the cluster at revision " + head.path("revision").asLong()),
                printer);
        printer.end();
    }
}
