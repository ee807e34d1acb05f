package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.HistoryQuery;
import dev.troupe.apicommands.history.TrialReport;
import dev.troupe.apicommands.manifest.ManifestFile;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe policy try}. */
@Command(
        name = "try",
        description = "Shows which past writes a ValidatingAdmissionPolicy or a Pod Security level would have refused."
                + " It changes nothing.",
        footer = {
            "",
            "The exit code is 0 if no write would have been refused, 4 if some would, 3 if none would but some could not"
                    + " be tried, and 1 if the trial has failed or has stopped early.",
            "",
            Moment.HELP
        })
public final class PolicyTryCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "FILE",
            description =
                    "Policies, bindings, parameters, and Namespaces with Pod Security labels; - for standard input.")
    private List<String> files = List.of();

    @Option(
            names = "--pod-security",
            paramLabel = "LEVEL",
            description = "Tries to enforce baseline or restricted, perhaps with a version: restricted:v1.30.")
    private @Nullable String level;

    @Option(names = "--since", paramLabel = "MOMENT", description = "The first writes to try (default: 7d).")
    private String since = "7d";

    @Option(names = "--until", paramLabel = "MOMENT", description = "The last writes to try (default: now).")
    private @Nullable String until;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description = "Only writes in this namespace.")
    private @Nullable String namespace;

    @Option(names = "--people", description = "Only writes of people and their tools.")
    private boolean people;

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        if (!format.isEmpty() && !format.equals("json")) {
            throw new IllegalArgumentException("-o " + format + ": the writes are printed as text or json");
        }
        if (files.isEmpty() && level == null) {
            throw new IllegalArgumentException("use troupe policy try FILE, or troupe policy try --pod-security LEVEL");
        }
        HistoryQuery query = new HistoryQuery()
                .moment("since", since, "after")
                .moment("until", until, "upTo")
                .text("namespace", namespace)
                .text("podSecurity", level)
                .text("people", people ? "true" : null);
        ObjectNode list = Json.object();
        ArrayNode items = list.putArray("items");
        for (String file : files) {
            ManifestFile.read(file, System.in).forEach(manifest -> items.add(manifest.object()));
        }
        String place = cluster.namespace(namespace);
        for (JsonNode item : items) {
            if (Json.text(item.path("metadata"), "namespace").isEmpty()) {
                Json.child((ObjectNode) item, "metadata").put("namespace", place);
            }
        }
        ArrayNode lines = Json.array();
        TrialReport report;
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            report = TrialReport.of(query.post(client, "policy-trial", list, lines::add), lines);
        }
        report.notes().forEach(System.err::println);
        if (format.isEmpty()) {
            report.findings().forEach(System.out::println);
        } else {
            System.out.println(report.json());
        }
        report.summary().forEach(System.err::println);
        report.requireComplete();
        return report.exitCode();
    }
}
