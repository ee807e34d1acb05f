package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.SpaceStatus;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.FirstAnswer;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.history.CompactionStatus;
import dev.troupe.protocol.history.SpaceReport;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        try (HistoryClient client = new HistoryClient(credentials);
                RestClient api = FirstAnswer.client(credentials)) {
            ObjectNode status = (ObjectNode) client.document("GET", "compaction", Map.of());
            SpaceReport space = SpaceStatus.of(api, List.of(credentials.server()));
            if (space != null) {
                status.set("space", Json.toTree(space));
            }
            System.out.println(
                    format.equals("json") ? status.toString() : text(Json.as(status, CompactionStatus.class)));
            if (!format.equals("json") && space != null) {
                SpaceStatus.lines(space).forEach(System.out::println);
            }
        }
        return 0;
    }

    static String text(CompactionStatus status) {
        return "revisions  " + status.compacted() + " to " + status.head()
                + (status.swept() < status.compacted() ? "; compaction is at " + status.swept() : "")
                + "%ncompacted  %s".formatted(Objects.requireNonNullElse(status.compactedAt(), "never"))
                + "%nretention  %s h".formatted(status.retention().toHours())
                + "%njournal    %d rows, %.1f MiB".formatted(status.rows(), status.bytes() / BYTES_PER_MIB);
    }
}
