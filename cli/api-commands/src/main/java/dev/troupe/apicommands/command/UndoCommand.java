package dev.troupe.apicommands.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.history.HistoryClient;
import dev.troupe.apicommands.history.UndoCall;
import dev.troupe.apicommands.history.UndoText;
import dev.troupe.host.terminal.TerminalText;
import dev.troupe.protocol.history.UndoAnswer;
import dev.troupe.protocol.history.moment.Moment;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code troupe undo}. */
@Command(
        name = "undo",
        description =
                "Puts back what people and their tools had declared: one object, a namespace, or all that a user did.",
        footer = {
            "",
            "  troupe undo deploy/web -n shop          its last change by a person",
            "  troupe undo -n shop --to 10:12          all changes in a namespace since then",
            "  troupe undo pvc/data --to 10:12         also its data, from the last snapshot",
            "  troupe undo namespace/shop              a deleted namespace, with its objects",
            "  troupe undo --user alice --since 1h     all that one user did",
            "",
            Moment.HELP,
            "",
            "Exits with 0 if all is back, with 3 if conflicts, losses or skipped steps remain, and with 1 if it has failed."
        })
public final class UndoCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions cluster = new ClusterOptions();

    @Parameters(
            paramLabel = "KIND/NAME",
            arity = "0..1",
            description = "The object, as for kubectl. Without a moment, its last change by a person is undone.")
    private String object = "";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAMESPACE",
            description =
                    "The object's namespace (default: that of the context). Without an object, all objects in it.")
    private @Nullable String namespace;

    @Option(names = "--to", paramLabel = "MOMENT", description = "Undoes everybody's changes after this moment.")
    private @Nullable String to;

    @Option(names = "--user", paramLabel = "NAME", description = "With --since: only the changes of this user.")
    private @Nullable String user;

    @Option(
            names = "--since",
            paramLabel = "MOMENT",
            description = "Undoes the changes from this moment on. Other changes stay.")
    private @Nullable String since;

    @Option(
            names = "--until",
            paramLabel = "MOMENT",
            description = "With --since: only up to this moment (default: now).")
    private @Nullable String until;

    @Option(
            names = "--exclude",
            paramLabel = "KIND[/NAME]",
            split = ",",
            description = "Leaves these objects as they are: jobs,pvc/data.")
    private List<String> excluded = List.of();

    @Option(
            names = "--volumes",
            description = "With -n and --to: also takes the data of the namespace's volumes back to their snapshots.")
    private boolean volumes;

    @Option(
            names = "--delete-data",
            description = "Also deletes namespaces, claims, Secrets and custom objects that you have not named.")
    private boolean deleteData;

    @Option(names = "--pause-sync", description = "First pauses Argo CD or Flux, which would revert the undo.")
    private boolean pauseSync;

    @Option(
            names = "--resume",
            paramLabel = "NUMBER",
            description = "Finishes an interrupted undo of volumes, which has printed this number.")
    private @Nullable String resume;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for an object that is still being deleted, or for a volume that makes no"
                    + " progress (default: 2m).")
    private String timeout = "2m";

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json: the plan and its results.")
    private String format = "";

    /** The last answer of the server, as {@code -o json} prints it. */
    private ObjectNode lastJson = Json.object();

    @Override
    public Integer call() throws IOException {
        if (!format.equals("json") && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": an undo is printed as text or json");
        }
        ObjectNode options = options();
        try (HistoryClient client = new HistoryClient(cluster.credentials())) {
            UndoAnswer report = send(client, options.put("yes", yes && !dryRun), this::showAndAnnounce);
            while (!report.wasWritten()) {
                show(report);
                if (dryRun) {
                    return report.exitCode();
                }
                report = write(client, options, report);
            }
            return conclude(report);
        } finally {
            if (format.equals("json") && !lastJson.isEmpty()) {
                System.out.println(lastJson.remove(List.of("plan", "pinned", "written", "results", "exitCode")));
            }
        }
    }

    private UndoAnswer send(HistoryClient client, ObjectNode options, Consumer<UndoAnswer> writing) throws IOException {
        UndoCall.Reply reply = new UndoCall(UndoCommand::progress, writing).send(client, options);
        lastJson = reply.json();
        return reply.answer();
    }

    private ObjectNode options() throws IOException {
        String named = given("--namespace", namespace);
        ObjectNode options = Json.object()
                .put("object", object)
                .put("namespace", object.isEmpty() ? named : cluster.namespace(named))
                .put("user", given("--user", user))
                .put("to", to)
                .put("since", since)
                .put("until", until)
                .put("zone", ZoneId.systemDefault().getId())
                .put("timeout", timeout)
                .put("volumes", volumes)
                .put("pauseSync", pauseSync)
                .put("deleteData", deleteData);
        if (resume != null) {
            options.put("resume", given("--resume", resume));
        }
        excluded.forEach(options.putArray("exclude")::add);
        return options.removeNulls();
    }

    /** An unset variable in a script must not widen the undo to all users or namespaces. */
    static String given(String option, @Nullable String value) {
        if (value != null && value.isBlank()) {
            throw new IllegalArgumentException(option + " is empty");
        }
        return value == null ? "" : value;
    }

    /** Also sends a plan without steps: an earlier run may have been interrupted just before its end. */
    private UndoAnswer write(HistoryClient client, ObjectNode options, UndoAnswer shown) throws IOException {
        if (!shown.steps().isEmpty()) {
            Confirmation.require("Undo this?");
        }
        announce(shown);
        options.put("confirmed", shown.plan());
        if (shown.pinned() != null) {
            options.setAll(shown.pinned());
        }
        UndoAnswer report = send(client, options, _ -> {});
        if (report.wasWritten()) {
            return report;
        }
        progress("Nothing was changed, because the plan is no longer the same. This is the new one:");
        return send(client, options.remove(List.of("confirmed", "head")), _ -> {});
    }

    private void showAndAnnounce(UndoAnswer plan) {
        show(plan);
        announce(plan);
    }

    private void show(UndoAnswer plan) {
        plan.missing().forEach(System.err::println);
        UndoText.plan(plan).forEach(this::print);
    }

    private static void announce(UndoAnswer plan) {
        if (!plan.steps().isEmpty()) {
            progress("If this is interrupted, finish it with: " + plan.repeat());
        }
    }

    private int conclude(UndoAnswer report) throws IOException {
        String repeat = report.repeat();
        if (!report.steps().isEmpty()) {
            UndoText.results(report).forEach(this::print);
        }
        if (!report.resumeSync().isEmpty()) {
            print("To resume the sync: " + report.resumeSync());
        }
        if (report.interrupted() != null) {
            throw new IOException("the undo was interrupted: " + report.interrupted() + "; finish it with: " + repeat);
        }
        int exitCode = report.exitCode();
        if (exitCode == 1) {
            progress("troupe: the undo is not finished; when the refusals are resolved, run: " + repeat);
        }
        if (!report.reverse().isEmpty()) {
            print("To undo this: " + report.reverse());
        }
        return exitCode;
    }

    private void print(String line) {
        (format.isEmpty() ? System.out : System.err).println(TerminalText.line(line));
    }

    private static void progress(String line) {
        System.err.println(TerminalText.line(line));
    }
}
