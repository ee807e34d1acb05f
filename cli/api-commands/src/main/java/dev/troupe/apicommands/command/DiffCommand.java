package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apicommands.history.ChangePrinter;
import dev.troupe.apicommands.history.DifferenceText;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe diff}. */
@Command(
        name = "diff",
        preprocessor = AtCommand.NegativeAge.class,
        description =
                "Shows what differs between two points in time: objects that were added (+), removed (-) or changed (~).",
        footer = {"", Moment.HELP})
public final class DiffCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "MOMENT", index = "0", description = "The first point in time.")
    private String from = "";

    @Parameters(
            paramLabel = "MOMENT",
            index = "1",
            arity = "0..1",
            description = "The second point in time (default: now).")
    private @Nullable String to;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only objects of this namespace.")
    private @Nullable String namespace;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Only objects of these kinds: deploy,pods. Events are shown only if they are named here.")
    private List<String> kinds = List.of();

    @Option(names = "--people", description = "Only what people and their tools changed, with their names.")
    private boolean people;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json, one object a line.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        boolean json = format.equals("json");
        if (!json && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": differences are printed as text or json");
        }
        HistoryQuery query = new HistoryQuery()
                .moment("from", from, "from")
                .moment("to", to, "to")
                .text("namespace", namespace)
                .text("kind", kinds.isEmpty() ? null : String.join(",", kinds))
                .filter("people", people ? "true" : null);
        DifferenceText text = new DifferenceText(people || ChangePrinter.isTerminal());
        JsonNode span;
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            span = query.get(client, "diff", _ -> {}, line -> {
                String shown = text.add(line);
                System.out.println(json ? line.toString() : shown);
            });
        }
        System.err.println("from revision " + span.path("from").asLong() + " to "
                + span.path("to").asLong() + ": " + text.summary());
        return 0;
    }
}
