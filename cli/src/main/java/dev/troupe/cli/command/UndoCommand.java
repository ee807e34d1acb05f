package dev.troupe.cli.command;

import dev.troupe.api.Failures;
import dev.troupe.api.GoDuration;
import dev.troupe.cli.history.Moment;
import dev.troupe.cli.undo.UndoRequest;
import dev.troupe.cli.undo.UndoSession;
import dev.troupe.cli.undo.plan.Exclusion;
import dev.troupe.host.terminal.TerminalText;
import java.io.Console;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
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
            "  troupe undo namespace/shop              a deleted namespace, with its objects",
            "  troupe undo --user alice --since 1h     all that one user did",
            "",
            Moment.HELP,
            "",
            "Exits with 0 if all is back, with 3 if conflicts or losses remain, and with 1 if it has failed."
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
            names = {"-y", "--yes"},
            description = "Does not ask.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
    private boolean dryRun;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for an object that is still being deleted (default: 2m).")
    private String timeout = "2m";

    @Option(names = "-o", paramLabel = "FORMAT", defaultValue = "", description = "json: the plan and its results.")
    private String format = "";

    @Override
    public Integer call() throws IOException {
        boolean json = format.equals("json");
        if (!json && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": an undo is printed as text or json");
        }
        UndoRequest request = request();
        Consumer<String> progress = line -> System.err.println(TerminalText.line(line));
        Consumer<String> text = json ? progress : line -> System.out.println(TerminalText.line(line));
        try (UndoSession session = UndoSession.plan(cluster.credentials(), request, progress)) {
            try {
                session.planLines().forEach(text);
                if (!dryRun) {
                    write(session, text, progress);
                }
                return session.exitCode();
            } finally {
                if (json) {
                    System.out.println(session.json());
                }
            }
        }
    }

    private UndoRequest request() throws IOException {
        String named = given("--namespace", namespace);
        return new UndoRequest(
                object,
                object.isEmpty() ? named : cluster.namespace(named),
                given("--user", user),
                to == null ? null : Moment.parse(to),
                since == null ? null : Moment.parse(since),
                until == null ? null : Moment.parse(until),
                excluded.stream().map(Exclusion::new).toList(),
                GoDuration.parse(timeout));
    }

    /** An unset variable in a script must not widen the undo to all users or namespaces. */
    private static String given(String option, @Nullable String value) {
        if (value != null && value.isBlank()) {
            throw new IllegalArgumentException(option + " is empty");
        }
        return value == null ? "" : value;
    }

    private void write(UndoSession session, Consumer<String> text, Consumer<String> progress) throws IOException {
        if (!session.hasSteps()) {
            session.write(); // an earlier run may have been interrupted just before its end
            return;
        }
        confirm();
        progress.accept("If this is interrupted, finish it with: " + session.repeatCommand());
        try {
            session.write();
        } catch (IOException e) {
            throw new IOException(
                    "the undo was interrupted: " + Failures.text(e) + "; finish it with: " + session.repeatCommand(),
                    e);
        } finally {
            session.resultLines().forEach(text);
        }
        if (session.exitCode() == 1) {
            progress.accept("troupe: the undo is not finished; when the refusals are resolved, run: "
                    + session.repeatCommand());
        }
        if (!session.reverseCommand().isEmpty()) {
            text.accept("To undo this: " + session.reverseCommand());
        }
    }

    private void confirm() throws IOException {
        if (yes) {
            return;
        }
        Console console = System.console();
        if (console == null || !console.isTerminal()) {
            throw new IOException("nothing was changed: there is no terminal to ask; add --yes to carry out this plan");
        }
        String answer = console.readLine("Undo this? [y/N] ");
        if (answer == null || !List.of("y", "yes").contains(answer.strip().toLowerCase(Locale.ROOT))) {
            throw new IOException("nothing was changed");
        }
    }
}
