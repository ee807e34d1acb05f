package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.apicommands.history.BlameText;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.protocol.history.BlameHead;
import dev.troupe.protocol.history.BlameLine;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe blame}. */
@Command(
        name = "blame",
        description = "Shows an object as YAML, each line with who set it, when, and the value before.",
        footer = {"", "Controllers and nodes stand in brackets. The values of Secrets are never shown.", "", Moment.HELP
        })
public final class BlameCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "KIND/NAME", description = "The object, as for kubectl: deploy/web. It may be deleted.")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The object's namespace (default: that of the context).")
    private @Nullable String namespace;

    @Option(names = "--at", paramLabel = "MOMENT", description = "The object as it was then (default: now).")
    private @Nullable String at;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        if (!format.isEmpty() && !format.equals("json")) {
            throw new IllegalArgumentException("-o " + format + ": the lines are printed as text or json");
        }
        HistoryQuery query = new HistoryQuery()
                .text("object", object)
                .text("namespace", cluster.namespace(namespace))
                .moment("at", at, "revision");
        List<JsonNode> lines = new ArrayList<>();
        JsonNode head;
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            head = query.get(client, "blame", _ -> {}, lines::add);
        }
        if (format.isEmpty()) {
            BlameText text = new BlameText(ZoneId.systemDefault());
            List<BlameLine> blamed = lines.stream()
                    .map(line -> HistoryJson.read(line, BlameLine.class))
                    .toList();
            text.notes(HistoryJson.read(head, BlameHead.class)).forEach(System.err::println);
            BlameText.sources(blamed).forEach(System.err::println);
            text.lines(blamed).forEach(System.out::println);
        } else {
            ((ObjectNode) head).putArray("lines").addAll(lines);
            System.out.println(head);
        }
        return 0;
    }
}
