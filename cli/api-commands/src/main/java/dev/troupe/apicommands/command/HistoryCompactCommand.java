package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.protocol.history.CompactionResult;
import dev.troupe.protocol.history.CompactionStatus;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code troupe history compact}. */
@Command(
        name = "compact",
        description = "Deletes the history before a point in time; the state at that time can still be shown.",
        footer = {"", Moment.HELP})
public final class HistoryCompactCommand implements Callable<Integer> {
    @ParentCommand
    private HistoryCommand history = new HistoryCommand();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(
            names = "--before",
            paramLabel = "MOMENT",
            description = "A revision, a time or how long ago (default: the time for which history is always kept).")
    private String before = "";

    @Option(
            names = "--writer",
            paramLabel = "USER",
            description =
                    "Instead, drops only changes of this user. The last of each series of changes to an object stays.")
    private String writer = "";

    @Override
    public Integer call() throws IOException {
        if (!writer.isEmpty()) {
            return dropWriter();
        }
        Moment typed = before.isEmpty() ? null : Moment.ofOption("--before", before);
        if (typed != null && !typed.isExact()) {
            System.err.println(typed.understood());
        }
        try (HistoryClient client =
                new HistoryClient(cluster.after(history.cluster()).credentials())) {
            String moment = typed == null ? retention(client) : typed.value();
            JsonNode answer = client.document("POST", "compaction", Map.of("before", moment));
            CompactionResult result = Json.as(answer, CompactionResult.class);
            System.out.println(
                    result.deleted() + " rows were deleted; history begins at revision " + result.compacted());
        }
        return 0;
    }

    private int dropWriter() throws IOException {
        if (!before.isEmpty()) {
            throw new IllegalArgumentException("--writer drops changes of any age; leave out --before");
        }
        try (HistoryClient client =
                new HistoryClient(cluster.after(history.cluster()).credentials())) {
            JsonNode result = client.document("POST", "space", Map.of("writer", writer));
            System.out.println(result.path("deleted").asLong() + " rows were deleted; other people's history stays");
        }
        return 0;
    }

    private static String retention(HistoryClient client) throws IOException {
        JsonNode status = client.document("GET", "compaction", Map.of());
        return Json.as(status, CompactionStatus.class).retentionSeconds() + "s";
    }
}
