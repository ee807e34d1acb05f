package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.access.Credentials;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.SpaceStatus;
import dev.troupe.protocol.history.SpaceReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code troupe history status}. */
@Command(name = "status", description = "Shows how far history reaches, and its size.")
public final class HistoryStatusCommand implements Callable<Integer> {
    private static final double BYTES_PER_MIB = 1024.0 * 1024.0;

    @ParentCommand
    private HistoryCommand history = new HistoryCommand();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json for scripts.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        Credentials credentials = cluster.after(history.cluster()).credentials();
        try (HistoryClient client = new HistoryClient(credentials)) {
            ObjectNode status = (ObjectNode) client.document("GET", "compaction", Map.of());
            SpaceReport space = SpaceStatus.of(credentials, List.of(credentials.server()));
            if (space != null) {
                status.set("space", Json.toTree(space));
            }
            System.out.println(format.equals("json") ? status.toString() : text(status));
            if (!format.equals("json") && space != null) {
                SpaceStatus.lines(space).forEach(System.out::println);
            }
        }
        return 0;
    }

    static String text(JsonNode status) {
        long compacted = status.path("compacted").asLong();
        long swept = status.path("swept").asLong();
        return "revisions  " + compacted + " to " + status.path("head").asLong()
                + (swept < compacted ? "; compaction is at " + swept : "")
                + "%ncompacted  ".formatted()
                + (status.has("compactedAt") ? status.path("compactedAt").asText() : "never")
                + "%nretention  ".formatted()
                + Duration.ofSeconds(status.path("retentionSeconds").asLong()).toHours() + " h"
                + "%njournal    %d rows, %.1f MiB"
                        .formatted(
                                status.path("rows").asLong(),
                                status.path("bytes").asLong() / BYTES_PER_MIB);
    }
}
