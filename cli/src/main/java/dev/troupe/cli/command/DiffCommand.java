package dev.troupe.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.cli.history.DifferenceText;
import dev.troupe.cli.history.HistoryClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe diff}. */
@Command(
        name = "diff",
        description =
                "Shows what differs between two points in time: objects that were added (+), removed (-) or changed (~).",
        footer = {"", RestoreCommand.TIME_HELP})
public final class DiffCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "TIME", index = "0", description = "The first point in time.")
    private String from = "";

    @Parameters(
            paramLabel = "TIME",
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

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json, one object a line.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        boolean json = format.equals("json");
        if (!json && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": differences are printed as text or json");
        }
        Map<String, String> query = new LinkedHashMap<>();
        query.put("from", from);
        ReplayCommand.put(query, "to", to);
        ReplayCommand.put(query, "namespace", namespace);
        ReplayCommand.put(query, "kind", kinds.isEmpty() ? null : String.join(",", kinds));
        AtomicReference<@Nullable JsonNode> head = new AtomicReference<>();
        DifferenceText text = new DifferenceText();
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            client.lines("diff", query, line -> {
                if (head.compareAndSet(null, line)) {
                    return;
                }
                String shown = text.add(line);
                System.out.println(json ? line.toString() : shown);
            });
        }
        JsonNode span = head.get();
        if (span == null) {
            throw new IOException("the response is incomplete");
        }
        System.err.println("from revision " + span.path("from").asLong() + " to "
                + span.path("to").asLong() + ": " + text.summary());
        return 0;
    }
}
