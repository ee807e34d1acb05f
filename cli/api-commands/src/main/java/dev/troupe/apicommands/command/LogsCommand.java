package dev.troupe.apicommands.command;

import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.LogPrinter;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe logs}. */
@Command(
        name = "logs",
        description =
                "Prints the logs of all pods that a workload has had, also of those that are gone, in order of time."
                        + " Exits with 1 if a node is missing.",
        footer = Moment.HELP)
public final class LogsCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "KIND/NAME",
            description = "A workload, as in deploy/web, or a pod (default: all pods of the namespace).")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "The namespace (default: that of the context).")
    private @Nullable String namespace;

    @Option(
            names = {"-c", "--container"},
            paramLabel = "NAME",
            description = "Only the containers of this name.")
    private String container = "";

    @Option(names = "--since", paramLabel = "MOMENT", description = "Only lines from then on.")
    private @Nullable String since;

    @Option(names = "--until", paramLabel = "MOMENT", description = "Only lines up to then.")
    private @Nullable String until;

    @Option(names = "--grep", paramLabel = "TEXT", description = "Only lines that contain this text.")
    private String grep = "";

    @Option(
            names = {"-E", "--regex"},
            description = "Takes --grep as a regular expression, in the syntax of RE2.")
    private boolean regex;

    @Option(names = "--tail", paramLabel = "LINES", description = "Only the last lines, at most 10000.")
    private @Nullable Integer tail;

    @Option(
            names = {"-f", "--follow"},
            description = "Goes on with new lines, also those of new pods.")
    private boolean follow;

    @Option(names = "--erase", description = "Erases the kept logs instead. Needs KIND/NAME or --namespace.")
    private boolean erase;

    @Option(names = "-o", paramLabel = "FORMAT", description = "json, or raw for the lines without time and pod.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        if (!List.of("", "json", "raw").contains(format)) {
            throw new IllegalArgumentException("unknown format \"" + format + "\": use -o json or -o raw, or omit it");
        }
        if (erase && (follow || (object.isEmpty() && namespace == null))) {
            throw new IllegalArgumentException("--erase needs KIND/NAME or --namespace, and cannot follow");
        }
        try (HistoryClient client = new HistoryClient(cluster.credentials());
                InputStream answer = client.open(erase ? "DELETE" : "GET", "logs", query())) {
            LogPrinter printer = new LogPrinter(format, System.out, System.err);
            return (erase ? printer.erased(answer) : printer.lines(answer)) ? 0 : 1;
        }
    }

    private Map<String, String> query() throws IOException {
        Map<String, String> query = new HashMap<>();
        query.put("namespace", cluster.namespace(namespace));
        query.put("object", object.isEmpty() || object.contains("/") ? object : "pod/" + object);
        query.put("container", container);
        query.put("since", since == null ? "" : Moment.ofOption("since", since).value());
        query.put("until", until == null ? "" : Moment.ofOption("until", until).value());
        query.put("grep", grep);
        query.put("regex", regex ? "true" : "");
        query.put("tail", tail == null ? "" : tail.toString());
        query.put("follow", follow ? "true" : "");
        query.values().removeIf(String::isEmpty);
        return query;
    }
}
