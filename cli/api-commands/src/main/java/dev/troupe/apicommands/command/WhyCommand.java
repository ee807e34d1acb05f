package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.WhyText;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.WhyResponse;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe why}. */
@Command(
        name = "why",
        description =
                "Tells why an object was created, changed or deleted, and why a pod was restarted or evicted or is"
                        + " Pending. Also for objects that are gone.",
        footer = Moment.HELP)
public final class WhyCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(paramLabel = "KIND/NAME", description = "The object, as for kubectl: pod/web, deploy/web.")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The object's namespace (default: that of the context).")
    private @Nullable String namespace;

    @Option(
            names = "--at",
            paramLabel = "MOMENT",
            description = "Explains the object as it was then, or an earlier one of this name.")
    private @Nullable String at;

    @Option(names = "-o", paramLabel = "FORMAT", description = "json.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        if (!format.isEmpty() && !format.equals("json")) {
            throw new IllegalArgumentException("unknown format \"" + format + "\": use -o json, or omit it");
        }
        Map<String, String> query = new HashMap<>(Map.of("object", object, "namespace", cluster.namespace(namespace)));
        Moment moment = at == null ? null : Moment.parse(at);
        if (moment != null) {
            query.put("at", moment.value());
        }
        JsonNode response;
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            response = client.document("GET", "why", query);
        }
        WhyResponse why = HistoryJson.read(response, WhyResponse.class);
        if (moment != null) {
            System.err.println(moment.understood(Objects.requireNonNullElse(why.revision(), 0L)));
        }
        why.missing().forEach(System.err::println);
        if (format.isEmpty()) {
            WhyText.of(why, ZonedDateTime.now(ZoneId.systemDefault())).forEach(System.out::println);
        } else {
            System.out.println(response.toPrettyString());
        }
        return 0;
    }
}
