package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apicommands.history.HistoryClient;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** {@code troupe history rotate-secret-key}. */
@Command(name = "rotate-secret-key", description = "Encrypts all Secrets in the database with a new key.")
public final class RotateSecretKeyCommand implements Callable<Integer> {
    @ParentCommand
    private HistoryCommand history = new HistoryCommand();

    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Override
    public Integer call() throws IOException {
        try (HistoryClient client =
                new HistoryClient(cluster.after(history.cluster()).credentials())) {
            JsonNode done = client.document("POST", "secret-keys", Map.of());
            System.out.println("encrypted " + done.path("rows").asLong() + " rows with a new key");
        }
        return 0;
    }
}
