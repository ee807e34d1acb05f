package dev.troupe.apicommands.command;

import dev.troupe.apicommands.history.ChangePrinter;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe history}. */
@Command(
        name = "history",
        description = "Shows the history of one object, or of a whole namespace: who changed what, and how.",
        footer = {"", Moment.HELP},
        subcommands = {HistoryStatusCommand.class, HistoryCompactCommand.class, RotateSecretKeyCommand.class})
public final class HistoryCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "KIND/NAME",
            arity = "0..1",
            description = "The object, as for kubectl: pod/web, deploy/web.")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description =
                    "The object's namespace (default: that of the context). Without an object, shows all changes in it.")
    private @Nullable String namespace;

    @Mixin
    private HistoryFilters filters = new HistoryFilters();

    @Option(names = "--from", paramLabel = "MOMENT", description = "Omits earlier events.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "MOMENT", description = "Omits later events.")
    private @Nullable String to;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json, one event a line.")
    private String format = "";

    /** The options before the name of a subcommand. */
    ClusterOptions cluster() {
        return cluster;
    }

    @Override
    public Integer call() throws IOException {
        if (object.isEmpty() && namespace == null) {
            throw new IllegalArgumentException(
                    "no object given: use troupe history KIND/NAME, troupe history -n NAMESPACE, or troupe history"
                            + " status or compact");
        }
        if (!object.isEmpty() && filters.hasKinds()) {
            throw new IllegalArgumentException("--kind selects objects of a namespace; omit it, or " + object);
        }
        String place = namespace == null ? cluster.namespace(null) : namespace;
        HistoryQuery query = filters.query()
                .text("object", object.isEmpty() ? null : object)
                .text("namespace", place)
                .moment("from", from, "after")
                .moment("to", to, "upTo");
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            if (ChangePrinter.print(client, query, format)) {
                return 0;
            }
        }
        String what = object.isEmpty() ? "namespace " + place : object + " (namespace " + place + ", if namespaced)";
        System.err.println(
                "troupe: there is no history of " + what + (from == null && to == null ? "" : " between these times")
                        + (query.isFiltered() ? " that the filters select" : ""));
        return 1;
    }
}
